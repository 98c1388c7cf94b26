package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.UnconfirmedException;
import dev.tidings.postgres.fixtures.ThreeMoves;
import dev.tidings.spi.Environment;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stops and lost answers do not count as deaths of a projection, with the real driver and server (H47). */
@Tag("faults")
class DeathCountTest extends ThreeMoves {

    private static final String WAIT_DESPITE_CANCEL =
            "do $$ begin loop begin lock {schema}.effect; exit; exception when query_canceled then end; end loop; end $$";

    /** The store of a release has neither {@code peek} nor {@code openAttempts}. */
    @Test
    void lost_answers_are_no_deaths_in_a_store_with_the_default_methods() throws Exception {
        leaveEventsOfDeadOwner();
        var answersToLose = new AtomicInteger(6);
        var store = storeWith((method, answer) -> {
            if (method.equals("beginAttempt") && answersToLose.getAndDecrement() > 0)
                throw new UnconfirmedException("no answer", null);
        });

        world.start(application -> application.store(store).project(moves((event, tx) -> {})));
        await().until(this::hasPassedAll);

        assertThat(answersToLose).hasNegativeValue();
        assertThat(world.texts("select why from {schema}.event_parked")).isEmpty();
    }

    private void leaveEventsOfDeadOwner() throws Exception {
        appendEvents(world.store());
        try (var first = world.start(application -> application.project(moves((event, tx) -> {})))) {
            await().until(() -> first.events().projections().list().size() == 1 && hasPassedAll());
        }
        world.execute("update {schema}.event_projection set position = 0, owner = 'dead', expires_at = now()");
    }

    @ParameterizedTest
    @CsvSource({"select 1, false", "select pg_sleep(3600), false", "select pg_sleep(3600), true"})
    void a_stop_that_cuts_off_a_handler_is_no_death(String sql, boolean isInterrupted) throws Exception {
        leaveEventsOfDeadOwner();
        var begun = new CountDownLatch(1);
        var second = world.start(application -> application
                .drainTimeout(Duration.ofMillis(1))
                .project(moves((event, tx) -> {
                    try (var statement = tx.connection().createStatement()) {
                        begun.countDown();
                        statement.execute(sql);
                    }
                    new CountDownLatch(1).await();
                })));
        await().until(() -> begun.getCount() == 0);
        var attempts = "select attempts::bigint from {schema}.event_projection";
        assertThat(world.count(attempts)).isEqualTo(1);

        if (isInterrupted) Thread.currentThread().interrupt();
        second.close();

        assertThat(Thread.interrupted()).isEqualTo(isInterrupted);
        await().until(() -> world.count(attempts) == 0);
    }

    /** The server needs a moment to end a cancelled statement. Until then, the shard stays locked. */
    @Test
    void a_stop_during_a_statement_uses_up_no_retry() throws Exception {
        appendEvents(world.store());
        parkAllAndRetryPiano();
        try (var locker = world.dataSource().getConnection();
                var lock = locker.createStatement()) {
            locker.setAutoCommit(false);
            lock.execute("lock " + world.schema() + ".effect");
            var store = storeWith((method, answer) -> {
                if (method.equals("hold") && answer == null) locker.rollback();
            });
            var second = world.start(application -> application
                    .store(store)
                    .environment(withStoppedClock())
                    .drainTimeout(Duration.ofMillis(1))
                    .project(moves((event, tx) -> {
                        try (var statement = tx.connection().createStatement()) {
                            statement.execute("set local client_connection_check_interval = 0");
                            statement.execute(WAIT_DESPITE_CANCEL.replace("{schema}", world.schema()));
                        }
                    })));
            await().until(() -> world.count(
                            "select count(*) from pg_locks where relation = '{schema}.effect'::regclass and not granted")
                    == 1);
            var retries = "select max(retries)::bigint from {schema}.event_parked";
            assertThat(world.count(retries)).isEqualTo(1);

            second.close();

            await().until(() -> world.count(retries) == 0);
        }
    }

    /** A stop waits only a second for the lock, and a busy machine may need longer. */
    private static Environment withStoppedClock() {
        long now = System.nanoTime();
        return (Environment) Proxy.newProxyInstance(
                Environment.class.getClassLoader(), new Class<?>[] {Environment.class}, (proxy, method, values) -> {
                    try {
                        return method.getName().equals("nanoTime") ? now : method.invoke(Environment.system(), values);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
