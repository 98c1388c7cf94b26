package dev.tidings.internal.subscription;

import dev.tidings.spi.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * The messages for which a handler was added.
 *
 * @param type a class, which may stand for several types
 * @param exchange null for the default exchange of each type
 */
public record HandlerKey(Class<?> type, @Nullable String exchange) {

    public String exchangeOf(MessageType handled) {
        return exchange == null ? handled.exchange() : exchange;
    }
}
