package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.internal.process.Watchdog;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process with 128 MB of heap reads far more than that. */
@Tag("release-large")
class SmallHeapTest {

    @TempDir
    Path directory;

    @Test
    @Tag("sample")
    void a_projection_passes_300_events_of_300_kb() throws Exception {
        assertPasses("projection", 300, 300_000, "");
    }

    @Test
    void a_decider_passes_10_000_events_of_7_kb() throws Exception {
        assertPasses("decider", 10_000, 7_000, "");
    }

    @Test
    void a_projection_passes_a_gigabyte() throws Exception {
        assertPasses("projection", 2_000, 500_000, "");
    }

    @Test
    void a_decider_passes_a_gigabyte() throws Exception {
        assertPasses("decider", 2_000, 500_000, "");
    }

    @Test
    @Tag("rabbitmq")
    void the_relay_passes_a_gigabyte() throws Exception {
        assertPasses("relay", 2_000, 500_000, RabbitNode.shared().uri().toString());
    }

    private void assertPasses(String reader, int count, int size, String broker) throws Exception {
        var output = directory.resolve("output");
        try (var database = EmbeddedDatabase.at(directory.resolve("database"))
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start()) {
            Watchdog.overPostgres(directory.resolve("database/data"));
            var process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx128m",
                            "-XX:+ExitOnOutOfMemoryError",
                            "-cp",
                            System.getProperty("java.class.path"),
                            SmallHeapService.class.getName(),
                            reader,
                            String.valueOf(count),
                            String.valueOf(size),
                            database.jdbcUrl(),
                            database.user(),
                            database.password(),
                            broker)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            Watchdog.over(process);
            try {
                boolean hasPassed = process.waitFor(12, TimeUnit.MINUTES) && process.exitValue() == 0;
                assertThat(hasPassed).as(Files.readString(output)).isTrue();
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }
}
