package dev.tidings.internal.consumer.intake;

import dev.tidings.spi.store.Claimed;

/** The decision of the {@link IdempotentReceiver} whether a handler runs. */
public sealed interface Admission {

    /** The handler runs. */
    record Handle() implements Admission {}

    /** No handler runs: the message took effect before. */
    record Duplicate() implements Admission {}

    /** No handler runs: the message waits in the store. */
    record Skip() implements Admission {}

    /**
     * An earlier attempt may have ended with its process. The store has the message now and counts its attempts; the
     * handler runs for the stored message.
     */
    record Stored(Claimed claim) implements Admission {}

    /**
     * No handler runs: the inbox no longer knows whether the message took effect.
     *
     * @param reason a code for the dead letter
     */
    record Refuse(String reason, String detail) implements Admission {}
}
