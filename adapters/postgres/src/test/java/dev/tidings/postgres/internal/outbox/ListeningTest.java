package dev.tidings.postgres.internal.outbox;

import static dev.tidings.fixtures.store.StoreSteps.forAWhile;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.store.OutboxSignal;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.OneSession;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.spi.Environment;
import java.lang.reflect.InvocationTargetException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The connection on which an instance listens to others, on a clock that only the test moves. */
@Tag("faults")
class ListeningTest {

    @RegisterExtension
    final World world = new World();

    @AutoClose
    private final OneSession pooled = new OneSession();

    @AutoClose
    private final OneSession direct = new OneSession();

    private final AtomicLong now = new AtomicLong(Duration.ofDays(1).toNanos());
    private final AtomicInteger heard = new AtomicInteger();
    private final List<Duration> pauses = new CopyOnWriteArrayList<>();
    private volatile boolean closeIsPatient;
    private OutboxSignal.Listening listening = () -> {};

    ListeningTest() throws SQLException {}

    @AfterEach
    void stopListening() {
        listening.close();
    }

    @Test
    void a_direct_listener_hears_each_signal() {
        var signal = PostgresStore.of(pooled.pool(), world.schema())
                .listeningOn(direct.pool())
                .parts()
                .outbox()
                .signal();
        listen(signal);
        assertThat(pooled.calls("createStatement")).isZero();

        signal.send(-1);

        await().until(() -> heard.get() == 2);
    }

    @Test
    void a_signal_carries_its_lanes() {
        var signal = signal(new Database(direct.pool()));
        var lanes = new CopyOnWriteArrayList<Long>();
        listening = signal.listen(lanes::add);
        await().until(() -> lanes.size() == 1);

        signal.send(1L << 63 | 1L << 4);
        await().until(() -> lanes.size() == 2);
        signal.send(1);

        await().untilAsserted(() -> assertThat(lanes).containsExactly(-1L, 1L << 63 | 1L << 4, 1L));
    }

    @Test
    void a_relay_listens_only_while_it_does_not_stand_by() {
        listen(signal(new Database(direct.pool())));

        listening.standBy(true);
        await().until(() -> direct.calls("close") == 1);
        assertThat(heard).hasValue(1);

        listening.standBy(false);
        await().until(() -> heard.get() == 2);
    }

    @Test
    void a_close_sends_the_last_signals() throws SQLException {
        closeIsPatient = true;
        var lanes = new CopyOnWriteArrayList<Long>();
        listening = signal(new Database(direct.pool())).listen(lanes::add);
        await().until(() -> lanes.size() == 1);

        try (var own = new OneSession()) {
            var leaving = signal(new Database(own.pool()));
            var itsListening = leaving.listen(named -> {});
            leaving.send(4);
            leaving.send(0);
            itsListening.close();
        }

        await().untilAsserted(() -> assertThat(lanes).containsExactlyInAnyOrder(-1L, 4L, 0L));
    }

    @Test
    void failures_of_a_direct_listener_do_not_add_up() {
        direct.answer("isValid", () -> false);
        listen(signal(new Database(direct.pool())));

        advanceUntil(Duration.ofSeconds(31), () -> heard.get() > 3);

        assertThat(pauses).isNotEmpty().allMatch(pause -> pause.compareTo(Duration.ofSeconds(1)) <= 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", 'wake up'"})
    void a_notification_that_names_no_lanes_is_for_all(String payload) throws SQLException {
        var lanes = new CopyOnWriteArrayList<Long>();
        listening = signal(new Database(direct.pool())).listen(lanes::add);
        await().until(() -> lanes.size() == 1);

        try (var statement = pooled.connection().createStatement()) {
            statement.execute("notify " + world.schema() + "_outbox" + payload);
        }

        await().untilAsserted(() -> assertThat(lanes).containsExactly(-1L, -1L));
    }

