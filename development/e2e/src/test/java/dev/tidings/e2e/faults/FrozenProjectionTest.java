package dev.tidings.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Tidings;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.torture.process.KillableProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** H42: a process freezes during a batch, another one takes over the projection, and the first one continues. */
@Tag("faults")
class FrozenProjectionTest {

    private static final String INSERT = "insert into seen values (?)";

    @EventType("thing.moved")
    record Moved(@Subject String thing) {}

    /** The process that freezes. Its first event waits for a file. */
    static final class Instance {

        private Instance() {}

        public static void main(String... arguments) throws InterruptedException {
            var directory = Path.of(arguments[1]);
            try (var pool = pool(arguments[0]);
                    var tidings = application(pool, event -> {
                        Files.createFile(directory.resolve("in-the-middle"));
                        awaitFile(directory.resolve("go-on"));
                    })) {
                tidings.start();
                awaitFile(directory.resolve("go-on"));
            }
        }
    }

    private static void awaitFile(Path file) throws InterruptedException {
        while (!Files.exists(file)) TimeUnit.MILLISECONDS.sleep(10);
    }

    /** Work during the handling of an event. */
    interface Before {
        void on(Moved event) throws Exception;
    }

    private static HikariDataSource pool(String url) {
        var config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setMaximumPoolSize(4);
        return new HikariDataSource(config);
    }

    private static Tidings application(DataSource pool, Before before) {
        return Tidings.builder()
                .source("urn:test:things")
                .broker(InMemoryBroker.create().connect())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool))
                .types(Moved.class)
                .project(Projection.named("seen").lease(Duration.ofSeconds(2)).on(Moved.class, (event, tx) -> {
                    insert(tx.connection(), event.data());
                    before.on(event.data());
                }))
                .build();
    }

    private static void insert(Connection connection, Moved event) throws SQLException {
        try (var statement = connection.prepareStatement(INSERT)) {
            statement.setString(1, event.thing());
            statement.executeUpdate();
        }
    }

    private static long ask(DataSource pool, String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    @Test
    void a_frozen_instance_commits_nothing_after_it_wakes(@TempDir Path directory) throws Exception {
        try (var server = EmbeddedDatabase.at(directory.resolve("data"))
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start()) {
            var url = server.jdbcUrl() + "?user=" + server.user() + "&password=" + server.password();
            try (var pool = pool(url);
                    var tidings = application(pool, event -> {});
                    var frozen = new KillableProcess(
                            "frozen projection",
                            directory,
                            Map.of(),
                            Instance.class.getName(),
                            url,
                            directory.toString())) {
                try (var connection = pool.getConnection();
                        var statement = connection.createStatement()) {
                    statement.execute(Migrations.script(PostgresStore.DEFAULT_SCHEMA));
                    statement.execute("create table seen (thing text primary key)");
                }
                for (int i = 0; i < 10; i++) {
                    var thing = "thing-" + i;
                    tidings.inTransaction(tx -> tidings.events()
                            .append(tx, StreamId.of("thing", thing), ExpectedVersion.any(), List.of(new Moved(thing))));
                }
                frozen.start();
                await().atMost(Duration.ofMinutes(2)).until(() -> Files.exists(directory.resolve("in-the-middle")));
                frozen.pause();
                long epoch = ask(pool, "select epoch from tidings.event_projection");

                tidings.start();
                await().atMost(Duration.ofMinutes(2)).until(() -> ask(pool, "select count(*) from seen") == 10);
                Files.createFile(directory.resolve("go-on"));
                frozen.goOn();

                await().until(() -> !frozen.isAlive()); // it ends after its batch
                assertThat(ask(pool, "select count(*) from seen")).isEqualTo(10);
                assertThat(ask(pool, "select epoch from tidings.event_projection"))
                        .isGreaterThan(epoch);
            }
        }
    }
}
