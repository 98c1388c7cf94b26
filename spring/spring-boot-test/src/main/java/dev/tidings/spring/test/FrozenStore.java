package dev.tidings.spring.test;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaStore.Timers;
import dev.tidings.internal.store.Schedule;
import dev.tidings.internal.store.Unhandled;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.spi.store.Failure;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;

/**
 * A store in which nothing becomes due by itself: it adds ten years to each delay, and the clock of recurring messages
 * stands still. So a test counts the same attempts on a slow machine, and a cached context does no work while the tests
 * of another one run. Thread-safe.
 */
final class FrozenStore extends ForwardingStore implements DisposableBean {

    /** The type of the message that a saga sends to itself when time has run out. */
    private static final String SAGA_TIMEOUT = "tidings.saga-timeout";

    private static final Duration LATER = Duration.ofDays(3_650);

    private final TestSchema schema;
    private final OutboxParts outbox;
    private final Unhandled unhandled;
    private final SagaStore sagas;
    private final Recurrences recurrences;

    FrozenStore(TestSchema schema) {
        super(schema.store());
        this.schema = schema;
        var parts = schema.store().parts().outbox();
        var schedule = Ports.intercepted(Schedule.class, parts.schedule(), FrozenStore::scheduleLater);
        this.outbox = new OutboxParts(parts.outbox(), schedule, parts.lanes(), parts.records(), parts.signal());
        var failed = schema.store().parts().unhandled();
        this.unhandled = new Unhandled(
                Ports.intercepted(UnhandledMessages.class, failed.messages(), FrozenStore::retryLater),
                Ports.intercepted(Returns.class, failed.returns(), FrozenStore::retryLater));
        this.sagas = Ports.intercepted(SagaStore.class, schema.store().parts().sagaStore(), FrozenStore::wakeLater);
        var begin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        this.recurrences = Ports.intercepted(
                Recurrences.class, requireNonNull(schema.store().parts().recurrences()), call -> {
                    var result = call.proceed();
                    return result instanceof Recurrences.Reading reading
                            ? new Recurrences.Reading(reading.position(), begin)
                            : result;
                });
    }

    /** A saga repeats its timeout only because the machine was slow. That one leaves at once. */
    private static @Nullable Object scheduleLater(MethodInvocation call) throws Throwable {
        var arguments = call.getArguments();
        if (arguments.length == 3
                && arguments[1] instanceof PendingMessage pending
                && arguments[2] instanceof Instant due) {
            var now = Instant.now();
            if (SAGA_TIMEOUT.equals(pending.message().properties().type())) arguments[2] = now;
            else if (due.isAfter(now)) arguments[2] = due.plus(LATER);
        }
        return call.proceed();
    }

    private static @Nullable Object retryLater(MethodInvocation call) throws Throwable {
        var arguments = call.getArguments();
        for (int i = 0; i < arguments.length; i++)
            if (arguments[i] instanceof Failure failure) arguments[i] = later(failure);
        return call.proceed();
    }

    private static Failure later(Failure failure) {
        var after = failure.retryAfter();
        if (after == null || after.isZero()) return failure;
        return new Failure(
                failure.attempts(),
                failure.deaths(),
                failure.reason(),
                failure.detail(),
                failure.exception(),
                failure.stack(),
                after.plus(LATER),
                failure.awaitsVersion());
    }

    private static @Nullable Object wakeLater(MethodInvocation call) throws Throwable {
        var arguments = call.getArguments();
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] instanceof KeptSaga saga && saga.due() != null)
                arguments[i] = saga.dueAt(requireNonNull(saga.due()).plus(LATER));
            else if (arguments[i] instanceof Duration pause) arguments[i] = pause.plus(LATER);
            else if (arguments[i] instanceof Collection<?> all)
                arguments[i] = all.stream()
                        .map(each -> each instanceof Timers timers ? later(timers) : each)
                        .toList();
        }
        return call.proceed();
    }

    private static Timers later(Timers timers) {
        var due = timers.due();
        if (due == null) return timers;
        return new Timers(timers.id(), timers.definition(), timers.revision(), timers.progress(), due.plus(LATER));
    }

    TestSchema schema() {
        return schema;
    }

    @Override
    public OutboxParts outbox() {
        return outbox;
    }

    @Override
    public Unhandled unhandled() {
        return unhandled;
    }

    @Override
    public SagaStore sagaStore() {
        return sagas;
    }

    @Override
    public Recurrences recurrences() {
        return recurrences;
    }

    @Override
    public void destroy() throws InterruptedException {
        schema.drop();
    }
}
