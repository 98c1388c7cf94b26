package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A console is killed during a bulk replay, and another one continues it: {@code -Dtidings.dead.letters=5000}. */
@Tag("release-large")
class KilledBulkReplayTest {

    private static final int MANY = Integer.getInteger("tidings.dead.letters", 100_000);
    private static final int KILLED_AT = MANY * 2 / 5;
    private static final int HOPELESS = 20;
    private static final int LATE = 30;

    private static final String DEAD = """
        insert into tidings.unhandled (queue, state, source, message_id, time, type, blocks, attempts, ended, first_failure,
               last_failure, reason, detail, exchange, routing_key, properties, body)
        select 'invoices.queue', 'DEAD', 'urn:tidings:test', 'm' || i, date_trunc('day', now(), 'UTC'), 'invoice.issued', false,
               1, 1, now(), now(), 'handler-failed', 'no answer', 'invoice.events', 'invoice.issued',
               '{"contentType": "application/cloudevents+json; charset=UTF-8"}',
               convert_to(json_build_object('specversion', '1.0', 'id', 'm' || i, 'source', 'urn:tidings:test',
                   'type', 'invoice.issued', 'time', date_trunc('day', now(), 'UTC'),
                   'dataschema', 'urn:tidings:schema:invoice.issued:1.0.0', 'data', json_build_object('number', i))::text, 'UTF8')
          from generate_series(%d, %d) i""";

    /** The handler refuses negative numbers. */
    @EventType("invoice.issued")
    record Issued(int number) {}

    @TempDir
    Path directory;

    private final UUID id = UUID.randomUUID();
    private final String job = "jobs/tidings/" + id;
    private final CountDownLatch killed = new CountDownLatch(1);

    @Test
    void each_counted_letter_takes_effect_once_and_later_arrivals_stay() throws Exception {
        try (var database = new PooledDatabase(directory.resolve("database"));
                var pool = new HikariDataSource()) {
            pool.setJdbcUrl(database.jdbcUrl());
            pool.setMaximumPoolSize(20);
            database.run("create table effect (number int not null)");
            try (var service = subscriber(PostgresStore.of(pool).migrate())) {
                service.start();
                try (var first = new ConsoleProcess(database.jdbcUrl(), directory.resolve("first.log"))) {
                    countBesideAnOpenTransaction(database, first);
                    first.post(job + "/start", "{\"rate\": " + MANY / 20 + "}");
                    for (int i = 0; i < LATE; i++) service.publisher().publish(new Issued(-1));
                    follow(first, KILLED_AT);
                } finally {
                    killed.countDown();
                }
                assertThat(database.count("select changed from tidings.operator_job"))
                        .isBetween((long) KILLED_AT, MANY - 1L);

                try (var second = new ConsoleProcess(database.jdbcUrl(), directory.resolve("second.log"))) {
                    follow(second, MANY + HOPELESS);
                    var done = await().until(() -> second.get(job), each -> is(each, "done"));
                    assertThat(done.path("failedAgain").asInt()).isEqualTo(HOPELESS);
                    assertThat(second.get("audit").findValuesAsString("count"))
                            .containsExactly(String.valueOf(MANY + HOPELESS));
                }
                assertEffects(database);
            }
        }
    }

    /** The letter of the open transaction has the lowest id and the earliest time, and commits after the count. */
    private void countBesideAnOpenTransaction(PooledDatabase database, ConsoleProcess console) throws Exception {
        try (var late = database.pool().getConnection();
                var statement = late.createStatement()) {
            late.setAutoCommit(false);
            statement.execute(DEAD.formatted(MANY + 1, MANY + 1));
            database.run(DEAD.formatted(1, MANY / 4));
            database.run(DEAD.formatted(-HOPELESS, -1));
            database.run(DEAD.formatted(MANY / 4 + 1, MANY));
            console.post("jobs", """
                {"service": "tidings", "verb": "replay", "all": true, "job": "%s"}""".formatted(id));
            var counted = await().until(() -> console.get(job), each -> is(each, "counted"));
            assertThat(counted.path("total").asInt()).isEqualTo(MANY + HOPELESS);
            late.commit();
        }
    }

    /** Waits for each bit of progress, so that the patience of the tests need not cover the whole job. */
    private void follow(ConsoleProcess console, int until) {
        for (int changed = 0; changed < until; ) {
            int before = changed;
            changed = await().pollInterval(Duration.ofMillis(200))
                    .until(() -> console.get(job).path("changed").asInt(), now -> now > before);
        }
    }

    private static void assertEffects(PooledDatabase database) throws SQLException {
        assertThat(database.count("select count(*) from effect")).isEqualTo(MANY);
        assertThat(database.count("select count(distinct number) from effect where number <= " + MANY))
                .isEqualTo(MANY);
        var dead = "select count(*) from tidings.unhandled where state = 'DEAD' and replays = ";
        await().until(() -> database.count(dead + 0) == LATE + 1);
        assertThat(database.count(dead + 1)).isEqualTo(HOPELESS);
        assertThat(database.count("select count(*) from tidings.unhandled")).isEqualTo(LATE + 1 + HOPELESS);
    }

    private static boolean is(JsonNode job, String state) {
        return job.path("state").asString().equals(state);
    }

    private Tidings subscriber(PostgresStore store) {
        var invoices = Subscription.of("invoices.queue")
                .concurrency(16)
                .retry(Backoff.exponential(Duration.ofSeconds(1)).attempts(1))
                .on(Issued.class, (message, tx) -> {
                    int number = message.data().number();
                    if (number < 0) throw new IllegalStateException("no such invoice");
                    // The job stays near its handlers, so it cannot end before the kill, however slow the test is.
                    if (number > KILLED_AT + MANY / 10) killed.await();
                    try (var insert = tx.connection().prepareStatement("insert into effect values (?)")) {
                        insert.setInt(1, number);
                        insert.executeUpdate();
                    }
                });
        return Tidings.builder()
                .source("urn:tidings:test")
                .broker(InMemoryBroker.create().connect())
                .format(CloudEventsJson.format())
                .store(store)
                .subscribe(invoices)
                .build();
    }
}
