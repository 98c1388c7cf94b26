package dev.tidings.internal.publish;

import dev.tidings.internal.store.PendingMessage;

/** Takes the messages that bypass the outbox, for the archive. It must not block. Thread-safe. */
@FunctionalInterface
public interface DirectSends {

    /** @param isPromised whether the publisher relies on its delivery */
    void sent(PendingMessage message, boolean isPromised);
}
