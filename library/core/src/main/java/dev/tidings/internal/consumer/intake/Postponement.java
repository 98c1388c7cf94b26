package dev.tidings.internal.consumer.intake;

import static dev.tidings.internal.consumer.intake.IdempotentReceiver.fromStore;
import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.store.DeduplicationResult;
import dev.tidings.spi.store.Failure;
import dev.tidings.spi.store.Inbox;
import dev.tidings.spi.store.UnhandledMessages;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves deliveries that no handler can take now to the store. They are due at once there, and come back like retries.
 * A return to the broker would count towards its delivery limit. Thread-safe.
 */
public final class Postponement {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final String REASON = "postponed";
    private static final String DETAIL =
            "its subscription was paused or stopping, or its circuit breaker was open; this is not an attempt";

    private final boolean blocking;
    private final IdempotentReceiver.@Nullable Memory memory;
    private final UnhandledMessages messages;

    /**
     * @param blocking whether a stored message holds up later ones of its subject
     * @param memory null if messages are handled at least once
     */
    public Postponement(boolean blocking, IdempotentReceiver.@Nullable Memory memory, UnhandledMessages messages) {
        this.blocking = blocking;
        this.memory = memory;
        this.messages = messages;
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
        var content = inbound.content();
        var message = content.message();
        if (message == null) throw thrown(requireNonNull(content.failure()));
        return switch (lookUp(inbound, message)) {
            case SEEN -> null;
            case WAITING ->
                fromStore(() -> messages.freeIdFor(inbound.unhandled(blocking))) ? move(inbound, attempts) : null;
            case FORGOTTEN -> {
                var refusal = IdempotentReceiver.tooOld(message); // nothing checks the age of a stored message
                yield new Failure(attempts + 1, refusal.reason(), LogText.of(refusal.detail()), null, null, null);
            }
            case BLOCKED -> {
                if (!fromStore(() -> messages.waitBehind(inbound.unhandled(blocking)))) store(inbound, attempts);
                yield null;
            }
            case UNSEEN -> {
                store(inbound, attempts);
                yield null;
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

    /** Returns the note for a tick that waits in the store for its turn. */
    public static Failure outOfTurn(int attempts, int deaths, Duration delay) {
        var detail = "another tick was running; this is not an attempt";
        return new Failure(attempts, deaths, REASON, detail, null, null, delay, false);
    }

    private DeduplicationResult lookUp(InboundMessage inbound, Message<?> message) throws InterruptedException {
        var known = memory;
        if (known == null) return DeduplicationResult.UNSEEN;
        var key = known.keyOf(inbound.incoming().queue(), message);
        return fromStore(() -> known.looks().look(new Inbox.Sought(key, blocking ? message.subject() : null)));
    }

    private void store(InboundMessage inbound, int attempts) throws InterruptedException {
        fromStore(() -> {
            messages.store(
                    inbound.unhandled(blocking), new Failure(attempts, REASON, DETAIL, null, null, Duration.ZERO));
            return inbound;
        });
    }

    private static Exception thrown(Throwable failure) {
        if (failure instanceof Error error) throw error;
        return (Exception) failure;
    }
}
