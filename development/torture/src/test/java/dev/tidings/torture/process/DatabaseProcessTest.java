package dev.tidings.torture.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release-tools")
class DatabaseProcessTest {

    /** An interrupted run must not leave servers behind. */
    @Test
    void a_database_ends_with_the_process_that_started_it(@TempDir Path directory) throws Exception {
        int port = FreePort.take();
        var files = new PostgresFiles(directory.resolve("database"));
        var database = new DatabaseProcess(files.directory(), port, directory);
        try (var owner = new KillableProcess(
                "owner", directory, Map.of(), Owner.class.getName(), directory.toString(), String.valueOf(port))) {
            owner.start();
            database.awaitAnswer(owner::requireAlive);

            owner.terminate();

            assertThatThrownBy(database::connect).isInstanceOf(SQLException.class);
            assertThat(files.isRunning()).isFalse();
        } finally {
            database.close();
            files.killServer(); // another process started it
        }
    }

    static final class Owner {

        private Owner() {}

        public static void main(String[] arguments) throws Exception {
            var directory = Path.of(arguments[0]);
            new DatabaseProcess(directory.resolve("database"), Integer.parseInt(arguments[1]), directory).start();
            new CountDownLatch(1).await();
        }
    }
}
