package dev.tidings.deadletter;

import dev.tidings.MessageProperties;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A message that waits for a person because its handling failed. {@link Content} has its body. */
public interface DeadLetter {

    /** Returns the number in this store. Messages that arrived later have higher numbers. */
    long id();

    /** Returns the attributes and the origin of the message. */
    KeptMessage message();

    /** Returns the failure that made it a dead letter. */
    LastFailure failure();

    /** Returns how often the message was tried since it arrived, or since its last replay. */
    int attempts();

    /** Returns how often a person has replayed it. */
    int replays();

    /** Returns whether later messages of its subject wait for it. */
    boolean blocks();

    /** Returns when and why a person discarded it, or null if nobody has. */
    @Nullable
    Discard discarded();

    /** The reason and the time of a discard. */
    record Discard(String reason, Instant at) {}

    /** A dead letter with its body and headers. */
    interface Content {

        /** Returns the dead letter. */
        DeadLetter letter();

        /** Returns the original properties. */
        MessageProperties properties();

        /** Returns the original body. Not a copy: do not change it. */
        byte[] body();

        /** Returns the body with which a person has replaced the original, or null. */
        byte @Nullable [] edited();

        /** Returns the stack trace of the last failure, shortened, or null if there is none. */
        @Nullable
        String stack();

        /** Returns the body that the handler gets. */
        default byte[] current() {
            var edited = edited();
            return edited == null ? body() : edited;
        }
    }
}
