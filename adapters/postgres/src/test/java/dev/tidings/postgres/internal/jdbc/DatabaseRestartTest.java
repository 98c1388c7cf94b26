package dev.tidings.postgres.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** H16, H24: the database restarts. */
@Tag("faults")
class DatabaseRestartTest {

    private static final String QUEUE = "moves.queue";

    @TempDir
    Path directory;

    @Test
    void h16_h24_messages_during_a_database_restart_take_effect_once() throws Exception {
        var server = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(FreePort.take())
                .start();
        var broker = InMemoryBroker.create();
        try (var connection = DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
                var statement = connection.createStatement()) {
            statement.execute(Migrations.script("tidings"));
            statement.execute("create table effect (id text not null)");
        }
        var config = new HikariConfig();
        config.setJdbcUrl(server.jdbcUrl());
        config.setUsername(server.user());
        config.setPassword(server.password());
        config.setConnectionTimeout(500); // short, so that the outage becomes an error
        var handled = new AtomicInteger();
        try (var pool = new HikariDataSource(config);
                var tidings = Tidings.builder()
                        .source("urn:tidings:test")
                        .broker(broker.connect())
                        .format(CloudEventsJson.format())
                        .store(PostgresStore.of(pool))
                        .relay(World.BRISK)
                        .subscribe(Subscription.of(QUEUE).concurrency(4).on(Moved.class, (message, tx) -> {
                            try (var statement =
                                    tx.connection().prepareStatement("insert into effect (id) values (?)")) {
                                statement.setString(1, "e" + message.data().number());
                                statement.executeUpdate();
                            }
                            handled.incrementAndGet();
                        }))
                        .build()) {
            tidings.start();
            int committed = 0;
            int number = 0;
            boolean restarted = false;
            while (committed < 300) {
                var moved = new Moved("chair", number++);
                try {
                    tidings.inTransaction(tx -> tx.publish(moved));
                    committed++;
                } catch (UnavailableException e) { // the next attempt publishes another message
                }
                if (committed == 100 && !restarted) {
                    restarted = true;
                    server.close();
                    for (int direct = 0; direct < 20; direct++)
                        tidings.publisher().publish(new Moved("table", 10_000 + direct)); // arrive during the outage
                    server = EmbeddedDatabase.at(directory)
                            .programs(SharedPrograms.POSTGRESQL)
                            .port(server.port())
                            .start();
                }
            }
            int wanted = committed + 20;

            await().until(() -> handled.get() >= wanted && broker.waiting(QUEUE) == 0);
            await().ignoreExceptions()
                    .until(() ->
                            PostgresStore.of(pool).parts().outboxView().status().pending() == 0);
            tidings.stopConsuming();
            try (var connection = pool.getConnection();
                    var row = connection
                            .createStatement()
                            .executeQuery("select count(*), count(distinct id), (select count(*) from tidings.outbox)"
                                    + " from effect")) {
                row.next();
                assertThat(row.getLong(1)).as("effects").isEqualTo(row.getLong(2));
                assertThat(row.getLong(2)).isGreaterThanOrEqualTo(wanted); // plus commits without an answer
                assertThat(row.getLong(3)).as("outbox").isZero();
            }
            assertThat(broker.waiting(QUEUE + ".dlq")).isZero();
        } finally {
            server.close();
        }
    }
}
