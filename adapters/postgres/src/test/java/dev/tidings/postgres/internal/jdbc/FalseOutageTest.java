package dev.tidings.postgres.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tidings.Backoff;
import dev.tidings.MessageHandler;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.fixtures.PrivatePostgres;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.saga.Saga;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Handlers whose own failures look like an outage of the database. */
@Tag("release-large")
class FalseOutageTest {

    private static final String QUEUE = "moves.queue";
    private static final String END_OWN_SESSION = "select pg_terminate_backend(pg_backend_pid())";
    private static final Subscription ONE_ATTEMPT =
            Subscription.of(QUEUE).concurrency(1).retry(Backoff.none());

    @RegisterExtension
    final World world = new World();

    private final AtomicInteger calls = new AtomicInteger();

    record Move(String thing) {}

    /** Only a superuser may set the limit, so this test has a server of its own. */
    @Test
    void a_query_that_exceeds_the_temp_file_limit_uses_up_its_attempts(@TempDir Path directory) throws Exception {
        assumeTrue(PrivatePostgres.isInstalled(PrivatePostgres.POSTGRESQL_15));
        var twoAttempts = ONE_ATTEMPT
                .retry(Backoff.fixed(Duration.ofMillis(20)).attempts(2))
                .on(Moved.class, (message, tx) -> {
                    calls.incrementAndGet();
                    execute(tx, "set local work_mem = '64kB'; set local temp_file_limit = '64kB'");
                    execute(tx, "select count(*) from (select n from generate_series(1, 100000) n order by -n) sorted");
                });
        try (var server = PrivatePostgres.start(PrivatePostgres.POSTGRESQL_15, directory);
                var pool = OwnSchema.pool(server.jdbcUrl(), PrivatePostgres.USER, "");
                var tidings = world.start(application ->
                        application.store(PostgresStore.of(pool).migrate()).subscribe(twoAttempts))) {
            tidings.publisher().publish(new Moved("piano", 1));

            var parked =
                    await().until(() -> tidings.deadLetters().list(UnhandledFilter.ALL, 0, 1), all -> !all.isEmpty());

            assertThat(parked.getFirst().failure().detail()).contains("temp_file_limit");
            assertThat(calls).hasValue(2);
        }
    }

    @Test
    void a_query_that_always_exceeds_the_socket_timeout_makes_a_dead_letter() {
        publishPianoAndChair(ONE_ATTEMPT, (message, tx) -> {
            execute(tx, "set local client_connection_check_interval = '100ms'");
            tx.connection().setNetworkTimeout(Runnable::run, 50);
            execute(tx, "select pg_sleep(600)");
        });

        awaitOnlyThePianoParked();
    }

    @Test
    void a_handler_that_always_ends_its_session_does_not_hold_up_its_batch() {
        publishPianoAndChair(ONE_ATTEMPT.batched(5), (message, tx) -> execute(tx, END_OWN_SESSION));

        awaitOnlyThePianoParked();
    }

    @Test
    void a_handler_that_ignores_an_error_and_publishes_makes_a_dead_letter() {
        publishPianoAndChair(ONE_ATTEMPT.atLeastOnce(), (message, tx) -> {
            try {
                execute(tx, "do $$ begin raise unique_violation; end $$");
            } catch (SQLException e) {
                tx.publish(new Moved("stool", 1)); // the outbox fails, because the transaction has failed
            }
        });

        awaitOnlyThePianoParked();
    }

    @Test
    @Tag("sample")
    void a_local_step_that_always_ends_its_session_uses_attempts() {
        var saga = Saga.named("move", 1, Move.class)
                .startedBy(Moved.class, Moved::thing, moved -> new Move(moved.thing()))
                .local("lift", (move, tx) -> {
                    execute(tx, END_OWN_SESSION);
                    return move;
                });
        var tidings = world.start(application -> application.saga(saga));

        tidings.publisher().publish(new Moved("piano", 1));

        await().until(() ->
                world.count("select count(*) from {schema}.unhandled where reason = 'handler-failed'") == 1);
    }

    @Test
    void a_connection_that_is_cut_once_uses_no_attempt() {
        publishPianoAndChair(ONE_ATTEMPT, (message, tx) -> {
            if (calls.get() == 1) execute(tx, END_OWN_SESSION);
        });

        await().until(() -> world.effects("piano") == 1 && world.effects("chair") == 1);
        assertThat(world.deadLetters()).isZero();
    }

    @Test
    @Tag("sample")
    void a_database_that_reads_but_does_not_write_uses_no_attempt() throws SQLException {
        world.execute("""
            create function {schema}.refuse() returns trigger language plpgsql as $$
            begin raise 'the server is read-only' using errcode = '25006'; end $$;
            create trigger refuse before insert on {schema}.inbox execute function {schema}.refuse()""");
        publishPianoAndChair(ONE_ATTEMPT, (message, tx) -> {});
        await().until(() -> calls.get() >= 5);

        world.execute("drop trigger refuse on {schema}.inbox");

        await().until(() -> world.effects("piano") == 1 && world.effects("chair") == 1);
        assertThat(world.deadLetters()).isZero();
    }

    private void publishPianoAndChair(Subscription subscription, MessageHandler<Moved> ofPiano) {
        var tidings = world.start(application -> application.subscribe(subscription.on(Moved.class, (message, tx) -> {
            world.effect(tx::connection, message.data().thing(), "one");
            if (!message.data().thing().equals("piano")) return;
            calls.incrementAndGet();
            ofPiano.on(message, tx);
        })));
        tidings.publisher().publishAll(List.of(new Moved("piano", 1), new Moved("chair", 1)));
    }

    private void awaitOnlyThePianoParked() {
        await().until(() -> world.effects("chair") == 1 && world.deadLetters() == 1);
        assertThat(world.effects("piano")).isZero();
        assertThat(world.count("select count(*) from {schema}.inbox where consumer <> '" + QUEUE + "'"))
                .isZero();
    }

    private static void execute(Transaction tx, String sql) throws SQLException {
        try (var statement = tx.connection().createStatement()) {
            statement.execute(sql);
        }
    }
}
