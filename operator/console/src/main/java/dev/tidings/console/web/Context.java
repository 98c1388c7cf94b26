package dev.tidings.console.web;

import dev.tidings.operations.services.Services;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The things that all routes share. Thread-safe. */
public final class Context implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Context.class);

    private final Services services;
    private final InstantSource clock;
    private final SharedAnswers sharedAnswers;
    private final SequencedMap<Class<?>, Object> parts = new LinkedHashMap<>();
    private final List<Runnable> afterActions = new CopyOnWriteArrayList<>();

    /** @param services closed with this context */
    public Context(Services services, InstantSource clock) {
        this.services = services;
        this.clock = clock;
        this.sharedAnswers = new SharedAnswers(clock);
    }

    public Services services() {
        return services;
    }

    public InstantSource clock() {
        return clock;
    }

    /** Returns the one part of this type, and creates it at the first call. The context closes it if it can. */
    public synchronized <T> T part(Class<T> type, Supplier<T> creation) {
        var part = parts.get(type);
        if (part == null) {
            part = creation.get();
            parts.put(type, part);
        }
        return type.cast(part);
    }

    /** Calls the listener after each action, also a refused one, before the user gets the answer. */
    public void afterEachAction(Runnable listener) {
        afterActions.add(listener);
    }

    SharedAnswers sharedAnswers() {
        return sharedAnswers;
    }

    void actionEnded() {
        sharedAnswers.outdate();
        afterActions.forEach(Runnable::run);
    }

    /** Closes the parts, the newest first, and then the connections. Idempotent. */
    @Override
    public synchronized void close() {
        while (!parts.isEmpty()) {
            var part = parts.pollLastEntry();
            try {
                if (part.getValue() instanceof AutoCloseable closeable) closeable.close();
            } catch (Exception e) {
                log.warn("a part of the console did not close: part={}", part.getKey(), e);
            }
        }
        services.close();
    }
}
