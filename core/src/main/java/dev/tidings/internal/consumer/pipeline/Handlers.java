package dev.tidings.internal.consumer.pipeline;

import dev.tidings.BatchHandler;
import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.RawData;
import dev.tidings.internal.consumer.intake.RoutePattern;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.store.Answers;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The handlers of one queue, by the type or the pattern that each handles. Immutable. */
public final class Handlers {

    private final Map<String, Handling.Bound> byType;
    private final Map<RoutePattern, Handling.Bound> byPattern;
    private final Map<String, BatchHandler<?>> ofLists;

    private Handlers(
            Map<String, Handling.Bound> byType,
            Map<RoutePattern, Handling.Bound> byPattern,
            Map<String, BatchHandler<?>> ofLists) {
        this.ofLists = Map.copyOf(ofLists);
        this.byType = Map.copyOf(byType);
        this.byPattern = byPattern;
    }

    /**
     * A handler of a sealed interface handles each record below it.
     *
     * @param answers null if no command is answered
     * @throws ConfigurationException if a record has two handlers
     */
    public static Handlers of(
            String queue,
            MessageTypes types,
            Map<Class<?>, Handling> handlings,
            @Nullable Answers answers,
            MessageFormat format) {
        var handlers = new HashMap<String, Handling.Bound>();
        var ofLists = new HashMap<String, BatchHandler<?>>();
        var shared = new IdentityHashMap<Handling, Handling.Bound>(); // so that one list holds all types of its handler
        handlings.forEach((type, handling) -> {
            var bound = shared.computeIfAbsent(handling, each -> each.with(answers, format));
            var ofList = handling.listHandler();
            for (var known : types.resolve(List.of(type)).all()) {
                if (ofList != null) ofLists.put(known.name(), ofList);
                if (handlers.put(known.name(), bound) != null)
                    throw new ConfigurationException("Subscription " + queue + " has two handlers for "
                            + known.javaClass().getName()
                            + (known.isEventClass()
                                    ? ". Remove one, or declare its parent as an EventClass too."
                                    : ": one for the record and one for its sealed interface. Remove one."));
            }
        });
        return new Handlers(handlers, Map.of(), ofLists);
    }

    /** Returns these handlers together with those for patterns. */
    public Handlers and(PatternHandlings patterns, MessageFormat format) {
        var bound = new LinkedHashMap<>(byPattern);
        patterns.byPattern().forEach((pattern, handling) -> bound.put(pattern, handling.with(null, format)));
        return new Handlers(byType, bound, ofLists);
    }

    boolean takeLists() {
        return !ofLists.isEmpty();
    }

    /** Returns null if the handler gets one message at a time. */
    @Nullable
    BatchHandler<?> ofList(Message<?> message) {
        return ofLists.get(message.type());
    }

    Handling.Bound of(Message<?> message) {
        var bound = byType.get(message.type());
        if (bound != null) return bound;
        if (message.data() instanceof RawData raw)
            for (var each : byPattern.entrySet())
                if (each.getKey().matches(raw.exchange(), raw.routingKey(), message.type())) return each.getValue();
        throw new IllegalStateException("the format read a type that has no handler: " + message);
    }
}
