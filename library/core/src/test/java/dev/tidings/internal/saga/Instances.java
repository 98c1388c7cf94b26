package dev.tidings.internal.saga;

import dev.tidings.internal.saga.StepState.Active;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Changes instances of sagas for tests. */
final class Instances {

    /** The present: a timer that runs until then is due. */
    static final Instant NOW = Instant.EPOCH;

    static final Instant LATER = NOW.plus(Duration.ofDays(1));

    private Instances() {}

    /** Replaces times and reasons by fixed values, so that situations with the same future are equal. */
    static <S> SagaInstance<S> still(SagaInstance<S> instance) {
        var deadline = instance.deadline() == null ? null : LATER;
        var moved = withSteps(instance, deadline, Instances::still);
        return new SagaInstance<>(
                moved.id(),
                moved.status(),
                moved.reason() == null ? null : "some reason",
                moved.stuckReason() == null ? null : "something",
                moved.cancelled(),
                deadline,
                moved.state(),
                moved.steps());
    }

    private static StepState still(StepState step) {
        if (!(step instanceof Active active)) return step;
        var waiting = at(active.waiting(), LATER);
        return new Active(active.name(), active.undoes(), active.history(), NOW, waiting);
    }

    /** Returns the same wait with another time. */
    static Waiting at(Waiting waiting, Instant until) {
        return switch (waiting) {
            case Waiting.Departure departure -> new Waiting.Departure(until);
            case Waiting.Reply reply -> new Waiting.Reply(until, reply.extended());
            case Waiting.Reminder reminder -> new Waiting.Reminder(until, reminder.extended());
            case Waiting.NextAttempt next -> new Waiting.NextAttempt(until);
            case Waiting.Person person -> person;
        };
    }

    static <S> SagaInstance<S> withSteps(
            SagaInstance<S> instance, @Nullable Instant deadline, UnaryOperator<StepState> change) {
        var steps = new LinkedHashMap<String, StepState>();
        instance.steps().forEach((name, step) -> steps.put(name, change.apply(step)));
        return new SagaInstance<>(
                instance.id(),
                instance.status(),
                instance.reason(),
                instance.stuckReason(),
                instance.cancelled(),
                deadline,
                instance.state(),
                steps);
    }
}
