package dev.tidings.internal.subscription;

import static java.util.Objects.requireNonNull;

import dev.tidings.BatchHandler;
import dev.tidings.ConfigurationException;
import dev.tidings.MessageHandler;
import dev.tidings.Sink;
import dev.tidings.internal.handler.AllowedReplies;
import dev.tidings.internal.handler.Bookkeeper;
import dev.tidings.internal.handler.Handling;
import dev.tidings.internal.handler.NothingToUndo;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of one subscription, for types and for patterns. The order of adding patterns does not matter.
 *
 * @param sinks of the patterns that are forwarded. The assembly gives these their handlers
 */
public record DeclaredHandlers(
        Map<HandlerKey, Handling> byType, SortedMap<RoutePattern, Handling> byPattern, Map<RoutePattern, Sink> sinks) {

    private static final Handling NOT_ASSEMBLED = Handling.keptBy((message, incoming, tx) -> {
        throw new IllegalStateException("the sink has no forwarder");
    });

    static final DeclaredHandlers NONE =
            new DeclaredHandlers(Map.of(), new TreeMap<>(Comparator.comparing(RoutePattern::announced)), Map.of());

    public DeclaredHandlers {
        byType = Map.copyOf(byType);
        byPattern = Collections.unmodifiableSortedMap(byPattern);
        sinks = Map.copyOf(sinks);
    }

    Handling of(HandlerKey key) {
        return requireNonNull(byType.get(key));
    }

    DeclaredHandlers with(HandlerKey key, Handling handling) {
        var more = new LinkedHashMap<>(byType);
        more.put(key, handling);
        return new DeclaredHandlers(more, byPattern, sinks);
    }

    /** @throws ConfigurationException if a message could match two patterns, because it takes effect only once */
    DeclaredHandlers with(String queue, RoutePattern pattern, Handling handling) {
        for (var known : byPattern.keySet())
            if (known.overlaps(pattern))
                throw new ConfigurationException("Subscription " + queue + ": a message can match both " + known
                        + " and " + pattern + ". Use one pattern, or give the newer one a queue of its own.");
        var more = new TreeMap<>(byPattern);
        more.put(pattern, handling);
        return new DeclaredHandlers(byType, more, sinks);
    }

    DeclaredHandlers with(String queue, RoutePattern pattern, Sink sink) {
        var more = new HashMap<>(sinks);
        more.put(pattern, sink);
        return new DeclaredHandlers(byType, with(queue, pattern, NOT_ASSEMBLED).byPattern, more);
    }

    DeclaredHandlers withPatternsOf(String queue, DeclaredHandlers other) {
        var all = this;
        for (var entry : other.byPattern.entrySet()) {
            var sink = other.sinks.get(entry.getKey());
            all = sink == null
                    ? all.with(queue, entry.getKey(), entry.getValue())
                    : all.with(queue, entry.getKey(), sink);
        }
        return all;
    }

    DeclaredHandlers forwardingBy(BiFunction<RoutePattern, Sink, Bookkeeper> forwarder) {
        var all = new TreeMap<>(byPattern);
        sinks.forEach((pattern, sink) -> all.put(pattern, Handling.keptBy(forwarder.apply(pattern, sink))));
        return new DeclaredHandlers(byType, all, sinks);
    }

    DeclaredHandlers replacing(Handling old, Handling next) {
        var all = new LinkedHashMap<>(byType);
        all.replaceAll((key, each) -> each.equals(old) ? next : each);
        return new DeclaredHandlers(all, byPattern, sinks);
    }

    DeclaredHandlers around(
            UnaryOperator<MessageHandler<?>> wrapping, @Nullable UnaryOperator<BatchHandler<?>> ofLists) {
        var wrapped = new LinkedHashMap<HandlerKey, Handling>();
        byType.forEach((key, handling) -> wrapped.put(key, handling.around(wrapping, ofLists)));
        var patterns = new TreeMap<>(byPattern);
        patterns.replaceAll((pattern, handling) -> handling.around(wrapping));
        return new DeclaredHandlers(wrapped, patterns, sinks);
    }

    Map<HandlerKey, Handling> replyingTo(AllowedReplies replies) {
        var replying = new LinkedHashMap<HandlerKey, Handling>();
        var shared = new IdentityHashMap<Handling, Handling>(); // by a parent and its subtypes
        byType.forEach((key, handling) ->
                replying.put(key, shared.computeIfAbsent(handling, each -> each.replyingTo(replies))));
        return replying;
    }

    Set<Class<?>> answers() {
        var all = new LinkedHashSet<Class<?>>();
        for (var handling : byType.values()) if (handling.replies() != null) all.add(handling.replies());
        if (!all.isEmpty()) all.add(NothingToUndo.class);
        return all;
    }

    public boolean takesLists() {
        return byType.values().stream().anyMatch(Handling::takesLists);
    }

    boolean takesSingleMessages() {
        return !byPattern.isEmpty() || !byType.values().stream().allMatch(Handling::takesLists);
    }

    boolean hasIntents() {
        return byType.values().stream().anyMatch(Handling::intends);
    }
}
