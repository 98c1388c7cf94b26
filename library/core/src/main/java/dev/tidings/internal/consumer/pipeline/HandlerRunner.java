package dev.tidings.internal.consumer.pipeline;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.MessageInterceptor.Preparation;
import dev.tidings.UnavailableException;
import dev.tidings.internal.consumer.intake.Admission;
import dev.tidings.internal.consumer.intake.Content;
import dev.tidings.internal.consumer.intake.Deduplication.Handled;
import dev.tidings.internal.consumer.intake.Deduplication.HandledMeanwhileException;
import dev.tidings.internal.consumer.intake.Postponement;
import dev.tidings.internal.consumer.intake.StoredCopies;
import dev.tidings.internal.context.CauseMarks;
import dev.tidings.internal.context.Interception;
import dev.tidings.internal.handler.Handling;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.recurring.TickTurns;
import dev.tidings.internal.recurring.TickTurns.Turn;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.internal.transaction.OwnedTransaction;
import dev.tidings.internal.transaction.UnitOfWork;
import dev.tidings.spi.UnknownTypeException;
import dev.tidings.spi.monitoring.EndedAttempt.Result;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.monitoring.MessageTracing.HandledMessages;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs the handler of a message in a transaction, unless the message took effect before. Thread-safe. */
public record HandlerRunner(Pipeline parts, QueueKind.Rules rules, StoredCopies copies, TickTurns ticks) {

    private static final AttemptOutcome DUPLICATE = new AttemptOutcome.Done(Result.DUPLICATE);
    private static final AttemptOutcome SKIPPED = new AttemptOutcome.Done(Result.SKIPPED);

    /** @throws Exception if the message cannot be read, its handler fails, or broker or database do not answer */
    public AttemptOutcome run(Attempt attempt) throws Exception {
        var content = attempt.message().contentForAttempt();
        var message = content.requireEnvelope();
        return LogContext.around(
                message, () -> parts.deduplication().inTurn(message, () -> run(attempt, message, content)));
    }

    private AttemptOutcome run(Attempt attempt, Message<?> message, Content content) throws Exception {
        return switch (admit(attempt, message)) {
            case Admission.Handle() -> runHandler(attempt, attempt.message().withData(content));
            case Admission.Duplicate() -> answerAgain(attempt, message, content);
            case Admission.Skip() -> SKIPPED;
            case Admission.Stored(var adoption) -> new AttemptOutcome.Stored(adoption);
            case Admission.PartlyHandled partly -> new AttemptOutcome.Failed(partly.asFailure(attempt.number()));
            case Admission.PredecessorMissing missing -> new AttemptOutcome.Failed(missing.asFailure(attempt.number()));
            case Admission.OrderUnknown unknown -> new AttemptOutcome.Failed(unknown.asFailure(attempt.number()));
            case Admission.Overtaken late -> new AttemptOutcome.Failed(late.asFailure(attempt.number()));
            case Admission.OtherRun other -> new AttemptOutcome.Failed(other.asFailure(attempt.number()));
            case Admission.TooOld old -> new AttemptOutcome.Failed(old.asFailure(attempt.number()));
        };
    }

    private AttemptOutcome runHandler(Attempt attempt, Content content) throws Exception {
        var message = content.requireEnvelope();
        var bound = handlerOf(attempt, message, content);
        try (var turn = turnOf(attempt, message)) {
            if (turn == null) return outOfTurn(attempt, message);
            return parts.calls()
                    .run(
                            message,
                            bound.settings(),
                            call -> turn.during(
                                    () -> trace(attempt, message, () -> handle(attempt, content, bound, call, turn))));
        }
    }

    /** Returns null if the message is a tick that must wait for another. */
    private @Nullable Turn turnOf(Attempt attempt, Message<?> message) throws Exception {
        if (!rules.keepsTicksApart() || !TickTurns.mustRunAlone(message)) return Turn.FREE;
        try {
            return ticks.take(
                    parts.deduplication().firstNameOf(parts.queue(), message),
                    message,
                    attempt.message().claim() == null);
        } catch (Exception e) {
            throw NotBegunException.of(e);
        }
    }

    private AttemptOutcome outOfTurn(Attempt attempt, Message<?> tick) {
        return new AttemptOutcome.OutOfTurn(
                Postponement.outOfTurn(attempt.number() - 1, attempt.deaths(), ticks.delayOf(parts.queue(), tick)));
    }

    /** A restored sender of a command has lost the first answer, and would undo finished work without it. */
    private AttemptOutcome answerAgain(Attempt attempt, Message<?> message, Content content) throws Exception {
        if (content.failure() != null || !message.extensions().containsKey(ReturnAddress.REPEATS)) return DUPLICATE;
        var bound = parts.handlers().of(message, attempt.message().incoming());
        var repeat = bound.repeat();
        if (repeat == null) return DUPLICATE;
        return parts.calls()
                .run(
                        message,
                        bound.settings(),
                        call -> LogContext.around(message, () -> {
                            call(repeat, bound, attempt, content, call);
                            return DUPLICATE;
                        }));
    }

