package dev.tidings.internal.consumer.intake;

import dev.tidings.Subscription;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves deliveries that no handler can take now to the store. They are due at once there, and come back like retries.
 * A return to the broker would count towards its delivery limit. Thread-safe.
 */
public record Postponement(StoredCopies copies, Deduplication deduplication) {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final String REASON = "postponed";
    private static final String DETAIL =
            "its subscription was paused or stopping, or its circuit breaker was open; this is not an attempt";

    /** Returns false without a store, and if the store would lose the order. Call nothing else then. */
    public boolean isPossible() {
        return copies.canPostpone();
    }

    /**
     * Stores a delivery, unless the store has it or it has taken effect. Call it for the messages of a subject in their
     * order. It does not settle the delivery.
     *
     * @param attempts how many attempts have failed here
     * @return null if the message is safe; otherwise the failure with which the caller must park it
     * @throws Exception if the message cannot be read, or if the database fails
     */
    public @Nullable Failure move(InboundMessage inbound, int attempts) throws Exception {
        var message = inbound.content().requireEnvelope();
        var known = deduplication.lookUp(inbound, message);
        if (known == DeduplicationResult.WAITING
                && !copies.postpone(inbound, known, note(attempts, DETAIL, Duration.ZERO)))
            return move(inbound, attempts);
        return switch (known) {
            case SEEN, WAITING -> {
                deduplication.parkUnlessCopy(inbound, message, known);
                yield null;
            }
            case FORGOTTEN -> new Admission.TooOld(message.time()).asFailure(attempts + 1); // nothing checks it later
            case BLOCKED, EARLY, UNSEEN -> {
                var note = note(attempts, DETAIL, Duration.ZERO);
                yield copies.postpone(inbound, known, note) ? null : move(inbound, attempts);
            }
        };
    }

    /**
     * Moves reserved deliveries of a consumer that stops. After the first that it cannot move, it gives back the rest,
     * so that none overtakes another.
     */
    public void moveOrGiveBack(List<InboundMessage> reserved) {
        boolean moves = true;
        for (var inbound : reserved) {
            moves = moves && (!inbound.open() || hasMoved(inbound));
            inbound.reserve(false);
            if (moves && inbound.content().message() != null) inbound.postponed();
            else inbound.giveBack();
        }
    }

    /** The store could not recognize the copy of an unreadable message. Others may pass one that has no subject. */
    @SuppressWarnings("CatchingUnchecked") // each reserved delivery must be settled
    private boolean hasMoved(InboundMessage inbound) {
        try {
            return inbound.content().message() == null ? inbound.subject() == null : move(inbound, 0) == null;
        } catch (Throwable e) {
            log.debug("message not postponed, {}: {}", inbound, LogText.of(e));
            return false;
        }
    }

    static Failure note(int attempts, String detail, Duration delay) {
        return new Failure(attempts, REASON, detail, null, null, delay);
    }

    /** Returns the note for a tick that waits in the store for its turn. */
    public static Failure outOfTurn(int attempts, int deaths, Duration delay) {
        var detail = "another tick was running; this is not an attempt";
        return new Failure(attempts, deaths, REASON, detail, null, null, delay, false);
    }
}
