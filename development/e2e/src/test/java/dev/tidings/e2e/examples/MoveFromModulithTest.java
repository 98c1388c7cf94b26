package dev.tidings.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.upgrade.Tools;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/** Follows docs/guide/from-spring-modulith.md. The sources are in {@code src/test/resources/modulith}. */
@Tag("release-examples")
class MoveFromModulithTest {

    private static final Path WORK = Path.of("target", "modulith").toAbsolutePath();
    private static final Path PROJECT = WORK.resolve("project");
    private static final String REPUBLISH = "spring.modulith.events.republish-outstanding-events-on-restart=true";
    private static final String OPEN = "select count(*) from event_publication where completion_date is null";

    @Test
    void each_open_publication_takes_effect_once(@TempDir Path data) throws Exception {
        buildAndRunItsTests();
        try (var database = EmbeddedDatabase.at(data)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start()) {
            var jdbc = new JdbcTemplate(
                    new DriverManagerDataSource(database.jdbcUrl(), database.user(), database.password()));
            try (var old = start("old", database, "inventory.fails=true", "a", "b", "c")) {
                old.awaitOutput("The shop is open");
                await().until(() -> jdbc.queryForObject(OPEN, Integer.class), Integer.valueOf(3)::equals);
            }

            // A forgotten property of Modulith does no harm.
            try (var moved = start("new", database, REPUBLISH, "d", "e")) {
                assertThat(moved.awaitOutput("The shop is open"))
                        .contains("com.acme.inventory.Inventory.on has open publications", REPUBLISH)
                        .contains("com.acme.orders.Forgotten.on is a @TransactionalEventListener")
                        .doesNotContain("Billing.on has open publications", "listener annotation");

                jdbc.update(
                        "update event_publication set status = 'RESUBMITTED' where completion_date is null"); // by a
                // killed
                // instance
                jdbc.update(TutorialTest.block("from-spring-modulith.md", "sql"));
                try (var draining = start("old", database, REPUBLISH)) {
                    draining.awaitOutput("The shop is open");
                    await().until(() -> jdbc.queryForObject(OPEN, Integer.class), Integer.valueOf(0)::equals);
                }
                await().until(() -> effects(jdbc).size() >= 10);
            }

            assertThat(effects(jdbc))
                    .containsExactly(
                            "billing a",
                            "billing b",
                            "billing c",
                            "billing d",
                            "billing e",
                            "inventory a",
                            "inventory b",
                            "inventory c",
                            "inventory d",
                            "inventory e");
        }
    }

    private static void buildAndRunItsTests() throws IOException, InterruptedException {
        FileSystemUtils.copyRecursively(Path.of("src/test/resources/modulith"), Tools.emptied(PROJECT));
        Tools.maven(
                PROJECT,
                BuiltArtifacts.installIn(WORK.resolve("repository")),
                WORK.resolve("maven.log"),
                "-Dtidings.version=" + BuiltArtifacts.version(),
                "-DincludeScope=runtime",
                "-Dmdep.outputFile=class-path.txt",
                "test",
                "dependency:build-classpath");
        assertThat(PROJECT.resolve("new/target/surefire-reports")).isDirectoryContaining("glob:**InventoryTest.xml");
    }

    private static UserApplication start(String version, EmbeddedDatabase database, String property, String... orders)
            throws IOException {
        var project = PROJECT.resolve(version);
        var classPath = "target/classes" + File.pathSeparator + Files.readString(project.resolve("class-path.txt"));
        var arguments = new ArrayList<>(UserApplication.on(database));
        arguments.addAll(List.of("-D" + property, "-cp", classPath, "com.acme.Shop"));
        arguments.addAll(List.of(orders));
        return new UserApplication(project, arguments);
    }

    private static List<String> effects(JdbcTemplate jdbc) {
        return jdbc.query("select module || ' ' || order_id from effect order by 1", (row, number) -> row.getString(1));
    }
}
