package dev.tidings.spring.test;

import dev.tidings.Message;
import dev.tidings.spi.MessageFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The messages that the application's format has written. A test gets these objects, so it needs neither the list of
 * types nor the keys of personal data. The format itself checks that they read back equal. Thread-safe.
 */
final class Encodings {

    private final Map<String, Encoding> byId = new ConcurrentHashMap<>();
    private final AtomicLong count = new AtomicLong();

    /** @param number rises with each call of the application */
    record Encoding(long number, Message<?> message) {}

    /** Returns a format that notes its messages here, as do the formats that it returns. */
    MessageFormat of(MessageFormat format) {
        return Ports.intercepted(MessageFormat.class, format, call -> {
            var result = call.proceed();
            for (var argument : call.getArguments())
                if (argument instanceof Message<?> message)
                    byId.put(message.id(), new Encoding(count.incrementAndGet(), message));
            return result instanceof MessageFormat derived ? of(derived) : result;
        });
    }

    @Nullable
    Encoding withId(@Nullable String id) {
        return id == null ? null : byId.get(id);
    }

    long lastNumber() {
        return count.get();
    }

    void clear() {
        byId.clear();
    }
}
