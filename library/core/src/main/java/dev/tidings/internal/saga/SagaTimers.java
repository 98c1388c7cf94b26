package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor.Preparation;
import dev.tidings.Transaction;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.background.FaultLog;
import dev.tidings.internal.background.FreshThread;
import dev.tidings.internal.background.IdlePoll;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.monitoring.HandlerWatch;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.saga.OutboxLooks.Looked;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaStore.Asked;
import dev.tidings.internal.store.SagaStore.Definition;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Advances sagas that are due or have a pending request. Thread-safe. */
final class SagaTimers {

    private static final Logger log = LoggerFactory.getLogger(Saga.class);
    private static final int BATCH = 200;
    private static final String LOOK = "the search for due sagas";

    /** Another process may store a request. */
    private static final Duration LONGEST_SLEEP = Duration.ofSeconds(1);

    private static final Duration SHORTEST_SLEEP = Duration.ofMillis(5);

    /** Lets looks at the outbox gather, so that many share a transaction. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    private static final Duration NOT_FOR_US = Duration.ofMillis(200);

    private static final Duration LONGEST_AFTER_FAILURE = Duration.ofSeconds(10);

    /**
     * The first pause of a saga that cannot continue, so that it does not hold up others. The store makes later pauses
     * longer.
     */
    private static final Duration PUT_OFF = Duration.ofSeconds(10);

    private final Map<String, SagaVersions> sagas;
    private final List<Definition> definitions;
    private final SagaStore store;
    private final SagaClock clock;
    private final SagaContexts contexts;
    private final OutboxLooks looks;
    private final @Nullable WaitUpkeep upkeep;
    private final UnitOfWork unitOfWork;
    private final HandlerWatch watch;
    private final IntSupplier instances;
    private final Environment environment;
    private final FailurePauses setbacks = new FailurePauses(LONGEST_SLEEP, LONGEST_AFTER_FAILURE);
    private final BackgroundTask task;
    private final IdlePoll poll;
    private volatile String underWay = LOOK;

    SagaTimers(
            Map<String, SagaVersions> sagas,
            SagaClock clock,
            SagaContexts contexts,
            @Nullable WaitUpkeep upkeep,
            SagaEngine.Parts parts) {
        this.upkeep = upkeep;
        this.sagas = sagas;
        this.definitions = sagas.values().stream()
                .flatMap(versions -> versions.all().stream())
                .map(process ->
                        new Definition(process.saga().name(), process.saga().version()))
                .toList();
        this.store = parts.store();
        this.clock = clock;
        this.contexts = contexts;
        this.looks = new OutboxLooks(sagas, clock, parts);
        this.unitOfWork = parts.unitOfWork();
        this.watch = parts.watch();
        this.instances = parts.instances();
        this.environment = parts.environment();
        this.task = BackgroundTask.onOwnThread("tidings-sagas", parts.environment(), setbacks, this::pass);
        this.poll = new IdlePoll(task::wake, parts.environment());
    }

    Set<Definition> definitions() {
        return Set.copyOf(definitions);
    }

    void found(DueWork.Found work) {
        poll.found(work.sagas());
    }

    void start() {
        if (upkeep != null) upkeep.goOn(); // older instances must know the steps before a saga begins with them
        task.start();
    }

    /** Prevents further sagas from continuing by their timers. Returns at once. */
    void stop() {
        task.stop();
    }

    /** Waits for the saga that continues just now, after {@link #stop}. */
    void awaitEnd(Duration atMost) {
        try {
            if (!task.awaitEnd(atMost))
                log.warn("shutdown does not wait for {}; if it does not commit, it is repeated later", underWay);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the caller waits no longer
        }
    }

    private Duration pass() throws SQLException {
        var sleep = poll.skip() ? LONGEST_SLEEP : wakeThoseDue();
        return upkeep != null && !task.isStopping() && upkeep.goOn() ? SHORTEST_SLEEP : sleep;
    }

    private Duration wakeThoseDue() throws SQLException {
        underWay = LOOK;
        var due = store.due(definitions, BATCH);
        clock.isNow(due.now());
        if (!due.ids().isEmpty()) return wakeAll(due.ids());
        var next = due.untilNext();
        if (next == null || next.compareTo(LONGEST_SLEEP) > 0) return LONGEST_SLEEP;
        return next.compareTo(SHORTEST_SLEEP) > 0 ? next : SHORTEST_SLEEP;
    }

