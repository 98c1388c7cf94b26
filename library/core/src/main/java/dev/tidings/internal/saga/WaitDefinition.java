package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Wait;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The options of a waiting step as the engine reads them. Immutable.
 *
 * @param limit null if the application has not said
 * @param keep null for the default
 * @param extension the part of the context that belongs to the key; null for none
 */
record WaitDefinition<S>(
        List<Choice<S, ?>> choices,
        @Nullable Limit<S> limit,
        @Nullable Duration keep,
        @Nullable String extension,
        @Nullable UnaryOperator<S> otherwise)
        implements Wait<S> {

    /** One of the events that end the wait. */
    record Choice<S, E>(
            Class<E> event,
            Function<? super E, ? extends @Nullable Object> key,
            BiFunction<? super S, ? super E, Outcome<S>> onEvent) {

        @Nullable
        Object keyOf(Object data) {
            return event.isInstance(data) ? key.apply(event.cast(data)) : null;
        }

        Outcome<S> outcome(S state, Object data) {
            return onEvent.apply(state, event.cast(data));
        }
    }

    /** A duration, an instant, or neither for a wait without an end. */
    record Limit<S>(
            @Nullable Duration duration,
            @Nullable Function<? super S, Instant> instant,
            Function<? super S, Outcome<S>> onTimeout) {

        /** Returns null for never. An end in the past would look like an overdue timer. */
        @Nullable
        Instant end(S state, Instant now) {
            if (instant == null)
                return duration == null ? null : now.plus(duration).truncatedTo(ChronoUnit.MICROS);
            var end = requireNonNull(instant.apply(state), "the function for the end of a wait has returned null");
            if (end.isAfter(now.plus(StepDefinition.LONGEST))) return null;
            return end.isBefore(now) ? now : end.truncatedTo(ChronoUnit.MICROS);
        }
    }

    static <S> WaitDefinition<S> empty() {
        return new WaitDefinition<>(List.of(), null, null, null, null);
    }

    @Override
    public <E> Wait<S> on(
            Class<E> event,
            Function<? super E, ? extends @Nullable Object> key,
            BiFunction<? super S, ? super E, Outcome<S>> onEvent) {
        var more = new ArrayList<>(choices);
        more.add(new Choice<S, E>(
                requireNonNull(event, "event"), requireNonNull(key, "key"), requireNonNull(onEvent, "onEvent")));
        return new WaitDefinition<>(List.copyOf(more), limit, keep, extension, otherwise);
    }

    @Override
    public WaitDefinition<S> timeout(Duration timeout, Function<? super S, Outcome<S>> onTimeout) {
        return limited(
                new Limit<>(checked("The duration of a wait", timeout), null, requireNonNull(onTimeout, "onTimeout")));
    }

    @Override
    public WaitDefinition<S> timeoutAt(Function<? super S, Instant> time, Function<? super S, Outcome<S>> onTimeout) {
        return limited(new Limit<>(null, requireNonNull(time, "time"), requireNonNull(onTimeout, "onTimeout")));
    }

    @Override
    public Wait<S> withoutTimeout() {
        return limited(new Limit<>(null, null, Outcome::proceed));
    }

    private WaitDefinition<S> limited(Limit<S> other) {
        if (limit != null)
            throw new ConfigurationException(
                    "A wait has two of timeout(…), timeoutAt(…) and withoutTimeout(). Remove one.");
        return new WaitDefinition<>(choices, other, keep, extension, otherwise);
    }

    @Override
    public Wait<S> keepEarlyEvents(Duration time) {
        return new WaitDefinition<>(choices, limit, checked("The time of keepEarlyEvents", time), extension, otherwise);
    }

    @Override
    public Wait<S> within(String extension) {
        return new WaitDefinition<>(choices, limit, keep, requireNonNull(extension, "extension"), otherwise);
    }

    @Override
    public Wait<S> otherwise(UnaryOperator<S> otherwise) {
        return new WaitDefinition<>(choices, limit, keep, extension, requireNonNull(otherwise, "otherwise"));
    }

    private static Duration checked(String what, Duration time) {
        if (time.isNegative() || time.compareTo(StepDefinition.LONGEST) > 0)
            throw new ConfigurationException(
                    what + " must be 0 to " + StepDefinition.LONGEST.toDays() + " days, not " + time + ".");
        return time;
    }

    List<Class<?>> events() {
        return choices.stream().<Class<?>>map(Choice::event).distinct().toList();
    }

    /** Returns null unless the wait has a fixed duration. */
    @Nullable
    Duration duration() {
        return limit == null ? null : limit.duration();
    }

    boolean isEndless() {
        return limit == null || (limit.duration() == null && limit.instant() == null);
    }
}
