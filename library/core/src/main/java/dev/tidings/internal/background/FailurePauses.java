package dev.tidings.internal.background;

import dev.tidings.internal.text.ShownFailure;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides how long a background task pauses after a failure, and whether the log prints its stack. Thread-safe. */
public final class FailurePauses {

    /** Bounds the memory. A task with more kinds of failure prints some stacks again. */
    private static final int MOST_KINDS = 100;

    private final List<Duration> pauses;
    private final Set<String> known = new HashSet<>(); // guarded by this
    private int failures; // guarded by this

    public FailurePauses(Duration first, Duration longest) {
        this.pauses = Stream.concat(
                        Stream.iterate(first, each -> each.compareTo(longest) < 0, each -> each.multipliedBy(2)),
                        Stream.of(longest))
                .toList();
    }

    /** Counts a failure and returns the pause that follows it. Allocates nothing, because memory may be short. */
    public synchronized Duration pause() {
        var pause = pauses.get(failures);
        if (failures < pauses.size() - 1) failures++;
        return pause;
    }

    /** Ends a row of failures. The next pause is the shortest one. */
    public synchronized void over() {
        failures = 0;
    }

    /**
     * Returns a stand-in for the failure if the log has no stack of its kind yet, otherwise null. A kind is a class and the place of
     * the throw.
     */
    public synchronized @Nullable Throwable unknownStack(Throwable failure) {
        if (known.size() >= MOST_KINDS) known.clear();
        return known.add(kind(failure)) ? ShownFailure.of(failure) : null;
    }

    private static String kind(Throwable failure) {
        var stack = failure.getStackTrace();
        return failure.getClass().getName() + (stack.length == 0 ? "" : " at " + stack[0]);
    }
}
