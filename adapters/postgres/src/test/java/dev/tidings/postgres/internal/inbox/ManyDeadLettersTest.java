package dev.tidings.postgres.internal.inbox;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.DeadLetters;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Many dead letters can be listed and replayed: {@code -Dtidings.dead.letters=100000}. */
@Tag("release-large")
class ManyDeadLettersTest {

    private static final Logger log = LoggerFactory.getLogger(ManyDeadLettersTest.class);

    private static final int MANY = Integer.getInteger("tidings.dead.letters", 5_000);
    private static final Duration AWHILE = Duration.ofMinutes(10);
    private static final String QUEUE = "moves.queue";
    private static final ReplayPace FAST = ReplayPace.DEFAULT.perSecond(10_000);

    /** A replay takes more than a minute at this pace, so the test can stop it in the middle even on a slow machine. */
    private static final ReplayPace UNHURRIED = ReplayPace.DEFAULT.perSecond(MANY / 100);

    private static final String DISCARDED = "select count(*) from {schema}.unhandled where state = 'DISCARDED'";

    @RegisterExtension
    final World world = new World();

    /** Adds dead letters of a failed handler, with a stack of 2 KB each. */
    @BeforeEach
    void died() throws SQLException {
        world.execute("""
            insert into {schema}.unhandled
                   (queue, state, source, message_id, time, type, subject, correlation_id, blocks, attempts, ended,
                    first_failure, last_failure, reason, detail, exception, stack, exchange, routing_key, properties, body)
            select 'moves.queue', 'DEAD', 'urn:tidings:test', 'm' || i, '2026-01-01Z', 'thing.moved', 's' || i, 'c' || i,
                   false, 8, 8, now(), now() - i * interval '1 ms', 'handler-failed', 'no answer',
                   'java.io.Failure' || i % 7, (select string_agg(md5((i * j)::text), ' at ') from generate_series(1, 55) j),
                   'thing.events', 'thing.moved', '{"contentType": "application/cloudevents+json; charset=UTF-8"}',
                   convert_to(json_build_object('specversion', '1.0', 'id', 'm' || i, 'source', 'urn:tidings:test',
                       'type', 'thing.moved', 'time', '2026-01-01T00:00:00Z', 'subject', 's' || i,
                       'dataschema', 'urn:tidings:schema:thing.moved:1.0.0', 'correlationid', 'c' || i,
                       'data', json_build_object('thing', 's' || i, 'number', i))::text, 'UTF8')
              from generate_series(1, {many}) i""".replace("{many}", String.valueOf(MANY)));
        world.execute("analyze {schema}.unhandled");
    }

    private DeadLetters letters() {
        return world.store().deadLetters();
    }

    @Test
    void many_dead_letters_are_listed_and_grouped() throws SQLException {
        letters().list(ALL, 0, 1); // excludes the first connection from the measurement

        var listed = timed("list", () -> letters().list(ALL.exception("Failure3"), 0, 100));
        var grouped = timed("group", () -> letters().groups(ALL));

        assertThat(listed).hasSize(100);
        assertThat(grouped).hasSize(7);
        assertThat(grouped.stream().mapToLong(group -> group.count()).sum()).isEqualTo(MANY);
    }

    @Test
    void a_replay_of_all_reaches_their_handlers() throws Exception {
        var service = service();

        var replayed = timed("replay of all, until handled", () -> {
            var moved = service.deadLetters().replay(ALL, FAST);
            await().atMost(AWHILE).until(() -> effects() == MANY);
            return moved;
        });

        assertThat(replayed).isEqualTo(new DeadLetters.Replayed(MANY, 0, false));
        assertThat(world.count("select count(*) from {schema}.unhandled")).isZero();
    }

    @Test
    void a_replay_continues_after_its_process_has_died() throws Exception {
        var service = service();
        var replaying = new Thread(() -> {
            try {
                letters().replay(ALL, UNHURRIED);
            } catch (Exception e) {
                log.info("ended as it should be: {}", e.toString());
            }
        });
        replaying.start();
        await().until(() -> letters().count(ALL) < MANY - MANY / 100 && effects() > 0);
        // Simulates a killed process: its statement is rolled back, and its connections are closed.
        world.execute("select pg_terminate_backend(pid) from pg_stat_activity"
                + " where pid <> pg_backend_pid() and query like '%for update skip locked%' and state = 'active'");
        replaying.interrupt();
        replaying.join();
        world.leaveConnections();
        assertThat(letters().count(ALL)).isBetween(1L, MANY - MANY / 100L);

        service.deadLetters().replay(ALL, FAST);

        await().atMost(AWHILE).until(() -> effects() >= MANY);
        assertThat(world.count("select count(distinct id) from {schema}.effect"))
                .isEqualTo(MANY);
        assertThat(effects()).isEqualTo(MANY);
        assertThat(world.count("select count(*) from {schema}.unhandled")).isZero();
    }

    @Test
    @Tag("sample")
    void a_discard_ignores_letters_that_failed_after_its_start() throws Exception {
        var age = Duration.ofMillis(
                world.count("select (extract(epoch from clock_timestamp() - last_failure) * 1000)::bigint"
                        + " from {schema}.unhandled where message_id = 'm" + MANY / 2 + "'"));
        var discarding = CompletableFuture.supplyAsync(() ->
                timed("discard", () -> letters().discard(ALL.youngerThan(age), "not needed")));
        while (!discarding.isDone() && world.count(DISCARDED) == 0) Thread.onSpinWait();

        for (int i = 0; i < 20; i++) diesNow("late" + i);

        assertThat(discarding.join()).isPositive().isEqualTo(world.count(DISCARDED));
        assertThat(world.count(DISCARDED + " and message_id like 'late%'")).isZero();
        assertThat(world.count("select count(*) from {schema}.unhandled where state = 'DEAD' and message_id like 'm%'"
                        + " and last_failure > (select min(discarded_at) from {schema}.unhandled) - interval '"
                        + age.toMillis() + " ms'"))
                .as("left, though young enough when it began")
                .isZero();
    }

    private void diesNow(String id) throws SQLException {
        world.execute("insert into {schema}.unhandled (queue, state, source, message_id, blocks, attempts, ended,"
                + " first_failure, last_failure, reason, detail, exchange, routing_key, properties, body)"
                + " values ('moves.queue', 'DEAD', 'urn:tidings:test', '" + id + "', false, 1, 1, clock_timestamp(),"
                + " clock_timestamp(), 'handler-failed', 'no answer', '', '', '{}', '')");
    }

    private Tidings service() {
        return world.start(application -> application.subscribe(Subscription.of(QUEUE)
                .concurrency(32)
                .on(Moved.class, (message, tx) -> world.effect(tx::connection, message.id(), "service"))));
    }

    private long effects() {
        return world.count("select count(*) from {schema}.effect");
    }

    private interface Work<R> {
        R done() throws Exception;
    }

    /** Logs the duration, for comparisons only. */
    private static <R> R timed(String what, Work<R> work) {
        long began = System.nanoTime();
        try {
            var result = work.done();
            log.info("{} {}: {} ms", MANY, what, (System.nanoTime() - began) / 1_000_000);
            return result;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
