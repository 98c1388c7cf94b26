package dev.tidings.internal.eventstore;

import dev.tidings.eventstore.StreamId;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Decides when a shard tries its parked streams again, because their cause may be an outage. For one thread. */
final class AutomaticRetries {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    /** With the pauses, this takes about a day. */
    private static final int MOST = 32;

    private final Environment environment;
    private final Map<StreamId, Turn> turns = new HashMap<>();

    private final class Turn {
        private int failures;
        private Duration pause = FIRST_PAUSE;
        private long dueAt = environment.nanoTime() + FIRST_PAUSE.toNanos();
        private boolean mayGoEarly = true;
        private boolean goesEarly;
    }

    AutomaticRetries(Environment environment) {
        this.environment = environment;
    }

    boolean isDue(StreamId stream) {
        var turn = turns.computeIfAbsent(stream, any -> new Turn());
        return turn.goesEarly || (turn.failures < MOST && environment.nanoTime() - turn.dueAt >= 0);
    }

    void failed(StreamId stream) {
        var turn = turns.get(stream);
        if (turn == null) return;
        turn.mayGoEarly = !turn.goesEarly;
        turn.goesEarly = false;
        if (!turn.mayGoEarly) return;
        turn.failures++;
        var doubled = turn.pause.multipliedBy(2);
        turn.pause = doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
        turn.dueAt = environment.nanoTime() + turn.pause.toNanos();
    }

    /** An outage may have ended, so each other stream gets one try ahead of its turn. */
    void succeeded(StreamId stream) {
        turns.remove(stream);
        for (var other : turns.values()) other.goesEarly = other.mayGoEarly;
    }

    void keepOnly(Set<StreamId> parked) {
        turns.keySet().retainAll(parked);
    }
}