    private Handling.Bound handlerOf(Attempt attempt, Message<?> message, Content content) throws Exception {
        var unreadable = content.failure();
        if (unreadable == null)
            return parts.handlers().of(message, attempt.message().incoming());
        var keeper = unreadable instanceof UnknownTypeException ? rules.keeperOfUnknown(message.type()) : null;
        if (keeper == null) throw content.thrown();
        return Handling.boundTo(keeper);
    }

    private Admission admit(Attempt attempt, Message<?> message) throws Exception {
        try {
            var why = attempt.message().claim() == null ? rules.whyStandBack() : null;
            if (why != null) throw new UnavailableException(why); // the delivery waits for the pause
            return parts.deduplication().admit(attempt.message(), message);
        } catch (Exception e) {
            throw NotBegunException.of(e);
        }
    }

    /** Runs on the handler's thread, which has no log context yet. */
    private AttemptOutcome trace(Attempt attempt, Message<?> message, Callable<AttemptOutcome> work) throws Exception {
        if (parts.tracing().equals(MessageTracing.NONE)) return LogContext.around(message, work);
        boolean stored = attempt.message().claim() != null;
        var handled = new HandledMessages(parts.queue(), List.of(message), attempt.number(), stored);
        return LogContext.around(
                message, () -> parts.tracing().handle(handled, () -> LogContext.inSpan(parts.tracing(), work)));
    }

    @SuppressWarnings("unchecked") // each handler is registered under the class of its record
    private <T> AttemptOutcome handle(
            Attempt attempt, Content content, Handling.Bound bound, HandlerCall call, Turn turn) throws Exception {
        var message = requireNonNull(content.message());
        var intent = (MessageHandler<T>) bound.intent();
        var incoming = bound.isBookkeeping()
                ? attempt.message().withAttributes()
                : attempt.message().incoming();
        var handler = (MessageHandler<T>) bound.handler().by(attempt.permit(), incoming);
        var isSettled = new AtomicBoolean();
        var swallowed = new AtomicReference<@Nullable Throwable>();
        boolean isFetched = incoming.properties().text(FollowerRecords.FETCHED) != null;
        try {
            if (intent != null) call(intent, bound, attempt, content, call);
            MessageHandler<T> once = (current, tx) -> {
                if (isFetched) OwnedTransaction.idsOf(tx).mayRunAgain();
                parts.deduplication().deriveIds(tx, message);
                handler.on(current, tx);
                var owner = requireNonNull(OwnedTransaction.behind(tx));
                swallowed.set(owner.failures().takeOfHandler());
                turn.guard(owner);
                parts.deduplication().note(tx::connection, List.of(new Handled(attempt.message(), message)));
                isSettled.set(copies.settleIn(tx, attempt.message()));
            };
            call(once, bound, attempt, content, call);
        } catch (HandledMeanwhileException | LastWrites.DuplicateException e) {
            parts.deduplication().skipIfHandled(attempt.message(), message);
            return DUPLICATE;
        }
        parts.deduplication().committed(attempt.message(), message);
        if (!isSettled.get()) copies.settle(attempt.message());
        return new AttemptOutcome.Done(Result.HANDLED, swallowed.get());
    }

    /** Fetches the keys before the transaction, so that a handler without SQL holds no connection while it runs. */
    @SuppressWarnings("unchecked") // the same body gives the same record
    private static <T> void call(
            MessageHandler<T> handler, Handling.Bound bound, Attempt attempt, Content content, HandlerCall call)
            throws Exception {
        Callable<Message<T>> work = () -> {
            var message = (Message<T>) attempt.message().forHandler(content, null);
            UsedKeys.see(message.data(), message.subject());
            if (bound.isBookkeeping())
                return transact(
                        handler,
                        message,
                        Interception.NOTHING,
                        call.unitOfWork().bookkeeping());
            if (!call.interception().surroundsHandlers())
                return transact(handler, message, Interception.NOTHING, call.unitOfWork());
            var seen = inContext(message, bound, attempt, call);
            return call.intercepted(() -> seen, preparation -> transact(handler, seen, preparation, call.unitOfWork()));
        };
        new UsedKeys()
                .during(() -> CauseMarks.around(
                        attempt.message().incoming().queue(), List.of(requireNonNull(content.message())), work));
    }

    private static <T> Message<T> inContext(Message<T> message, Handling.Bound bound, Attempt attempt, HandlerCall call)
            throws Exception {
        var kept = bound.context();
        if (kept != null) return kept.restored(message, call.unitOfWork().bookkeeping());
        var properties = attempt.message().incoming().properties();
        return call.interception().propagation().received(message, properties);
    }

    private static <T> Message<T> transact(
            MessageHandler<T> handler, Message<T> message, Preparation preparation, UnitOfWork unitOfWork)
            throws Exception {
        return unitOfWork.call(message.correlation(), tx -> {
            preparation.in(tx);
            handler.on(message, tx);
            return message;
        });
    }
}
