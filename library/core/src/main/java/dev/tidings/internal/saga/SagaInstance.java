package dev.tidings.internal.saga;

import dev.tidings.internal.store.KeptProgress;
import dev.tidings.saga.SagaStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a saga, between two transitions. Immutable.
 *
 * @param reason why the saga cannot complete; null while it can
 * @param stuckReason why the saga is stuck; null while it is not
 * @param cancelled whether it ends as cancelled once it is compensated
 * @param deadline null if there is none, or it has passed
 * @param steps the steps that it has reached, in this order
 */
record SagaInstance<S>(
        UUID id,
        SagaStatus status,
        @Nullable String reason,
        @Nullable String stuckReason,
        boolean cancelled,
        @Nullable Instant deadline,
        S state,
        Map<String, StepState> steps) {

    SagaInstance {
        steps = Collections.unmodifiableMap(new LinkedHashMap<>(steps));
    }

    static <S> SagaInstance<S> of(UUID id, SagaStatus status, KeptProgress progress, S state) {
        var steps = new LinkedHashMap<String, StepState>();
        for (var step : progress.steps()) steps.put(step.name(), StepState.of(step));
        return new SagaInstance<>(
                id,
                status,
                progress.reason(),
                progress.stuckReason(),
                progress.cancelled(),
                progress.deadline(),
                state,
                steps);
    }

    KeptProgress progress() {
        return new KeptProgress(
                cancelled,
                deadline,
                reason,
                stuckReason,
                steps.values().stream().map(StepState::kept).toList());
    }

    /** Returns when the saga continues without a message, or null for never. */
    @Nullable
    Instant due() {
        if (status.hasEnded()) return null;
        var due = deadline;
        for (var step : steps.values()) {
            var until = step.due();
            if (until != null && (due == null || until.isBefore(due))) due = until;
        }
        return due;
    }

    /** Describes for people which steps have changed since, as in "payment: RUNNING → DONE, mail: RUNNING". */
    String changesSince(Map<String, StepState> before) {
        var changes = new ArrayList<String>();
        for (var step : steps.values()) {
            var was = before.get(step.name());
            int commands = step.history().commands();
            if (was != null && was.phase() == step.phase() && was.history().commands() == commands) continue;
            var from = was == null || was.phase() == step.phase() ? "" : was.phase() + " → ";
            var command = step instanceof StepState.Active && commands > 1 ? " (command " + commands + ")" : "";
            changes.add(step.name() + ": " + from + step.phase() + command);
        }
        return String.join(", ", changes);
    }
}
