package dev.tidings.internal.consumer.pipeline;

import dev.tidings.BatchHandler;
import dev.tidings.Message;
import dev.tidings.RawData;
import dev.tidings.internal.handler.Handling;
import dev.tidings.internal.subscription.HandledTypes;
import dev.tidings.internal.subscription.HandlerKey;
import dev.tidings.internal.subscription.PatternHandlings;
import dev.tidings.internal.subscription.RoutePattern;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.store.Answers;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The handlers of one queue, by the type or the pattern that each handles. Immutable. */
public final class Handlers {

    private final HandledTypes types;
    private final Map<HandlerKey, Handling.Bound> byType;
    private final Map<RoutePattern, Handling.Bound> byPattern;
    private final Map<HandlerKey, BatchHandler<?>> ofLists;

    private Handlers(
            HandledTypes types,
            Map<HandlerKey, Handling.Bound> byType,
            Map<RoutePattern, Handling.Bound> byPattern,
            Map<HandlerKey, BatchHandler<?>> ofLists) {
        this.types = types;
        this.ofLists = Map.copyOf(ofLists);
        this.byType = Map.copyOf(byType);
        this.byPattern = byPattern;
    }

    /**
     * A handler of a sealed interface handles each record below it.
     *
     * @param answers null if no command is answered
     */
    public static Handlers of(
            HandledTypes types, Map<HandlerKey, Handling> handlings, @Nullable Answers answers, MessageFormat format) {
        var handlers = new HashMap<HandlerKey, Handling.Bound>();
        var ofLists = new HashMap<HandlerKey, BatchHandler<?>>();
        var shared = new IdentityHashMap<Handling, Handling.Bound>(); // so that one list holds all types of its handler
        handlings.forEach((key, handling) -> {
            handlers.put(key, shared.computeIfAbsent(handling, each -> each.with(answers, format)));
            var ofList = handling.listHandler();
            if (ofList != null) ofLists.put(key, ofList);
        });
        return new Handlers(types, handlers, Map.of(), ofLists);
    }

    /** Returns these handlers together with those for patterns. */
    public Handlers and(PatternHandlings patterns, MessageFormat format) {
        var bound = new LinkedHashMap<>(byPattern);
        patterns.byPattern().forEach((pattern, handling) -> bound.put(pattern, handling.with(null, format)));
        return new Handlers(types, byType, bound, ofLists);
    }

    boolean takeLists() {
        return !ofLists.isEmpty();
    }

    /** Returns null if the handler gets one message at a time. */
    @Nullable
    BatchHandler<?> ofList(Message<?> message, IncomingMessage incoming) {
        var key = types.handlerOf(message.type(), incoming);
        return key == null ? null : ofLists.get(key);
    }

    Handling.Bound of(Message<?> message, IncomingMessage incoming) {
        var key = types.handlerOf(message.type(), incoming);
        var bound = key == null ? null : byType.get(key);
        if (bound != null) return bound;
        if (message.data() instanceof RawData raw)
            for (var each : byPattern.entrySet())
                if (each.getKey().matches(raw.exchange(), raw.routingKey(), message.type())) return each.getValue();
        throw new IllegalStateException("the format read a type that has no handler: " + message);
    }
}
