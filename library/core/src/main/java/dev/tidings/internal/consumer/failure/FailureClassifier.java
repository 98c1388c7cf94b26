package dev.tidings.internal.consumer.failure;

import dev.tidings.RetryAfter;
import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.UnavailableException;
import dev.tidings.internal.codec.NotEncodedException;
import dev.tidings.internal.codec.UndecodableException;
import dev.tidings.internal.consumer.concurrency.Stopping;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.consumer.pipeline.Attempt;
import dev.tidings.internal.consumer.pipeline.AttemptOutcome;
import dev.tidings.internal.consumer.pipeline.HandlerTimeoutException;
import dev.tidings.internal.consumer.pipeline.NotBegunException;
import dev.tidings.internal.handler.NotForwardedException;
import dev.tidings.internal.handler.OtherVersionException;
import dev.tidings.internal.retention.ForgottenException;
import dev.tidings.internal.subscription.RetryPolicy;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.text.NewCauses;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Environment;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.UnknownTypeException;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides what follows a failed attempt. Thread-safe. */
public final class FailureClassifier {

    /** The first wait after an outage of broker or database. Later waits are longer. */
    public static final Duration OUTAGE_WAIT = Duration.ofMillis(200);

    /** After a deadlock or a serialization failure, the same attempt may succeed at once. */
    private static final Duration CONFLICT_WAIT = Duration.ofMillis(10);

    /** How long a message waits for another version of the application. An upgrade takes less. */
    private static final Duration PATIENCE = Duration.ofHours(1);

    private static final Duration SHORTEST_LATER = Duration.ofSeconds(1);
    private static final Duration LONGEST_LATER = Duration.ofMinutes(1);

    static final String HANDLER_FAILED = "handler-failed";
    private static final String PROCESS_DIED = "its-process-died";
    private static final String TOO_OLD = "too-old-to-deduplicate";
    private static final String SINK_REFUSED = "sink-refused";
    private static final String INTERNAL_ERROR = "fault";

    /** The first time, another message may have killed the process. The second time, this one ran alone. */
    private static final int DEATHS_ALONE = 2;

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private final NewCauses causes = new NewCauses();
    private final RetryPolicy policy;
    private final boolean comesBack;
    private final RepeatedFailures repeated;
    private final SuspectedOutages outages;
    private final Stopping stopping;
    private final Environment environment;

    /** @param comesBack whether the store keeps failed messages. Otherwise all attempts follow at once */
    public FailureClassifier(
            RetryPolicy policy,
            boolean comesBack,
            RepeatedFailures repeated,
            Stopping stopping,
            Environment environment) {
        this.policy = policy;
        this.comesBack = comesBack;
        this.repeated = repeated;
        this.outages = new SuspectedOutages(environment);
        this.stopping = stopping;
        this.environment = environment;
    }

    /**
     * Returns the failure of a poison message: its process died too often, and at least once while it ran alone.
     * Returns null for any other message.
     */
    public @Nullable Failure poison(InboundMessage message) {
        var claim = message.claim();
        if (claim == null) return null;
        int counted = policy.mostDeaths() - 1; // the store did not count the first, which the broker delivered
        if (claim.deaths() < Math.max(DEATHS_ALONE, counted)) return null;
        return FailureReport.deadLetter(
                claim.attempts(),
                PROCESS_DIED,
                claim.deaths()
                        + " attempts did not finish: the process died, was stopped, or lost the database for longer"
                        + " than a claim lasts",
                null);
    }

    /** Call it before each attempt. */
    public void prepare(Attempt attempt) {
        outages.prepare(attempt);
    }

    public AttemptOutcome outcomeOf(Attempt attempt, Throwable thrown) {
        var failure = thrown instanceof NotBegunException notBegun ? notBegun.failure() : thrown;
        return switch (failure) {
            case InvalidMessageException e ->
                dead(FailureReport.deadLetter(attempt.number(), e.reason().code(), LogText.of(e), e));
            case ForgottenException e -> dead(FailureReport.deadLetter(attempt.number(), TOO_OLD, LogText.of(e), e));
            case UnknownTypeException e -> later(attempt, unknownType(attempt, e));
            case OtherVersionException e -> later(attempt, e);
            case UndecodableException e -> awaitCodec(attempt, UndecodableException.REASON, e);
            case NotForwardedException e -> notForwarded(attempt, e.failure(), e.delay());
            default -> {
                if (stopping.timeIsUp()) yield new AttemptOutcome.Wait(OUTAGE_WAIT, failure);
                if (comesBack && NotEncodedException.hasCaused(failure))
                    yield awaitCodec(attempt, NotEncodedException.REASON, failure);
                var symptom = Symptom.of(failure, comesBack);
                if (symptom == null) yield retry(attempt, failure);
                if (!(thrown instanceof NotBegunException)) yield countIfRepeated(attempt, symptom, failure);
                repeated.forget(attempt);
                yield postponed(symptom, failure);
            }
        };
    }

    /** The forwarder has judged the failure, and it uses no attempt. */
    private AttemptOutcome notForwarded(Attempt attempt, Throwable failure, @Nullable Duration delay) {
        if (stopping.timeIsUp()) return new AttemptOutcome.Wait(OUTAGE_WAIT, failure);
        logIfNew(attempt, failure);
        return new AttemptOutcome.Failed(
                delay == null
                        ? FailureReport.deadLetter(
                                attempt.number(), SINK_REFUSED, FailureReport.detailOf(failure), failure)
                        : FailureReport.retry(attempt.number() - 1, failure, delay));
    }

