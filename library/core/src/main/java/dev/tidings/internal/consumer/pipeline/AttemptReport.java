package dev.tidings.internal.consumer.pipeline;

import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.internal.monitoring.Listeners;
import dev.tidings.internal.monitoring.MessageCounts;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.Environment;
import dev.tidings.spi.monitoring.EndedAttempt;
import dev.tidings.spi.monitoring.EndedAttempt.Result;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and counts the outcome of each attempt, and tells the listeners. Dead letters are logged where they are
 * stored. Thread-safe.
 */
public record AttemptReport(String queue, Listeners listeners, MessageCounts.OfQueue counts, Environment environment) {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private record Ended(
            String queue,
            @Nullable Message<?> message,
            int number,
            Result result,
            @Nullable String error,
            Duration took)
            implements EndedAttempt {}

    /** Returns the start time for {@link #ended}, or 0 without listeners. */
    public long begin() {
        return listeners.isActive() ? environment.nanoTime() : 0;
    }

    public void ended(Attempt attempt, AttemptOutcome outcome, long began) {
        write(attempt, outcome);
        count(outcome);
        if (outcome instanceof AttemptOutcome.Done done)
            noteSwallowed(attempt.message().decoded(), done.swallowed());
        if (!listeners.isActive()) return;
        switch (outcome) {
            case AttemptOutcome.Done(var result, var swallowed) -> tell(attempt, result, nameOf(swallowed), began);
            case AttemptOutcome.Stored stored -> {} // the attempt follows from the store
            case AttemptOutcome.Wait(var delay, var cause) -> tell(attempt, Result.POSTPONED, nameOf(cause), began);
            case AttemptOutcome.OutOfTurn waiting -> {} // no attempt has begun
            case AttemptOutcome.RetryNow(var cause) -> tell(attempt, Result.FAILED, nameOf(cause), began);
            case AttemptOutcome.Failed(var failure) -> tell(attempt, Result.FAILED, errorOf(failure), began);
        }
    }

    /** Reports messages that were handled in one transaction, each with its swallowed failure or null. */
    public void handledTogether(List<? extends Message<?>> messages, List<@Nullable Throwable> swallowed, long began) {
        for (int i = 0; i < messages.size(); i++) noteSwallowed(messages.get(i), swallowed.get(i));
        log.debug("handled batch, queue={} messages={}", queue, messages.size());
        counts.handled(messages.size());
        if (!listeners.isActive() || messages.isEmpty()) return;
        var each = Duration.ofNanos((environment.nanoTime() - began) / messages.size());
        for (int i = 0; i < messages.size(); i++)
            listeners.attempted(new Ended(queue, messages.get(i), 1, Result.HANDLED, nameOf(swallowed.get(i)), each));
    }

    private void noteSwallowed(@Nullable Message<?> message, @Nullable Throwable failure) {
        if (failure == null) return;
        counts.failed();
        log.warn(
                "handled despite a failure, queue={} {}; no retry: {}: {}",
                queue,
                message,
                nameOf(failure),
                LogText.of(failure));
    }

    private void count(AttemptOutcome outcome) {
        if (outcome instanceof AttemptOutcome.Done done && done.result() == Result.HANDLED) counts.handled(1);
        else if (outcome instanceof AttemptOutcome.Failed || outcome instanceof AttemptOutcome.RetryNow)
            counts.failed();
    }

    private void tell(Attempt attempt, Result result, @Nullable String error, long began) {
        var took = Duration.ofNanos(environment.nanoTime() - began);
        var message = attempt.message().content().message();
        listeners.attempted(new Ended(queue, message, attempt.number(), result, error, took));
    }

    private static @Nullable String nameOf(@Nullable Throwable cause) {
        return cause == null ? null : cause.getClass().getName();
    }

    private static String errorOf(Failure failure) {
        var exception = failure.exception();
        return exception == null ? failure.reason() : exception;
    }

    private static void write(Attempt attempt, AttemptOutcome outcome) {
        switch (outcome) {
            case AttemptOutcome.Done done -> {
                switch (done.result()) {
                    case DUPLICATE -> log.debug("skipped duplicate {}", attempt);
                    case SKIPPED -> log.debug("skipped {}; it waits in the store", attempt);
                    default -> log.debug("handled {}", attempt);
                }
            }
            case AttemptOutcome.Stored stored -> {}
            case AttemptOutcome.Wait(var delay, var cause) ->
                log.warn("attempt postponed for {}; retry in {} ms: {}", attempt, delay.toMillis(), LogText.of(cause));
            case AttemptOutcome.OutOfTurn waiting -> log.debug("tick waits for another, {}", attempt);
            case AttemptOutcome.RetryNow(var cause) ->
                log.warn("attempt {} failed for {}; retry now: {}", attempt.number(), attempt, LogText.of(cause));
            case AttemptOutcome.Failed(var failure) -> {
                var delay = failure.retryAfter();
                if (delay != null)
                    log.warn(
                            "attempt {} failed for {}; retry in {} ms: {}: {}",
                            attempt.number(),
                            attempt,
                            delay.toMillis(),
                            failure.reason(),
                            failure.detail());
            }
        }
    }
}
