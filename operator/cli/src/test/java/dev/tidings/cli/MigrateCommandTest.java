package dev.tidings.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.postgres.Migrations;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Parts.Extension.class)
class MigrateCommandTest {

    @Test
    void it_creates_and_updates_the_tables_and_can_be_repeated(Parts parts) throws SQLException {
        var operator = parts.atDatabase();
        int latest = Migrations.latest();
        try {
            assertThat(operator.run("migrate", "--schema", "by_job").out()).contains("from 0 to " + latest);
            assertThat(operator.run("migrate", "--schema", "by_job").out()).contains("has migration " + latest);
            assertThat(parts.count("select by_job.store_last_migration()")).isEqualTo(latest);
        } finally {
            parts.execute("drop schema if exists by_job cascade");
        }
    }

    @Test
    void it_says_what_to_do_while_an_old_instance_runs(Parts parts) throws SQLException {
        var script = Migrations.script("in_use");
        try {
            parts.execute(script.substring(0, script.indexOf("-- V33__"))
                    + "insert into outbox_relay values ('old', 'infinity'); commit");

            var outcome = parts.atDatabase().run("migrate", "--schema", "in_use");

            assertThat(outcome.exitCode()).isOne();
            assertThat(outcome.err()).containsOnlyOnce("Stop all instances of the service");
        } finally {
            parts.execute("drop schema if exists in_use cascade");
        }
    }

    @Test
    void a_role_that_may_not_migrate_gets_the_databases_reason_and_a_failure(Parts parts) {
        var foreign = "jdbc:postgresql://127.0.0.1:" + parts.database().port() + "/postgres";
        var operator = parts.atDatabase().with("TIDINGS_DATABASE_URL", foreign);

        for (var outcome : new Operator.Outcome[] {
            operator.run("migrate", "--schema", "refused"), operator.run("migrate", "--broker", "--schema", "refused")
        }) {
            assertThat(outcome.exitCode()).isOne();
            assertThat(outcome.err()).contains("cannot migrate schema refused", "permission denied");
        }
    }

    @Test
    void a_wrong_call_says_what_is_missing(Parts parts) {
        assertThat(Operator.withoutEnvironment().run("migrate").err()).contains("TIDINGS_DATABASE_URL");
        assertThat(parts.atDatabase().run("migrate", "--schema", "a;b").exitCode())
                .isEqualTo(2);
    }
}
