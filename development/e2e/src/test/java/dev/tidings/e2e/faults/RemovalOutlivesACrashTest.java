package dev.tidings.e2e.faults;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.fixtures.OnlyRelays;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.process.PostgresFiles;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Found by
 * {@code ./tidings torture --messages 800 --rate 0 --faults reset,kill-database,lost-commit --fault-every 1s --seed
 * 42301}: if the removal of a row is not on disk yet, the row returns after a crash. Its relay must find it, although
 * it has already passed this position.
 */
@Tag("faults")
class RemovalOutlivesACrashTest {

    private static final int EVENTS = 100;

    @EventType("note.taken")
    record NoteTaken(UUID note) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_outbox_becomes_empty_after_a_crash(boolean onlyRelays, @TempDir Path directory) throws Exception {
        var files = new PostgresFiles(directory.resolve("database"));
        var arrived = new ConcurrentLinkedQueue<UUID>();
        try (var database = new DatabaseProcess(files.directory(), FreePort.take(), directory)) {
            database.start();
            execute(database, Migrations.script("tidings"));
            if (onlyRelays) execute(database, OnlyRelays.script("tidings"));
            try (var pool = pool(database);
                    var tidings = application(pool, arrived)) {
                tidings.start();
                tidings.inTransaction(tx -> {
                    for (int event = 0; event < EVENTS; event++) tx.publish(new NoteTaken(UUID.randomUUID()));
                });
                await().pollInterval(Duration.ofMillis(2)).until(() -> arrived.size() >= EVENTS && isEmpty(database));

                files.killServer(); // before another write makes the server flush its data
                database.kill();
                database.start();

                var afterwards = UUID.randomUUID();
                await().ignoreExceptions().until(() -> {
                    tidings.publisher().publish(new NoteTaken(afterwards));
                    return true;
                });
                await().until(() -> arrived.contains(afterwards));
                await().until(() -> isEmpty(database));
            }
        }
    }

    private static Tidings application(HikariDataSource pool, ConcurrentLinkedQueue<UUID> arrived) {
        return Tidings.builder()
                .broker(InMemoryBroker.create().connect())
                .store(PostgresStore.of(pool))
                .format(CloudEventsJson.format())
                .source("urn:tidings:notes")
                .subscribe(Subscription.of("notes.queue")
                        .atLeastOnce()
                        .on(
                                NoteTaken.class,
                                (message, tx) -> arrived.add(message.data().note())))
                .build();
    }

    private static HikariDataSource pool(DatabaseProcess database) {
        var config = new HikariConfig();
        config.setJdbcUrl(database.url());
        config.setUsername(database.user());
        config.setPassword(database.password());
        return new HikariDataSource(config);
    }

    private static boolean isEmpty(DatabaseProcess database) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement();
                var rows = statement.executeQuery("select not exists (select from tidings.outbox)")) {
            return rows.next() && rows.getBoolean(1);
        }
    }

    private static void execute(DatabaseProcess database, String sql) throws SQLException {
        try (var connection = database.connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
