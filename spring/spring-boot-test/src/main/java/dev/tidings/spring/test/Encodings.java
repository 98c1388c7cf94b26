package dev.tidings.spring.test;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageContracts;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageFormat.Encoded;
import dev.tidings.spi.MessageTypes;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;

/**
 * The messages that the application's format has written. A test gets these objects, so it needs neither the list of
 * types nor the keys of personal data. The format itself checks that they read back equal. Thread-safe.
 */
final class Encodings {

    private final Map<String, Encoding> byId = new ConcurrentHashMap<>();
    private final AtomicLong count = new AtomicLong();

    private volatile MessageTypes eventClasses = MessageTypes.of();

    /**
     * @param number rises with each call of the application
     * @param asSent returns the message without later changes of its data
     */
    record Encoding(long number, Message<?> message, Supplier<Message<?>> asSent) {}

    /** Returns a format that notes its messages here, as do the formats that it returns. */
    MessageFormat of(MessageFormat format) {
        return Ports.intercepted(MessageFormat.class, format, call -> {
            var result = call.proceed();
            for (var argument : call.getArguments())
                if (argument instanceof Message<?> message)
                    byId.put(
                            message.id(),
                            new Encoding(
                                    count.incrementAndGet(),
                                    message,
                                    () -> asSent(message, format, (Encoded) requireNonNull(result))));
            if (call.getMethod().getName().equals("mapping"))
                eventClasses = (MessageTypes) requireNonNull(call.getArguments()[0]);
            return result instanceof MessageFormat derived ? of(derived) : result;
        });
    }

    /** Returns contracts that get the application's own format, because they read its JSON settings. */
    static MessageContracts unobserved(MessageContracts contracts) {
        return (type, format) -> contracts.describe(
                type, AopProxyUtils.getSingletonTarget(format) instanceof MessageFormat own ? own : format);
    }

    /** Returns the application's own object while it is unchanged, because its class may have no {@code equals}. */
    private Message<?> asSent(Message<?> message, MessageFormat format, Encoded sent) {
        if (eventClasses.named(message.type()) == null
                || Arrays.equals(format.encodeBinary(message).body(), sent.body())) return message;
        var headers = BinaryHeaders.of(message.id(), message.source().toString(), message.type(), null);
        var incoming = new IncomingMessage("", "", "", MessageProperties.none().headers(headers), sent.body());
        return message.withData(format.decode(incoming, eventClasses).data());
    }

    MessageTypes eventClasses() {
        return eventClasses;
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
