package dev.tidings.operations.flow;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.flow.ServiceFlow.Binding;
import dev.tidings.operations.flow.ServiceFlow.Publication;
import dev.tidings.operations.flow.ServiceFlow.Queue;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One queue of one service, with what the other services, the broker and the doctor know about it.
 *
 * @param depth null if the broker has not told
 * @param findings worst first, without notes
 */
public record QueueFlow(
        String service, Queue queue, @Nullable Depth depth, List<Inflow> inflows, List<Finding> findings) {

    /** A type that a service publishes, and that one of the queue's bindings gets. */
    public record Inflow(String service, Publication publication, Binding binding) {}

    /** Whether messages leave the queue. */
    public enum State {
        PAUSED,
        MISSING,
        UNCONSUMED,
        BREAKER_OPEN,
        LATE,
        CONSUMED,
        /** Each instance has a temporary queue. The broker cannot be asked for those. */
        BROADCAST,
        UNKNOWN;

        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public String name() {
        return queue.name();
    }

    public State state() {
        if (queue.pause() != null) return State.PAUSED;
        if (has(TroubleKind.CIRCUIT_BREAKER_OPEN)) return State.BREAKER_OPEN;
        if (queue.isBroadcast()) return State.BROADCAST;
        if (depth != null && !depth.exists()) return State.MISSING;
        if (depth != null && depth.consumers() == 0) return State.UNCONSUMED;
        if (has(TroubleKind.QUEUE_LATE) || has(TroubleKind.OVER_AGE_BUDGET)) return State.LATE;
        return depth == null ? State.UNKNOWN : State.CONSUMED;
    }

    private boolean has(TroubleKind kind) {
        return findings.stream().anyMatch(finding -> finding.kind() == kind);
    }

    /** Returns the severity of its worst finding. */
    public Finding.Severity severity() {
        return findings.isEmpty() ? Finding.Severity.NOTE : findings.getFirst().severity();
    }

    /** Returns the messages on the broker. Not every broker tells their age, so it may be unknown. */
    public Waiting waiting() {
        if (depth == null || !depth.exists()) return new Waiting(0, true, queue.lateBy());
        return new Waiting(depth.ready(), false, depth.age()).plus(new Waiting(0, false, queue.lateBy()));
    }

    /** Returns null if the number is unknown. */
    public @Nullable Integer consumers() {
        return depth == null ? null : depth.consumers();
    }

    /** Returns the services that publish to it, by name. */
    public List<String> publishers() {
        return inflows.stream().map(Inflow::service).distinct().sorted().toList();
    }
}