    private static AttemptOutcome postponed(Symptom symptom, Throwable failure) {
        return new AttemptOutcome.Wait(symptom == Symptom.CONFLICT ? CONFLICT_WAIT : OUTAGE_WAIT, failure);
    }

    private AttemptOutcome countIfRepeated(Attempt attempt, Symptom symptom, Throwable failure) {
        int counted = repeated.note(attempt, symptom);
        if (counted == 0) return postponed(symptom, failure);
        if (symptom != Symptom.CONFLICT) attempt.permit().failed(failure);
        if (comesBack || symptom == Symptom.SILENCE) {
            repeated.forget(attempt);
            return retry(attempt, failure);
        }
        // Without a store, this is a handler's only way to a delayed retry. So the message waits here for all attempts.
        int attempts = attempt.number() + counted - 1;
        if (!attempt.permit().counts()
                || policy.after(failure, attempts, environment.random()).isPresent())
            return postponed(symptom, failure);
        repeated.forget(attempt);
        logIfNew(attempt, failure);
        return dead(FailureReport.deadLetter(attempts, HANDLER_FAILED, FailureReport.detailOf(failure), failure));
    }

    private static AttemptOutcome dead(Failure failure) {
        return new AttemptOutcome.Failed(failure);
    }

    private static OtherVersionException unknownType(Attempt attempt, UnknownTypeException failure) {
        return new OtherVersionException(
                OtherVersionException.UNKNOWN_TYPE,
                failure.getMessage()
                        + ". Another version of this application may do so. If none does, check the bindings of queue "
                        + attempt.message().incoming().queue() + " with tidings queues list",
                failure);
    }

    /** The outage of a registry uses no attempts. It cannot be told from a bad body, so the wait has an end. */
    private AttemptOutcome awaitCodec(Attempt attempt, String reason, Throwable failure) {
        return later(attempt, new OtherVersionException(reason, LogText.of(failure), failure));
    }

    /** Each wait is as long as all earlier waits together, from 1 s to 1 min. */
    private AttemptOutcome later(Attempt attempt, OtherVersionException failure) {
        var waited = attempt.awaitingVersion();
        if (!comesBack || waited.compareTo(PATIENCE) >= 0)
            return dead(FailureReport.deadLetter(attempt.number(), failure.reason(), LogText.of(failure), failure));
        long grown = Math.clamp(waited.toNanos(), SHORTEST_LATER.toNanos(), LONGEST_LATER.toNanos());
        double share = 0.5 + environment.random().nextDouble() / 2; // spreads the retries of many instances
        return new AttemptOutcome.Failed(
                FailureReport.later(attempt, failure, Duration.ofNanos((long) (grown * share))));
    }

    private void logIfNew(Attempt attempt, Throwable failure) {
        var frames = failure instanceof RetryAfter ? null : causes.framesOf(failure);
        if (frames != null)
            log.warn(
                    "new cause of failure, queue={}: {}",
                    attempt.message().incoming().queue(),
                    frames);
    }

    private AttemptOutcome retry(Attempt attempt, Throwable failure) {
        logIfNew(attempt, failure);
        if (failure instanceof HandlerTimeoutException) attempt.permit().failed(failure);
        boolean counts = attempt.permit().counts();
        var repetition =
                outages.repetitionOf(attempt, counts && comesBack && policy.hasRunOut(failure, attempt.number()));
        if (repetition != null) {
            var delay = Collections.max(List.of(repetition, policy.usual().initial()));
            return new AttemptOutcome.Failed(FailureReport.retry(attempt.number() - 1, failure, delay));
        }
        var after =
                counts ? policy.after(failure, attempt.number(), environment.random()) : policy.afterUncounted(failure);
        if (after.isEmpty() || (!comesBack && !after.get().isZero()))
            return dead(FailureReport.deadLetter(
                    attempt.number(), HANDLER_FAILED, FailureReport.detailOf(failure), failure));
        if (after.get().isZero() && !stopping.begun()) return new AttemptOutcome.RetryNow(failure);
        if (!comesBack) return new AttemptOutcome.Wait(Duration.ZERO, failure); // the broker takes it back
        return new AttemptOutcome.Failed(
                FailureReport.retry(counts ? attempt.number() : attempt.number() - 1, failure, after.get()));
    }

    /** Returns the failure after repeated internal errors. */
    public static Failure internalError(int attempts, Throwable error) {
        return FailureReport.deadLetter(attempts, INTERNAL_ERROR, LogText.of(error), error);
    }

    /** Returns whether the failure may come from the broker or the database of Tidings, and not from the handler. */
    public static boolean isOwnOutage(Throwable failure) {
        return isOwnPartAway(failure)
                || DatabaseOutage.isConflict(failure)
                || (failure instanceof Exception e && DatabaseOutage.asUnavailable(e) instanceof UnavailableException);
    }

    /** Looks at the causes too, because a handler may have wrapped the exception. */
    private static boolean isOwnPartAway(Throwable failure) {
        int depth = 0;
        for (var cause = failure; cause != null && depth < 20; cause = cause.getCause(), depth++)
            if (cause instanceof UnavailableException || cause instanceof StoreException) return true;
        return false;
    }
}
