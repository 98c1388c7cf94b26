package dev.tidings.internal.consumer;

import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.internal.background.FaultLog;
import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.consumer.concurrency.Gates;
import dev.tidings.internal.consumer.failure.FailureClassifier;
import dev.tidings.internal.consumer.failure.RetryingSink;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.consumer.intake.Postponement;
import dev.tidings.internal.consumer.pipeline.Attempt;
import dev.tidings.internal.consumer.pipeline.AttemptOutcome;
import dev.tidings.internal.consumer.pipeline.AttemptReport;
import dev.tidings.internal.consumer.pipeline.HandlerRunner;
import dev.tidings.internal.consumer.pipeline.NotBegunException;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the messages of one queue. It retries each until it takes effect, is stored, or is given back. Thread-safe.
 *
 * @param hasHandler whether messages of a type have a handler here
 */
record MessageProcessor(
        Gates gates,
        Predicate<String> hasHandler,
        HandlerRunner runner,
        AttemptReport report,
        FailureClassifier classifier,
        RetryingSink failures,
        Postponement postponement) {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** After this many internal errors in a row, a message becomes a dead letter. */
    private static final int MOST_INTERNAL_ERRORS = 5;

    void process(InboundMessage message) {
        var run = new Run(message);
        while (run.goesOn()) {}
        if (run.owesAck) message.done();
    }

    /** The place of a message between its attempts. */
    private enum Place {
        /** Only this instance keeps its place in the order, so it waits here while the gates are shut. */
        HERE,
        /** The store keeps it and its place in the order, so it waits there while the gates are shut. */
        STORE,
        /**
         * An attempt has just stored it, and continues. That waits for no pause, rate or stop, because the next instance
         * would handle later messages of the subject first. Then the message is {@link #HERE}.
         */
        PAST_THE_GATES
    }

    /** The attempts at one message. Used by one thread. */
    private final class Run {

        private Place place;
        private InboundMessage message;
        private int attempt;
        private int waits;
        private int errors;

        /** The delivery holds the place of its stored copy in the order, also for the next instance. */
        private boolean owesAck;

        private Run(InboundMessage message) {
            this.place = message.claim() == null ? Place.HERE : Place.STORE;
            this.message = message;
            this.attempt = message.attempt();
        }

        /** Makes one attempt and returns whether another follows here. */
        boolean goesOn() {
            try {
                if (!message.open()) return false;
                if (message.isRecalled()) return goesOnAfterRecall();
                var outcome = nextAttempt();
                return outcome == null ? mayWaitHere() : goesOnAfter(outcome);
            } catch (RuntimeException | Error e) {
                return goesOnAfterError(e);
            }
        }

        private @Nullable AttemptOutcome nextAttempt() {
            if (place == Place.PAST_THE_GATES) {
                place = Place.HERE;
                if (!gates.stopping().timeIsUp()) return runOn(message, attempt);
            }
            return run(message, attempt, place);
        }

        /** Moves the delivery to the store. If the store cannot keep its order, it returns with its consumption. */
        @SuppressWarnings("CatchingUnchecked") // decoding may have ended with an Error
        private boolean goesOnAfterRecall() {
            if (!postponement.isPossible()) return false;
            long began = report.begin();
            var none = new Attempt(message, attempt, BreakerGate.Permit.FREE);
            AttemptOutcome outcome;
            try {
                var refusal = postponement.move(message, attempt - 1);
                if (refusal == null) {
                    message.postponed();
                    return false;
                }
                outcome = new AttemptOutcome.Failed(refusal);
            } catch (Throwable e) {
                outcome =
                        classifier.outcomeOf(none, e instanceof Exception failure ? NotBegunException.of(failure) : e);
            }
            report.ended(none, outcome, began);
            return goesOnAfter(outcome);
        }

        private boolean goesOnAfter(AttemptOutcome outcome) {
            return switch (outcome) {
                case AttemptOutcome.Done(var result, var swallowed) -> {
                    message.done();
                    yield false;
                }
                case AttemptOutcome.Stored(var adoption) -> {
                    owesAck = !postponement.isPossible();
                    if (owesAck) message.adopted();
                    else message.done();
                    message = adoption.get();
                    attempt = message.attempt();
                    place = owesAck ? Place.PAST_THE_GATES : Place.STORE;
                    yield true;
                }
                case AttemptOutcome.Wait(var delay, var cause) -> {
                    message.stalled();
                    yield waited(delay, ++waits);
                }
                case AttemptOutcome.OutOfTurn(var note) -> {
                    if (postponement.isPossible()) failures.store(message, note);
                    else message.stalled();
                    yield !postponement.isPossible() && waited(requireNonNull(note.retryAfter()), 1);
                }
                case AttemptOutcome.RetryNow(var cause) -> {
                    attempt++;
                    yield true;
                }
                case AttemptOutcome.Failed(var failure) -> {
                    failures.store(message, failure);
                    yield false;
                }
            };
        }

        /** An error of Tidings or of a circuit breaker must not leave the message unsettled. */
        private boolean goesOnAfterError(Throwable error) {
            try {
                FaultLog.tell(() -> log.error("internal error; retrying {}", message, error));
                if (!waited(FailureClassifier.OUTAGE_WAIT, ++errors)) return false;
                if (errors < MOST_INTERNAL_ERRORS) return true;
                failures.store(message, FailureClassifier.internalError(attempt + errors - 1, error));
                return false;
            } catch (RuntimeException | Error e) {
                if (message.claim() == null) throw e; // unsettled until the connection ends
                message.abandon();
                FaultLog.tell(() -> log.error("internal error; message comes again when its claim ends", e));
                return false;
            }
        }

        private boolean waited(Duration delay, int times) {
            gates.stopping().during(delay, times);
            return mayWaitHere();
        }

        /** Returns false after giving the message back: the consumer stops, or the message can wait in the store. */
        private boolean mayWaitHere() {
            boolean waitsInStore = place == Place.STORE && gates.areShut();
            if (!waitsInStore && !gates.stopping().begun()) return true;
            owesAck = false; // it returns with its consumption
            message.giveBack();
            return false;
        }
    }

    /** @return null if no attempt began */
    private @Nullable AttemptOutcome run(InboundMessage message, int number, Place place) {
        if (!gates.pause().pass() || !gates.rate().pass(1)) return null;
        var poison = classifier.poison(message);
        if (poison != null) return new AttemptOutcome.Failed(poison);
        try (var permit = enterBreaker(message, place)) {
            return permit == null || !mayBegin(message) ? null : runAndReport(new Attempt(message, number, permit));
        }
    }

    /** Continues an attempt that has passed the gates. Returns null if the breaker has opened since. */
    private @Nullable AttemptOutcome runOn(InboundMessage message, int number) {
        try (var permit = gates.breaker().enter()) {
            return permit == null ? null : runAndReport(new Attempt(message, number, permit));
        }
    }

    private AttemptOutcome runAndReport(Attempt attempt) {
        forgetInterrupt();
        long began = report.begin();
        var outcome = mayKillProcess(attempt.message())
                ? gates.isolation().alone(() -> run(attempt))
                : gates.isolation().amongOthers(() -> run(attempt));
        report.ended(attempt, outcome, began);
        return outcome;
    }

    /** The last handler may have left an interrupt on this thread. The next one must not fail because of it. */
    private void forgetInterrupt() {
        if (!gates.stopping().begun() && Thread.interrupted()) log.debug("ignored an interrupt that a handler left");
    }

    /** Waits for a permit. Returns null if the message can no longer be handled here. */
    private BreakerGate.@Nullable Permit enterBreaker(InboundMessage message, Place place) {
        while (mayBegin(message)) {
            var permit = gates.breaker().enter();
            if (permit != null) return permit;
            if (place == Place.STORE && gates.areShut()) return null;
        }
        return null;
    }

    /** Checks again after each wait: a pause may have begun, and RabbitMQ closes a channel after half an hour. */
    private boolean mayBegin(InboundMessage message) {
        return message.open()
                && !message.isRecalled()
                && !gates.pause().isPaused()
                && !gates.stopping().begun();
    }

    /** A message without a handler cannot kill its process, and needs no isolation. */
    private boolean mayKillProcess(InboundMessage message) {
        var claim = message.claim();
        if (claim == null || !claim.suspectedPoison()) return false;
        var type = claim.message().type();
        return type == null || hasHandler.test(type);
    }

    @SuppressWarnings("CatchingUnchecked") // an Error of one handler must not end the consumer
    private AttemptOutcome run(Attempt attempt) {
        try {
            classifier.prepare(attempt);
            return runner.run(attempt);
        } catch (Throwable e) {
            return classifier.outcomeOf(attempt, e);
        }
    }
}
