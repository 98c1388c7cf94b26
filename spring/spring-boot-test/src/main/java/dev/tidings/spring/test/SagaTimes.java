package dev.tidings.spring.test;

import dev.tidings.internal.store.KeptProgress;
import dev.tidings.internal.store.KeptProgress.Step;
import dev.tidings.internal.store.KeptSaga;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes of the times in a stored saga, as if time had passed. */
final class SagaTimes {

    /** A step in this state has no timeout yet: the saga first looks whether its command has left. */
    static final String DEPARTURE = "DEPARTURE";

    /** The application's clock may be a little behind that of the database. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    private SagaTimes() {}

    /** Returns the saga due for its look at the commands, so that their timeouts begin. */
    static KeptSaga departed(KeptSaga saga, Instant now) {
        var steps = saga.progress().steps().stream()
                .map(step -> DEPARTURE.equals(step.waitingFor()) ? wakingAt(step, now.minus(MARGIN)) : step)
                .toList();
        return due(saga, saga.progress().deadline(), steps, now);
    }

    /** Returns the saga at the time of its next timer. Its other timers come closer by as much. */
    static KeptSaga atNextTimer(KeptSaga saga, Instant now) {
        var progress = saga.progress();
        var next = Stream.concat(progress.steps().stream().map(Step::wakeAt), Stream.of(progress.deadline()))
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(now);
        var steps = progress.steps().stream()
                .map(step -> wakingAt(step, closer(step.wakeAt(), next, now)))
                .toList();
        return due(saga, closer(progress.deadline(), next, now), steps, now);
    }

    private static @Nullable Instant closer(@Nullable Instant time, Instant next, Instant now) {
        if (time == null) return null;
        return time.equals(next) ? now.minus(MARGIN) : now.plus(Duration.between(next, time));
    }

    /** A timeout counts as extended, because the saga would extend it if the machine is slow. */
    private static Step wakingAt(Step step, @Nullable Instant time) {
        return new Step(
                step.name(),
                step.phase(),
                step.commands(),
                step.unanswered(),
                step.round(),
                step.uncertain(),
                step.done(),
                step.refused(),
                step.sentAt(),
                step.waitingFor(),
                time,
                step.extended() || "REPLY".equals(step.waitingFor()));
    }

    private static KeptSaga due(KeptSaga saga, @Nullable Instant deadline, List<Step> steps, Instant now) {
        var before = saga.progress();
        var progress = new KeptProgress(before.cancelled(), deadline, before.reason(), before.stuckReason(), steps);
        return new KeptSaga(
                saga.id(),
                saga.name(),
                saga.version(),
                saga.key(),
                saga.status(),
                saga.state(),
                progress,
                now,
                saga.correlationId(),
                saga.revision());
    }
}
