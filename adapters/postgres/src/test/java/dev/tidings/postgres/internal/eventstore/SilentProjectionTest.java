package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Handlers of projections that send no statement for so long that PostgreSQL ends their session. */
@Tag("faults")
class SilentProjectionTest {

    private static final String PARKED = "select stream_id || ': ' || why from {schema}.event_parked";

    @RegisterExtension
    final World world = new World();

    private static void append(Tidings tidings, String... things) {
        tidings.inTransaction(tx -> {
            for (var thing : things)
                tidings.events()
                        .append(tx, StreamId.of("thing", thing), ExpectedVersion.any(), List.of(new Moved(thing, 1)));
        });
    }

    private static String ask(Transaction tx, String sql) throws SQLException {
        return SqlTexts.strings(tx.connection(), sql).getFirst();
    }

    private void staySilentUntilTheSessionEnds(Transaction tx) throws SQLException {
        var session = ask(tx, "select pg_backend_pid()");
        ask(tx, "select set_config('idle_in_transaction_session_timeout', '1ms', true)");
        await().until(() -> world.count("select count(*) from pg_stat_activity where pid = " + session) == 0);
    }

    @Test
    void an_event_that_always_outlasts_the_limit_of_the_server_is_parked() {
        var projection = Projection.named("moves").retry(Backoff.none()).on(Moved.class, (event, tx) -> {
            world.effect(tx::connection, event.stream().id(), "one");
            if (event.stream().id().equals("piano")) staySilentUntilTheSessionEnds(tx);
        });

        append(world.start(application -> application.project(projection)), "chair", "piano", "stool");

        await().until(() -> world.effects("stool") == 1);
        assertThat(world.texts("select id from {schema}.effect order by at")).containsExactly("chair", "stool");
        assertThat(world.texts(PARKED)).singleElement().asString().startsWith("piano: ");
    }

    /** The clock skips the time, so that no other event can exceed the timeout on a slow machine. */
    @Test
    void a_handler_that_hangs_loses_its_locks_and_its_stream_is_parked() {
        var clock = new SkippingEnvironment();
        var release = new Semaphore(0);
        var limits = new CopyOnWriteArrayList<String>();
        var projection = Projection.named("moves")
                .retry(Backoff.none())
                .timeout(Duration.ofMinutes(10))
                .on(Moved.class, (event, tx) -> {
                    limits.add(ask(tx, "show idle_in_transaction_session_timeout"));
                    world.effect(tx::connection, event.stream().id(), "one");
                    if (!event.stream().id().equals("piano")) return;
                    clock.skip(Duration.ofMinutes(10));
                    release.acquireUninterruptibly();
                });
        var tidings = world.start(application -> application.environment(clock).project(projection));

        append(tidings, "piano");
        await().until(() -> !world.texts(PARKED).isEmpty());
        assertThat(tidings.stuckHandlers()).containsOnlyKeys("projection:moves");
        append(tidings, "stool");
        await().until(() -> world.effects("stool") == 1);
        release.release(10);
        await().until(() -> tidings.stuckHandlers().isEmpty());

        assertThat(world.texts(PARKED)).singleElement().asString().contains("piano: ", "did not return");
        assertThat(world.effects("piano")).isZero();
        assertThat(limits).containsOnly("12min");
    }

    @Test
    void a_handler_that_was_silent_for_six_leases_gets_the_time_up_to_its_timeout() {
        var clock = new SkippingEnvironment();
        var limits = new CopyOnWriteArrayList<String>();
        var projection = Projection.named("moves").retry(Backoff.none()).on(Moved.class, (event, tx) -> {
            limits.add(ask(tx, "show idle_in_transaction_session_timeout"));
            world.effect(tx::connection, event.stream().id(), "one");
            if (limits.size() > 1) return;
            clock.skip(Duration.ofSeconds(70));
            staySilentUntilTheSessionEnds(tx);
        });

        append(world.start(application -> application.environment(clock).project(projection)), "piano");

        await().until(() -> world.effects("piano") == 1 || !world.texts(PARKED).isEmpty());
        assertThat(limits).containsExactly("1min", "6min");
    }
}
