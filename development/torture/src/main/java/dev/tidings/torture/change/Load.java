package dev.tidings.torture.change;

import dev.tidings.Tidings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Publishes the events of one service in the order of their numbers. Thread-safe. */
final class Load implements AutoCloseable {

    /** The first event opens a saga. */
    static final int FIRST = Event.TYPES.indexOf(Event.Opened.class);

    private static final Duration EVERY = Duration.ofSeconds(1);

    private static final int ROUND = Event.TYPES.size() * Event.ACCOUNTS;

    private final Tidings publisher;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private int next = FIRST; // guarded by this
    private @Nullable Exception failure; // guarded by this

    Load(Tidings publisher) {
        this.publisher = publisher;
    }

    void start() {
        var unused = timer.scheduleWithFixedDelay(() -> publish(1), 0, EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Publishes an event of each type for each account. */
    void round() {
        publish(ROUND);
    }

    /** Publishes two rounds, so that a wrong order shows. */
    void burst() {
        publish(2 * ROUND);
    }

    private synchronized void publish(int count) {
        if (failure != null) return;
        try {
            var events = new ArrayList<Record>();
            for (int number = next; number < next + count; number++) events.add(Event.of(number));
            publisher.publisher().publishAll(events);
            next += count;
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    /** Returns the number of the next event. The broker has confirmed all before it. */
    synchronized int next() {
        if (failure != null)
            throw new IllegalStateException("event " + next + " was not published: " + failure, failure);
        return next;
    }

    @Override
    public void close() {
        timer.close();
    }
}
