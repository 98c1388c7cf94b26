package dev.tidings.internal.subscription;

import dev.tidings.spi.MessageType;

/** What all versions of a service have declared about the exchanges of its queues. Thread-safe. */
public interface ExchangePast {

    /** For a service that knows only its own version. */
    ExchangePast NONE = new ExchangePast() {};

    /** Returns whether the queue has had the type from this exchange before its others. */
    default boolean isFirst(String queue, MessageType type, String exchange) {
        return exchange.equals(type.exchange());
    }

    /** Returns whether another version may have a separate handler for an undeclared exchange. It can block. */
    default boolean isOfOtherVersion(String queue, String type, String exchange) {
        return false;
    }
}
