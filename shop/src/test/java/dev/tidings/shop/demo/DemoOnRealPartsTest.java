package dev.tidings.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./tidings demo --once} with {@code TIDINGS_BROKER_URI} and {@code TIDINGS_DATABASE_URL} set. */
@Tag("rabbitmq")
@Tag("release-examples")
class DemoOnRealPartsTest {

    @Test
    void the_demo_runs_twice_on_real_parts(@TempDir Path directory) throws Exception {
        try (var rabbit = RabbitNode.start();
                var database = EmbeddedDatabase.at(directory.resolve("database"))
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start()) {
            var access = new DatabaseAccess(database.jdbcUrl(), database.user(), database.password());
            var free = World.settings(directory);
            var settings = new DemoSettings(directory, SharedPrograms.POSTGRESQL, free.ports(), rabbit.uri(), access);
            for (int run = 0; run < 2; run++) {
                try (var demo = new Demo(settings)) {
                    demo.start(part -> {});
                    assertThat(Rehearsal.run(demo, event -> {}))
                            .isNotEmpty()
                            .allSatisfy(check -> assertThat(check.holds())
                                    .as(check.toString())
                                    .isTrue());
                }
            }
        }
    }
}
