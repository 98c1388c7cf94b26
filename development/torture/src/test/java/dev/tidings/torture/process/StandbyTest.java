package dev.tidings.torture.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release-tools")
class StandbyTest {

    @Test
    void a_switchover_keeps_all_commits_and_a_failover_loses_those_after_the_cut(@TempDir Path directory)
            throws Exception {
        try (var database = new DatabaseProcess(directory.resolve("first"), FreePort.take(), directory)) {
            database.start();
            execute(database, "create table step (name text)");
            int first = database.port();

            try (var standby = Standby.of(database, directory)) {
                execute(database, "insert into step values ('before')");
                standby.switchOver();
                assertThat(database.port()).isNotEqualTo(first);
                execute(database, "insert into step values ('between')");
                standby.cutOff();
                execute(database, "insert into step values ('lost')");
                standby.failOver();
            }

            assertThat(database.port()).isEqualTo(first);
            assertThat(steps(database)).containsExactlyInAnyOrder("before", "between");
        }
    }

    private static void execute(DatabaseProcess database, String sql) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static List<String> steps(DatabaseProcess database) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement();
                var rows = statement.executeQuery("select name from step")) {
            var names = new ArrayList<String>();
            while (rows.next()) names.add(rows.getString(1));
            return names;
        }
    }
}
