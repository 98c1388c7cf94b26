package dev.tidings.e2e.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.e2e.context.Rentals.Booked;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.process.KillableProcess;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/** The tenant of each booking reaches all its handlers, on RabbitMQ and PostgreSQL, while processes are killed. */
@Tag("rabbitmq")
@Tag("release-large")
class ContextUnderFaultsTest {

    private static final int WAVE = 30;
    private static final int PLACES = Rentals.PLACES.size();

    /** A key begins with its tenant. */
    private static final String WRONG = """
        select seen::text from seen, split_part(key, '/', 1) tenant
         where (of_message, of_thread, of_sql) is distinct from (tenant, tenant, tenant)""";

    @Test
    void the_context_survives_a_killed_instance_and_a_restart_of_the_broker(@TempDir Path directory) throws Exception {
        try (var node = RabbitNode.start();
                var database = EmbeddedDatabase.at(directory.resolve("data"))
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start();
                var pool = RentalsWorker.pool(database.jdbcUrl(), database.user(), database.password());
                var worker = new KillableProcess(
                        "rentals",
                        directory,
                        Map.of(),
                        RentalsWorker.class.getName(),
                        node.uri().toString(),
                        database.jdbcUrl(),
                        database.user(),
                        database.password());
                var desk = Tidings.builder() // never started: the worker's relay publishes its messages
                        .source("urn:test:desk")
                        .broker(RabbitBroker.builder(node.uri()).build())
                        .format(CloudEventsJson.format())
                        .store(PostgresStore.of(pool))
                        .types(Booked.class)
                        .build()) {
            var sql = new JdbcTemplate(pool);
            sql.execute(Migrations.script("tidings"));
            sql.execute(RentalsWorker.TABLE);
            worker.start();
            await().until(() -> node.ctl("list_consumers", "queue_name").contains(Rentals.BOOKINGS));

            book(desk, 0);
            await().until(() -> count(sql, "seen where place = 'intent'") > 0);
            book(desk, 1);
            worker.kill();
            worker.start();
            await().until(() -> count(sql, "seen where place = 'intent'") > WAVE);
            book(desk, 2);
            node.kill();
            node.restart();

            await().until(() -> count(sql, "seen where place = 'end'") == 3 * WAVE);
            assertThat(sql.queryForList(WRONG, String.class)).isEmpty();
            assertThat(count(sql, "(select distinct place, key from seen) each"))
                    .isEqualTo(3L * WAVE * PLACES);
            assertThat(count(sql, "seen")).isEqualTo(3L * WAVE * PLACES);
            assertThat(count(sql, "tidings.unhandled where state = 'DEAD'")).isZero();
        }
    }

    private static void book(Tidings desk, int wave) {
        desk.inTransaction(tx -> {
            for (int i = 0; i < WAVE; i++) {
                var tenant = "tenant" + i / 4 % 3;
                var key = tenant + "/" + wave + "." + i;
                tx.publish(new Booked(key), PublishOptions.none().extension("tenant", tenant));
            }
        });
    }

    private static long count(JdbcTemplate sql, String rows) {
        var count = sql.queryForObject("select count(*) from " + rows, Long.class);
        return count == null ? 0 : count;
    }
}
