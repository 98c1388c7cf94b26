package dev.tidings.internal.consumer.intake;

import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.store.EventLink;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.function.Supplier;

/** The decision of the {@link Deduplication} whether a handler runs. */
public sealed interface Admission {

    Admission HANDLE = new Handle();
    Admission DUPLICATE = new Duplicate();
    Admission SKIP = new Skip();
    Admission OVERTAKEN = new Overtaken();

    /** The handler runs. */
    record Handle() implements Admission {}

    /** No handler runs: the message took effect before. */
    record Duplicate() implements Admission {}

    /** No handler runs: the message waits in the store. */
    record Skip() implements Admission {}

    /**
     * An earlier attempt may have ended with its process. The store has the message now and counts its attempts; the
     * handler runs for the stored message.
     *
     * @param adoption makes this instance the holder of the claim, and returns the stored message
     */
    record Stored(Supplier<InboundMessage> adoption) implements Admission {}

    /** No handler runs: a version with a split handler has done only some of its parts, which this one would repeat. */
    record PartlyHandled(Set<String> queues) implements Admission {

        public Failure asFailure(int attempts) {
            var detail = "a version that has split this handler did only the part of " + String.join(", ", queues)
                    + ". Deploy that version again, and replay the message there. Or do the rest by hand, and discard it";
            return new Failure(attempts, "partly-handled", detail, null, null, null);
        }
    }

    /**
     * No handler runs: the event's wait for its predecessor has ended.
     *
     * @param isStored whether that one has come after all, too late for the store to hold this event back
     */
    record PredecessorMissing(EventLink.Entry predecessor, boolean isStored) implements Admission {

        private static final int ATTEMPTS = 4;
        private static final Duration BETWEEN = Duration.ofSeconds(5);

        public Failure asFailure(int attempts) {
            var detail = "its predecessor " + LogText.of(predecessor.id()) + ", published at " + predecessor.time()
                    + " with the routing key " + LogText.of(predecessor.routingKey())
                    + (isStored ? ", is not done yet" : ", has not arrived")
                    + ". To go on without it, replay this event";
            return new Failure(
                    attempts,
                    "predecessor-missing",
                    detail,
                    null,
                    null,
                    isStored && attempts < ATTEMPTS ? BETWEEN : null);
        }
    }

    /** No handler runs: the event is from before the start of its binding, and a newer one has gone on without it. */
    record Overtaken() implements Admission {

        public Failure asFailure(int attempts) {
            var detail = "it was published before its handler first started, and a newer event of its subject has gone"
                    + " first. Replay it to handle it anyway, or discard it";
            return new Failure(attempts, "overtaken", detail, null, null, null);
        }
    }

    /** No handler runs: the event may be older than another of its subject, which goes first. */
    record OrderUnknown(String otherId) implements Admission {

        public Failure asFailure(int attempts) {
            var detail = "it may be older than " + LogText.of(otherId)
                    + ", because several instances got them without links. Replay it to handle it after that event,"
                    + " or discard it";
            return new Failure(attempts, "order-unknown", detail, null, null, null);
        }
    }

    /**
     * No handler runs: the publisher's handler has run twice with different results, and the queue has the other one.
     *
     * @param otherId that of the message which has taken effect
     * @param mayAgree whether a copy of that message may still come, and show that both runs agree
     */
    record OtherRun(String otherId, boolean mayAgree) implements Admission {

        private static final int ATTEMPTS = 4;
        private static final Duration BETWEEN = Duration.ofSeconds(5);

        public Failure asFailure(int attempts) {
            var detail = "its publisher has handled the same cause twice, as after a restore. "
                    + (mayAgree
                            ? "This queue has handled " + LogText.of(otherId) + " from the other run. Replay this"
                                    + " message to handle it too, or discard it"
                            : "This queue has handled " + LogText.of(otherId) + " with other data. Correct the data by"
                                    + " hand if this message is right, and discard it");
            return new Failure(
                    attempts, RunMark.DIFFERS, detail, null, null, mayAgree && attempts < ATTEMPTS ? BETWEEN : null);
        }
    }

    /** No handler runs: the inbox no longer knows whether a message of this time took effect. */
    record TooOld(Instant time) implements Admission {

        public Failure asFailure(int attempts) {
            var detail = "its time " + time + " is older than the inbox remembers";
            return new Failure(attempts, "too-old-to-deduplicate", detail, null, null, null);
        }
    }
}
