package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.PublishOptions;
import dev.tidings.Transaction;
import dev.tidings.internal.handler.KeptContext;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.store.KeptProgress;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.saga.Saga;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles the queue for replies to one version, each message in the context of its saga. Thread-safe. */
final class SagaReplies implements MessageHandler<Object>, KeptContext {

    private static final Logger log = LoggerFactory.getLogger(Saga.class);

    private static final Duration WHILE_BEHIND = Duration.ofSeconds(2);

    private final SagaProcess<?> process;
    private final SagaStore store;
    private final SagaContexts contexts;

    SagaReplies(SagaProcess<?> process, SagaStore store, SagaContexts contexts) {
        this.process = process;
        this.store = store;
        this.contexts = contexts;
    }

    @Override
    public <T> Message<T> restored(Message<T> reply, UnitOfWork unitOfWork) throws Exception {
        var address = ReturnAddress.of(reply);
        return address == null ? reply : contexts.restored(reply, id(address), unitOfWork);
    }

    @Override
    public void on(Message<Object> message, Transaction tx) throws Exception {
        var address = ReturnAddress.of(message);
        if (address == null) throw invalid("the reply does not name its saga");
        replied(store.lock(tx.connection(), id(address)), message, tx, Runnable::run);
    }

    void replied(SagaStore.@Nullable Locked locked, Message<?> message, Transaction tx, Executor logging)
            throws Exception {
        var address = requireNonNull(ReturnAddress.of(message));
        if (locked == null || !process.isOf(locked.saga())) {
            logging.execute(() -> log.info("reply ignored, {}; there is no saga {}", message, address.saga()));
            return;
        }
        var saga = locked.saga();
        process.requireSteps(saga); // first, or the reply to a missing step would look invalid
        var timeout = SagaTimeout.in(message);
        try {
            if (timeout != null) timedOut(saga, address, message.withData(timeout), tx, logging);
            else if (message.data() instanceof WaitSignal.Look) look(saga, address.step(), tx, logging);
            else advance(saga, new Cause(reply(address, message), message.type(), message), tx, logging);
        } catch (VersionWaits.BehindException e) {
            tx.schedule(
                    WHILE_BEHIND,
                    timeout != null ? timeout : new WaitSignal.Look(),
                    address.onto(PublishOptions.none()));
        }
    }

    private void look(KeptSaga saga, String step, Transaction tx, Executor logging) throws Exception {
        if (!openWaits(saga).contains(step)) {
            process.waits().carryOut(saga.id(), new Effect.CloseWait(step, 0), tx); // notes the late event
            return;
        }
        var event = keptEvent(saga, List.of(step), tx);
        if (event != null) advance(saga, event, tx, logging);
    }

    /** A kept event comes first, even if the message about it is delayed or lost. */
    private void timedOut(
            KeptSaga saga, ReturnAddress address, Message<SagaTimeout> message, Transaction tx, Executor logging)
            throws Exception {
        var timeout = message.data();
        var ending = openWaits(saga).stream()
                .filter(step -> timeout.wholeSaga() || step.equals(address.step()))
                .toList();
        var event = keptEvent(saga, ending, tx);
        if (event != null) {
            advance(saga, event, tx, logging);
            if (timeout.wholeSaga()) tx.publish(timeout, address.onto(PublishOptions.none()));
        } else if (process.defers(saga, address, timeout, tx)) {
            log.info(
                    "{} deferred, {}; earlier messages to {} {} come first",
                    timeout.wholeSaga() ? "deadline" : "timeout",
                    message,
                    process.saga(),
                    saga.id());
        } else {
            advance(saga, timeout(address, message), tx, logging);
        }
    }

    private static List<String> openWaits(KeptSaga saga) {
        return saga.progress().steps().stream()
                .filter(StepState.Awaiting::isForEventIn)
                .map(KeptProgress.Step::name)
                .toList();
    }

    private @Nullable Cause keptEvent(KeptSaga saga, List<String> steps, Transaction tx)
            throws SQLException, VersionWaits.BehindException {
        for (var step : steps) {
            var found = process.waits()
                    .find(saga.id(), requireNonNull(process.saga().waitStep(step)), tx);
            if (found != null) return new Cause(found.arrived(), found.message().type(), found.message());
        }
        return null;
    }

    /** @param what the event for people */
    private record Cause(SagaEvent event, String what, Message<?> message) {}

    private void advance(KeptSaga saga, Cause cause, Transaction tx, Executor logging) throws Exception {
        var message = cause.message();
        var after = process.advance(saga, cause.event(), cause.what(), message.id(), tx);
        if (after == null)
            logging.execute(() -> log.info(
                    "reply ignored, {}; it is late or a duplicate for {} {}", message, process.saga(), saga.id()));
        else logging.execute(() -> SagaLog.moved(saga, after, message));
    }

    private SagaEvent reply(ReturnAddress address, Message<?> message) {
        var reply = (Record) requireNonNull(message.data());
        if (!process.isAnswer(sent(address), reply))
            throw invalid(message.type() + " does not answer step " + address.step() + " of " + process.saga());
        return new SagaEvent.Replied(sent(address), reply, message.extensions().containsKey(ReturnAddress.WROTE));
    }

    private Cause timeout(ReturnAddress address, Message<SagaTimeout> message) {
        var step = address.step();
        if (message.data().wholeSaga()) return new Cause(new SagaEvent.DeadlinePassed(), "the deadline", message);
        if (process.saga().waitStep(step) != null)
            return new Cause(new SagaEvent.WaitRanOut(step), "the time of " + step + " was up", message);
        var event = new SagaEvent.TimedOut(sent(address), message.data().ranOutAt());
        return new Cause(event, "no answer to command " + address.attempt() + " of " + step, message);
    }

    private static SagaEvent.Sent sent(ReturnAddress address) {
        return new SagaEvent.Sent(address.step(), address.attempt(), address.undoes());
    }

    private static UUID id(ReturnAddress address) {
        try {
            return UUID.fromString(address.saga());
        } catch (IllegalArgumentException e) {
            throw new InvalidMessageException(Reason.INVALID_ENVELOPE, "the id of its saga is not a UUID", e);
        }
    }

    private static InvalidMessageException invalid(String why) {
        return new InvalidMessageException(Reason.INVALID_ENVELOPE, why);
    }
}
