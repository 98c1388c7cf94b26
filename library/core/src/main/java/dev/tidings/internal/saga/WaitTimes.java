package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds up the waits of a definition along its longest path. Immutable. */
final class WaitTimes {

    /** Covers the steps with commands, and an outage or a dead letter over a long weekend. */
    private static final Duration MARGIN = Duration.ofDays(7);

    private final Map<String, Elapsed> before = new HashMap<>();
    private final Duration total;

    /** @param unknown a step without a fixed duration; null if there is none */
    private record Elapsed(Duration known, @Nullable String unknown) {

        Elapsed orLonger(Elapsed other) {
            return new Elapsed(
                    known.compareTo(other.known) < 0 ? other.known : known, unknown == null ? other.unknown : unknown);
        }
    }

    WaitTimes(SagaDefinition<?> saga) {
        total = after(saga.steps(), new Elapsed(Duration.ZERO, null)).known();
    }

    private Elapsed after(Node<?> node, Elapsed start) {
        var end = start;
        switch (node) {
            case Node.Sequence<?> sequence -> {
                for (var each : sequence.nodes()) end = after(each, end);
            }
            case Node.Parallel<?> parallel -> {
                for (var each : parallel.branches()) end = end.orLonger(after(each, start));
            }
            case Node.When<?> when -> end = after(when.then(), start);
            case Node.WaitStep<?> step -> {
                before.put(step.name(), start);
                var duration = step.options().duration();
                end = duration == null
                        ? new Elapsed(start.known(), step.name())
                        : new Elapsed(start.known().plus(duration), start.unknown());
            }
            case Node.Leaf<?> other -> {}
        }
        return end;
    }

    /** Returns the sum of the fixed durations. */
    Duration total() {
        return total;
    }

    /** Returns an earlier step without a fixed duration, or null. */
    @Nullable
    String unknownBefore(Node.WaitStep<?> step) {
        return requireNonNull(before.get(step.name())).unknown();
    }

    /** Returns how long early events are kept for a step. */
    Duration keep(Node.WaitStep<?> step) {
        var chosen = step.options().keep();
        return chosen != null
                ? chosen
                : requireNonNull(before.get(step.name())).known().plus(MARGIN);
    }
}
