package dev.tidings.saga;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Options of a step that {@linkplain Steps#waitFor waits for an event}. Immutable: every method returns new options.
 * All functions must be pure; they may be called more than once.
 *
 * <p>A wait needs at least one {@link #on}, and one of {@link #timeout}, {@link #timeoutAt} and {@link #withoutTimeout}.
 *
 * <p>The first event ends the wait. Events with the same key keep the order of their queue, unless one is being retried.
 * An event counts for each saga that waits with its key, but only once: as its start, or for one step. The saga's log
 * shows up to ten events that come too late for a step.
 *
 * <p>A message that is no CloudEvent has no id here. So it can count for a step although it has started the saga, and its
 * duplicate can count for a second step.
 *
 * @param <S> the saga's state
 */
public interface Wait<S> {

    /**
     * Adds an event that ends the wait. If an event fits several calls, the first one applies.
     *
     * @param event a record with {@link dev.tidings.EventType}, a sealed interface of such records, or the class of an
     *     {@link dev.tidings.EventClass}
     * @param key returns the event's key, or null for an event that this step ignores. Keys are compared as texts. The
     *     function runs without interceptors and without a context
     * @param onEvent maps the event to an outcome, in the saga's context
     */
    <E> Wait<S> on(
            Class<E> event,
            Function<? super E, ? extends @Nullable Object> key,
            BiFunction<? super S, ? super E, Outcome<S>> onEvent);

    /**
     * Ends the wait after a time, which begins when the saga reaches the step.
     *
     * <p>An event that is already in the saga's queue counts as in time, unless it is being retried. After an outage,
     * the timeout waits up to 30 s longer, so that delayed events come first. So an event from after the end can count
     * too. For a strict limit, compare a time of the event in {@link #on}.
     *
     * @param onTimeout {@code Outcome::proceed} to go on; {@link Outcome#fail} to compensate
     */
    Wait<S> timeout(Duration timeout, Function<? super S, Outcome<S>> onTimeout);

    /** Ends the wait at an instant, which the saga computes when it reaches the step. Otherwise as {@link #timeout}. */
    Wait<S> timeoutAt(Function<? super S, Instant> time, Function<? super S, Outcome<S>> onTimeout);

    /** Declares that only an event, a cancellation or the saga's deadline ends the wait. */
    Wait<S> withoutTimeout();

    /**
     * Sets how long an event is kept for a saga that has not reached this step, or has not started. With zero, only
     * events that Tidings receives during the wait count.
     *
     * <p>Default: seven days, plus the durations of the waits before this one. If one of those has no fixed duration,
     * this call is required.
     */
    Wait<S> keepEarlyEvents(Duration time);

    /**
     * Lets an event count only if it has the same value of an extension as the saga's context. Unlike {@link
     * Saga#within}, this also ignores an event that lacks the extension. The name and the value become a part of the key.
     *
     * @param extension one that the application propagates, such as {@code tenant}
     */
    Wait<S> within(String extension);

    /**
     * Continues with another state if the step fails, instead of compensating the saga. Required after an {@linkplain
     * Step#irreversible irreversible} step.
     */
    Wait<S> otherwise(UnaryOperator<S> otherwise);
}
