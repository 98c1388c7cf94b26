package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tidings.internal.store.KeptProgress;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.SagaWaits.Declared;
import dev.tidings.internal.store.SagaWaits.Event;
import dev.tidings.internal.store.SagaWaits.Kept;
import dev.tidings.internal.store.SagaWaits.Match;
import dev.tidings.internal.store.SagaWaits.Waiter;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaTransition;
import dev.tidings.spi.IncomingMessage;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Shared steps of the contracts for waits. A case that creates them is skipped if the store has no waits. */
final class WaitSteps {

    static final String APPROVED = "contract.approved";
    static final Declared REVIEW = new Declared("order", 1, "review", List.of(APPROVED));
    static final Match MATCH = new Match("order", "review", "key");

    private final StoreFixture fixture;
    private final SagaWaits port;

    WaitSteps(StoreFixture fixture) {
        var waits = fixture.store().sagaWaits();
        assumeTrue(waits != null, "this store has no sagas that wait");
        this.fixture = fixture;
        this.port = requireNonNull(waits);
    }

    SagaWaits port() {
        return port;
    }

    static Event event(String id) {
        return event("/contract", id, APPROVED);
    }

    /** The id is also the body. */
    static Event event(String source, String id, String type) {
        var sent = StoreSteps.message("subject", id).message();
        var message = new IncomingMessage("queue", sent.exchange(), sent.routingKey(), sent.properties(), sent.body());
        return new Event(URI.create(source), id, type, message);
    }

    UUID saga() throws Exception {
        return transact(fixture, this::saga);
    }

    UUID saga(Connection transaction) throws SQLException {
        return saga(transaction, null);
    }

    UUID saga(Connection transaction, SagaStore.@Nullable Entry start) throws SQLException {
        var id = SagaIds.next();
        var saga = new KeptSaga(
                id, "order", 1, id.toString(), SagaStatus.RUNNING, "{}", KeptProgress.NONE, null, "correlation", 0);
        fixture.store().sagaStore().begin(transaction, saga, start, null);
        return id;
    }

    /** Returns a new saga that waits under {@link #MATCH}. */
    UUID waiting() throws Exception {
        var saga = saga();
        open(saga, REVIEW, MATCH.key());
        return saga;
    }

    boolean open(UUID saga, Declared step, @Nullable String key) throws Exception {
        return transact(fixture, connection -> {
            fixture.store().sagaStore().lock(connection, saga);
            return port.open(connection, saga, step, key, null);
        });
    }

    void keep(String... ids) throws Exception {
        for (var id : ids) keep(MATCH, event(id), StoreSteps.LONG);
    }

    /** Returns the waits that the event's transaction sees. */
    List<Waiter> keep(Match match, Event event, Duration time) throws Exception {
        return transact(fixture, connection -> {
            port.keep(connection, match, event, time);
            return port.waiters(connection, match, null, 100);
        });
    }

    /** Keeps an event, and waits until it has expired by the store's clock. */
    void keepExpired(String id) throws Exception {
        keep(MATCH, event(id), Duration.ZERO);
        var schedule = fixture.store().outbox().schedule();
        var kept = transact(fixture, schedule::now);
        StoreSteps.eventually().until(() -> transact(fixture, schedule::now).isAfter(kept));
    }

    List<Kept> fitting(UUID saga, String step) throws Exception {
        return transact(fixture, connection -> {
            var all = new ArrayList<Kept>();
            for (var kept = port.next(connection, saga, step, 0);
                    kept != null;
                    kept = port.next(connection, saga, step, kept.position())) all.add(kept);
            return all;
        });
    }

    List<String> fittingIds(UUID saga) throws Exception {
        return fitting(saga, REVIEW.step()).stream()
                .map(kept -> new String(kept.message().body(), UTF_8))
                .toList();
    }

    void countFirst(UUID saga) throws Exception {
        close(saga, fitting(saga, REVIEW.step()).getFirst().position());
    }

    void close(UUID saga, long counted) throws Exception {
        transact(fixture, connection -> {
            port.close(connection, saga, REVIEW.step(), counted);
            return true;
        });
    }

    List<Waiter> waiters() throws Exception {
        return transact(fixture, connection -> port.waiters(connection, MATCH, null, 100));
    }

    List<SagaTransition> log(UUID saga) {
        return fixture.store().sagas().log(saga);
    }

    KeptSaga stored(UUID saga) throws Exception {
        return transact(
                        fixture,
                        connection -> requireNonNull(fixture.store().sagaStore().lock(connection, saga)))
                .saga();
    }
}
