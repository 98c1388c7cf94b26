package dev.tidings.internal.consumer.pipeline;

import dev.tidings.BatchHandler;
import dev.tidings.Message;
import dev.tidings.RawData;
import dev.tidings.internal.handler.Handling;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.subscription.HandledTypes;
import dev.tidings.internal.subscription.HandlerKey;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.subscription.Route;
import dev.tidings.internal.subscription.RoutePattern;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The handlers of one queue, by the type or the pattern that each handles. Immutable. */
public final class Handlers {

    private final HandledTypes types;
    private final Map<HandlerKey, Handling.Bound> byType = new HashMap<>();
    private final Map<RoutePattern, Handling.Bound> byPattern = new LinkedHashMap<>();
    private final Map<HandlerKey, BatchHandler<?>> ofLists = new HashMap<>();

    /**
     * A handler of a sealed interface handles each record below it.
     *
     * @param answers null if no command is answered
     * @param all the types of the application
     */
    public Handlers(
            HandledTypes types,
            QueueSubscription subscription,
            @Nullable Answers answers,
            MessageFormat format,
            MessageTypes all) {
        this.types = types;
        var shared = new IdentityHashMap<Handling, Handling.Bound>(); // so that one list holds all types of its handler
        subscription.handlings().forEach((key, handling) -> {
            byType.put(key, shared.computeIfAbsent(handling, each -> each.with(answers, format, all)));
            var ofList = handling.listHandler();
            if (ofList != null) ofLists.put(key, ofList);
        });
        subscription
                .handlers()
                .byPattern()
                .forEach((pattern, each) -> byPattern.put(pattern, each.with(null, format, all)));
    }

    boolean takeLists() {
        return !ofLists.isEmpty();
    }

    /** Returns null if the handler gets one message at a time. */
    @Nullable
    BatchHandler<?> ofList(Message<?> message, IncomingMessage incoming) {
        var key = keyOf(message, incoming);
        return key == null ? null : ofLists.get(key);
    }

    /** A codec may return a subclass of the message's type. */
    private @Nullable HandlerKey keyOf(Message<?> message, IncomingMessage incoming) {
        var type = types.types().named(message.type());
        if (type == null || type.codec() == null || !type.javaClass().isInstance(message.data()))
            return types.handlerOf(message.type(), incoming);
        var decoded = types.types().typeOfData(message.data());
        var exchange = Route.of(incoming).exchange();
        boolean isOfOtherTopic =
                type.exchanges().contains(exchange) && !decoded.exchanges().contains(exchange);
        var nearest = isOfOtherTopic ? null : types.handlerOf(decoded.name(), incoming);
        return nearest != null ? nearest : types.handlerOf(message.type(), incoming);
    }

    Handling.Bound of(Message<?> message, IncomingMessage incoming) {
        var key = keyOf(message, incoming);
        var bound = key == null ? null : byType.get(key);
        if (bound != null) return bound;
        if (message.data() instanceof RawData raw)
            for (var each : byPattern.entrySet())
                if (each.getKey().matches(raw.exchange(), raw.routingKey(), message.type())) return each.getValue();
        throw new IllegalStateException("the format read a type that has no handler: " + message);
    }
}
