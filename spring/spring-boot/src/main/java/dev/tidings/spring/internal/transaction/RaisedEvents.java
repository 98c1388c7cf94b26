package dev.tidings.spring.internal.transaction;

import java.util.IdentityHashMap;

/**
 * Refuses an object that one transaction both raises as an event of Spring and passes to the publisher. Its two
 * messages would have different ids, and both would take effect. Not thread-safe.
 */
public final class RaisedEvents {

    private final IdentityHashMap<Object, Counts> counts = new IdentityHashMap<>();

    private static final class Counts {
        private int raised;
        private int published;
    }

    /** Announces one call of {@link #published}. */
    public void raised(Object event) {
        counts.computeIfAbsent(event, first -> new Counts()).raised++;
    }

    void published(Object event) {
        var known = counts.computeIfAbsent(event, first -> new Counts());
        known.published++;
        if (known.raised > 0 && known.published > known.raised)
            throw new IllegalStateException(
                    "publish " + event.getClass().getName() + ": this object also goes through"
                            + " the ApplicationEventPublisher, so tidings.spring-events publishes it. Remove the call of the Publisher.");
    }
}