    @Test
    void the_listening_connection_regularly_returns_to_its_pool() {
        var channelsAtReturn = new CopyOnWriteArrayList<List<String>>();
        pooled.answer(
                "close",
                () -> channelsAtReturn.add(SqlTexts.strings(pooled.connection(), "select pg_listening_channels()")));
        listen(signal(null));

        advanceUntil(Duration.ofSeconds(1), () -> heard.get() > 1);

        assertThat(channelsAtReturn).containsOnly(List.of());
        assertThat(pauses).isEmpty();
    }

    @Test
    void a_connection_that_a_firewall_dropped_is_replaced() {
        direct.answer("isValid", () -> false);
        listen(signal(new Database(direct.pool())));
        assertThat(direct.calls("isValid")).isZero();

        advanceUntil(Duration.ofSeconds(31), () -> heard.get() > 1);

        assertThat(direct.calls("close")).isPositive();
    }

    @Test
    void a_close_ends_the_listener_and_the_sender() {
        var threads = new CopyOnWriteArrayList<Thread>();
        for (var session : List.of(pooled, direct))
            session.answer("getAutoCommit", () -> threads.add(Thread.currentThread()));
        var signal = signal(new Database(direct.pool()));
        listen(signal);
        for (int sent = 1; sent <= 2; sent++) {
            int expected = sent + 1;
            signal.send(-1);
            await().until(() -> heard.get() == expected);
        }

        listening.close();

        await().until(() -> threads.stream().noneMatch(Thread::isAlive));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_close_interrupts_a_listener_that_hangs(boolean callerIsInterrupted) throws Exception {
        var listener = new CompletableFuture<Thread>();
        pooled.answer("getAutoCommit", () -> {
            listener.complete(Thread.currentThread());
            return new CompletableFuture<Boolean>().get();
        });
        listening = signal(null).listen(named -> heard.incrementAndGet());
        var hanging = listener.get();

        if (callerIsInterrupted) Thread.currentThread().interrupt();
        listening.close();

        assertThat(Thread.interrupted()).isEqualTo(callerIsInterrupted);
        await().until(() -> !hanging.isAlive());
    }

    /** A pooler announces another process id than the one that runs the statements. */
    @Test
    void behind_a_pooler_the_listener_gives_up_once() {
        pooled.answer("unwrap", direct::connection);

        listening = signal(null).listen(named -> heard.incrementAndGet());

        forAWhile().until(() -> pooled.calls("close") == 1);
        assertThat(heard).hasValue(0);
        assertThat(StoreInspection.of(pooled.pool(), world.schema()).isPooled()).isTrue();
    }

    @Test
    void a_listener_pauses_after_a_failure() {
        pooled.answer("getAutoCommit", () -> {
            throw new SQLException("as this test wants it");
        });

        listening = signal(null).listen(named -> heard.incrementAndGet());

        await().until(() -> !pauses.isEmpty());
        assertThat(pooled.calls("getAutoCommit")).isOne();
    }

    /** A new listener reports one signal, because it may have missed earlier ones. */
    private void listen(OutboxSignal signal) {
        listening = signal.listen(named -> heard.incrementAndGet());
        forAWhile().until(() -> heard.get() == 1);
    }

    private void advanceUntil(Duration step, Callable<Boolean> condition) {
        await().until(() -> {
            now.addAndGet(step.toNanos());
            return condition.call();
        });
    }

    private PostgresSignal signal(@Nullable Database listensOn) {
        var environment = OneSession.proxy(Environment.class, (self, method, arguments) -> {
            if (method.getName().equals("tryAcquire")) pauses.add((Duration) arguments[2]);
            if (closeIsPatient && method.getName().equals("await")) arguments[1] = Duration.ofMinutes(2);
            try {
                return method.getName().equals("nanoTime") ? now.get() : method.invoke(Environment.system(), arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        return new PostgresSignal(new Database(pooled.pool()), listensOn, new Schema(world.schema()), environment);
    }
}
