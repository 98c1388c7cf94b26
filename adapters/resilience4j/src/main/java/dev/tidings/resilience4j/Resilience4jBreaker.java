package dev.tidings.resilience4j;

import static java.util.Objects.requireNonNull;

import dev.tidings.CircuitBreaker;
import dev.tidings.CircuitOpenException;
import dev.tidings.StoreException;
import dev.tidings.UnavailableException;
import dev.tidings.spi.InvalidMessageException;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig.SlidingWindowType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A <a href="https://resilience4j.readme.io/docs/circuitbreaker">Resilience4j</a> circuit breaker for subscriptions and
 * for calls. Create one for each called service and share it. Thread-safe.
 *
 * <p>Unreadable messages and outages of the application's own broker or database do not count as failures.
 */
public final class Resilience4jBreaker implements CircuitBreaker {

    private final io.github.resilience4j.circuitbreaker.CircuitBreaker breaker;

    private final Map<Object, Runnable> listeners = new ConcurrentHashMap<>();
    private volatile @Nullable Long succeededAt;

    private Resilience4jBreaker(io.github.resilience4j.circuitbreaker.CircuitBreaker breaker) {
        this.breaker = requireNonNull(breaker, "breaker");
        breaker.getEventPublisher()
                .onSuccess(call -> succeededAt = System.nanoTime())
                .onStateTransition(change -> listeners.values().forEach(Runnable::run));
    }

    /** Creates a breaker with {@link BreakerSettings#DEFAULT}. */
    public static Resilience4jBreaker of(String name) {
        return of(name, BreakerSettings.DEFAULT);
    }

    public static Resilience4jBreaker of(String name, BreakerSettings settings) {
        return of(name, settings, List.of());
    }

    /** @param beside further exceptions that do not count as failures, including their subclasses */
    public static Resilience4jBreaker of(
            String name, BreakerSettings settings, List<Class<? extends Throwable>> beside) {
        return of(io.github.resilience4j.circuitbreaker.CircuitBreaker.of(
                name, configuration(settings, List.copyOf(beside))));
    }

    /**
     * Wraps a breaker that the application has configured. Leave {@code automaticTransitionFromOpenToHalfOpenEnabled}
     * off: its timer can fail in a paused process, and {@link #state()} makes the transition.
     */
    public static Resilience4jBreaker of(io.github.resilience4j.circuitbreaker.CircuitBreaker breaker) {
        return new Resilience4jBreaker(breaker);
    }

    private static CircuitBreakerConfig configuration(
            BreakerSettings settings, List<Class<? extends Throwable>> beside) {
        return CircuitBreakerConfig.custom()
                .slidingWindowType(SlidingWindowType.COUNT_BASED)
                .slidingWindowSize(settings.window())
                .minimumNumberOfCalls(settings.leastCalls())
                .failureRateThreshold(settings.failureRate())
                .slowCallDurationThreshold(settings.slowCall())
                .slowCallRateThreshold(settings.slowRate())
                .waitDurationInOpenState(settings.open())
                .permittedNumberOfCallsInHalfOpenState(settings.probes())
                // Resilience4j loses its timer if the thread that opens the breaker is paused at that moment.
                .automaticTransitionFromOpenToHalfOpenEnabled(false)
                .ignoreException(failure ->
                        saysNothingOfTheCallee(failure) || beside.stream().anyMatch(each -> each.isInstance(failure)))
                .build();
    }

    private static boolean saysNothingOfTheCallee(Throwable failure) {
        return failure instanceof InvalidMessageException
                || failure instanceof UnavailableException
                || failure instanceof StoreException
                || failure instanceof InterruptedException;
    }

    @Override
    public String name() {
        return breaker.getName();
    }

    /**
     * Returns the state. If the wait of an open breaker is over, this method makes it half open. Until then,
     * Resilience4j counts each question as a call that it did not permit.
     */
    @Override
    public State state() {
        if (lastState() == State.OPEN && tryBegin()) notBegun();
        return lastState();
    }

    private State lastState() {
        return switch (breaker.getState()) {
            case CLOSED, DISABLED, METRICS_ONLY -> State.CLOSED;
            case OPEN, FORCED_OPEN -> State.OPEN;
            case HALF_OPEN -> State.HALF_OPEN;
        };
    }

    @Override
    public boolean tryBegin() {
        return breaker.tryAcquirePermission();
    }

    @Override
    public void succeeded(Duration took) {
        breaker.onSuccess(took.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void failed(Duration took, Throwable failure) {
        breaker.onError(took.toNanos(), TimeUnit.NANOSECONDS, failure);
    }

    @Override
    public void notBegun() {
        breaker.releasePermission();
    }

    /** Returns true if this breaker counts the failure, can open, and has seen no success within the time. */
    @Override
    public boolean suspectsOutage(Throwable failure, Duration sinceLastFailure) {
        var settings = breaker.getCircuitBreakerConfig();
        var success = succeededAt;
        boolean canOpen = switch (breaker.getState()) {
            case DISABLED, METRICS_ONLY -> false;
            case CLOSED, OPEN, FORCED_OPEN, HALF_OPEN -> true;
        };
        return canOpen
                && !settings.getIgnoreExceptionPredicate().test(failure)
                && settings.getRecordExceptionPredicate().test(failure)
                && (success == null || System.nanoTime() - success >= sinceLastFailure.toNanos());
    }

    @Override
    public Runnable onChange(Runnable listener) {
        var listening = new Object(); // the same listener may register twice
        listeners.put(listening, listener);
        return () -> listeners.remove(listening);
    }

    /**
     * Makes a call, unless this breaker is open.
     *
     * @throws CircuitOpenException if this breaker is open; it has not made the call
     * @throws Exception the exception of the call
     */
    public <R> R call(Callable<R> call) throws Exception {
        if (!tryBegin()) throw new CircuitOpenException(name());
        long began = System.nanoTime();
        R result;
        try {
            result = call.call();
        } catch (Exception | Error e) {
            failed(Duration.ofNanos(System.nanoTime() - began), e);
            throw e;
        }
        succeeded(Duration.ofNanos(System.nanoTime() - began));
        return result;
    }

    /** Returns the name and the state. */
    @Override
    public String toString() {
        return name() + " " + state();
    }
}