    private Duration wakeAll(List<UUID> due) throws SQLException {
        if (task.isStopping()) return Duration.ZERO;
        var looked = lookAtOutbox(due);
        boolean any = false;
        for (var id : due) {
            if (task.isStopping()) return Duration.ZERO;
            if (!looked.sagas().contains(id)) any |= wakeOrPutOff(id);
        }
        if (!any && 2 * looked.changed() < looked.sagas().size()) return afterLosing();
        if (looked.changed() > 0) return due.size() < BATCH ? BETWEEN_LOOKS : SHORTEST_SLEEP;
        return any ? SHORTEST_SLEEP : NOT_FOR_US;
    }

    /** Another instance was quicker, and goes on. The more instances there are, the longer this one stays out. */
    private Duration afterLosing() {
        return Collections.min(List.of(NOT_FOR_US.multipliedBy(instances.getAsInt()), LONGEST_SLEEP));
    }

    /** After a failure, each saga looks in a transaction of its own. So only the culprit is put off. */
    private Looked lookAtOutbox(List<UUID> due) {
        try {
            return looks.at(due);
        } catch (Exception e) {
            log.warn("cannot look at {} due sagas together; trying one by one: {}", due.size(), LogText.of(e));
            return Looked.NONE;
        }
    }

    /** Continues a saga, or postpones it after a failure. Returns false if another instance has it. */
    @SuppressWarnings("CatchingUnchecked") // an Error in the code of one saga must not hold up others
    private boolean wakeOrPutOff(UUID id) throws SQLException {
        underWay = "saga " + id;
        // A failed commit may quote personal data too.
        Callable<Boolean> work = () -> new UsedKeys().during(() -> wakeIfFree(id));
        try (var saga = new FreshThread<>(body -> environment.start("tidings-saga-step", body), work, () -> {})) {
            return saga.result();
        } catch (Throwable e) {
            FaultLog.tell(() -> log.error(
                    "saga {} cannot continue; it is retried after a pause: {}",
                    id,
                    LogText.of(e),
                    setbacks.unknownStack(e)));
            store.putOff(id, PUT_OFF, LogText.of(e));
            return true;
        }
    }

    /** Reads the context first, because interceptors need it before the saga's transaction begins. */
    private boolean wakeIfFree(UUID id) throws Exception {
        var interception = unitOfWork.interception();
        if (!interception.surroundsHandlers()) return wakeIfFree(id, Interception.NOTHING);
        var due = unitOfWork.bookkeeping().<@Nullable Message<?>>callAll(batch -> {
            var locked = store.lockIfFree(batch.connection(), id);
            return locked == null ? null : contexts.due(locked.saga(), clock.now(), batch.connection());
        });
        return due != null && interception.aroundTransaction(due, preparation -> wakeIfFree(id, preparation));
    }

    private boolean wakeIfFree(UUID id, Preparation preparation) throws Exception {
        return unitOfWork.callAll(batch -> {
            var locked = store.lockIfFree(batch.connection(), id);
            if (locked == null) return false;
            var process = requireNonNull(sagas.get(locked.saga().name()))
                    .require(locked.saga().version());
            var watched = watch.begin(SagaQueues.starts(locked.saga().name()), "saga " + id, null);
            try (watched) {
                return batch.part(Correlation.of(locked.saga().correlationId()), tx -> {
                    preparation.in(tx);
                    var asked = locked.asked();
                    if (asked == null) wake(process, locked.saga(), tx);
                    else applyRequest(process, locked.saga(), asked, tx);
                    return true;
                });
            }
        });
    }

    private static void wake(SagaProcess<?> process, KeptSaga saga, Transaction tx) throws Exception {
        var after = process.wake(saga, tx);
        if (after != null) SagaLog.woken(saga, after);
    }

    private static void applyRequest(SagaProcess<?> process, KeptSaga saga, Asked asked, Transaction tx)
            throws Exception {
        var cause = switch (asked.request()) {
            case CANCEL -> new SagaEvent.Cancelled(asked.why());
            case RESUME -> new SagaEvent.Resumed();
            case SKIP -> new SagaEvent.Skipped();
            case RETRY -> new SagaEvent.SentAgain();
        };
        var what = asked.request().name().toLowerCase(Locale.ROOT) + ": " + asked.why();
        var after = process.applyRequest(saga, cause, what, tx);
        if (after == null)
            log.info("request too late, {} {} is {}: {}", process.saga(), saga.id(), saga.status(), LogText.of(what));
        else SagaLog.moved(saga, after, LogText.of(what));
    }
}
