package dev.tidings.internal.subscription;

import dev.tidings.ConfigurationException;
import dev.tidings.MessageHandler;
import dev.tidings.internal.handler.Handling;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The handlers of one subscription for patterns. Their order does not depend on the order of adding. Immutable. */
public final class PatternHandlings {

    public static final PatternHandlings NONE =
            new PatternHandlings(new TreeMap<>(Comparator.comparing(RoutePattern::announced)));

    private final SortedMap<RoutePattern, Handling> byPattern;

    private PatternHandlings(SortedMap<RoutePattern, Handling> byPattern) {
        this.byPattern = Collections.unmodifiableSortedMap(byPattern);
    }

    /** @throws ConfigurationException if a message could match two patterns, because it takes effect only once */
    public PatternHandlings with(String queue, RoutePattern pattern, Handling handling) {
        for (var known : byPattern.keySet())
            if (known.overlaps(pattern))
                throw new ConfigurationException("Subscription " + queue + ": a message can match both " + known
                        + " and " + pattern + ". Use one pattern, or give the newer one a queue of its own.");
        var more = new TreeMap<>(byPattern);
        more.put(pattern, handling);
        return new PatternHandlings(more);
    }

    public PatternHandlings and(String queue, PatternHandlings other) {
        var both = this;
        for (var entry : other.byPattern.entrySet()) both = both.with(queue, entry.getKey(), entry.getValue());
        return both;
    }

    public PatternHandlings around(UnaryOperator<MessageHandler<?>> wrapping) {
        var wrapped = new TreeMap<>(byPattern);
        wrapped.replaceAll((pattern, handling) -> handling.around(wrapping));
        return new PatternHandlings(wrapped);
    }

    public Set<RoutePattern> patterns() {
        return byPattern.keySet();
    }

    public Map<RoutePattern, Handling> byPattern() {
        return byPattern;
    }
}
