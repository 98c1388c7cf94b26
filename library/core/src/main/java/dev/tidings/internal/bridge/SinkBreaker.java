package dev.tidings.internal.bridge;

import dev.tidings.CircuitBreaker;
import dev.tidings.Message;
import dev.tidings.Trouble;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.internal.consumer.failure.FailureReport;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The circuit breaker of a forwarder, and its knowledge of the failing events. It keeps a backlog on the broker during an
 * outage. Only the first failure of an event counts, so a few events that always fail do not stop the others. The forwarder
 * reports the results itself, because it knows the event. Thread-safe.
 */
final class SinkBreaker implements CircuitBreaker {

    private static final int EVENTS_TO_OPEN = 5;
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);
    private static final Duration LONGEST_ASKED_PAUSE = Duration.ofMinutes(5);

    /** After so long, another instance or a person has probably dealt with a failing event. */
    private static final Duration FORGET_AFTER = Duration.ofMinutes(2);

    /** Stored events are due at once. Those that always fail must leave the broker's events time to test the sink. */
    private static final Duration FOR_NEW_EVENTS = Duration.ofSeconds(3);

    static final int MOST_FAILING = 1_000;

    final String queue;
    private final Environment environment;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    // Guarded by this.
    private final Map<String, Failing> failing = new HashMap<>();
    private String reason = "";
    private int failedInARow;
    private @Nullable Duration pause; // null while closed
    private long openUntil;

    /** @param due when its next send is expected */
    private record Failing(Instant published, long since, long due) {}

    SinkBreaker(String queue, Environment environment) {
        this.queue = queue;
        this.environment = environment;
    }

    private static String keyOf(Message<?> event) {
        return event.source() + " " + event.id();
    }

    /** Reports that the sink has taken or refused an event. */
    void answered(Message<?> event) {
        synchronized (this) {
            if (!failing.isEmpty()) failing.remove(keyOf(event));
            failedInARow = 0;
            if (current() != State.HALF_OPEN) return; // a send from before the outage proves nothing
            pause = null;
        }
        listeners.forEach(Runnable::run);
    }

    /**
     * Returns for how long the event has failed.
     *
     * @param asked the pause that the other side has asked for
     */
    Duration failed(Message<?> event, Throwable failure, Duration asked) {
        long now = environment.nanoTime();
        Failing before;
        boolean opens;
        synchronized (this) {
            reason = reasonOf(failure);
            before = failing.get(keyOf(event));
            if (before == null) add(event, now);
            boolean counts = before == null || !asked.isZero() || now - openUntil > FOR_NEW_EVENTS.toNanos();
            opens = (current() == State.HALF_OPEN && counts) || (pause == null && failedInARow >= EVENTS_TO_OPEN);
            if (opens) open(asked, now);
        }
        if (opens) listeners.forEach(Runnable::run);
        return Duration.ofNanos(before == null ? 0 : now - before.since());
    }

    private void add(Message<?> event, long now) {
        failedInARow++;
        var time = event.time();
        boolean isKnown = time.isAfter(Message.UNKNOWN_TIME) && time.isBefore(environment.now());
        if (failing.size() < MOST_FAILING)
            failing.put(keyOf(event), new Failing(isKnown ? time : environment.now(), now, now));
    }

    private void open(Duration asked, long now) {
        var next = pause == null ? FIRST_PAUSE : Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
        pause = next;
        failedInARow = 0;
        openUntil = now + Math.max(next.toNanos(), Math.min(asked.toNanos(), LONGEST_ASKED_PAUSE.toNanos()));
    }

    private static String reasonOf(Throwable failure) {
        var name = failure.getClass().getSimpleName();
        var detail = FailureReport.detailOf(failure);
        return detail.contains(name) ? detail : name + ": " + detail;
    }

    /** Takes over an event whose delay an earlier instance has stored. It may be hours until its next send. */
    synchronized void inherit(WaitingMessage waiting) {
        var due = waiting.dueAt();
        var failure = waiting.failure();
        if (due == null || failure == null) return;
        long now = environment.nanoTime();
        failing.putIfAbsent(
                waiting.message().source() + " " + waiting.message().id(),
                new Failing(
                        failure.first(),
                        now,
                        now + Duration.between(environment.now(), due).toNanos()));
        if (reason.isEmpty()) reason = failure.detail();
    }

    /** Notes when a failed event comes again. */
    synchronized void expect(Message<?> event, Duration delay) {
        long due = environment.nanoTime() + delay.toNanos();
        failing.computeIfPresent(keyOf(event), (key, known) -> new Failing(known.published(), known.since(), due));
    }

    /** Returns null if no event fails. The oldest failing event is the head of the backlog. */
    synchronized @Nullable Trouble trouble() {
        long now = environment.nanoTime();
        if (pause == null) failing.values().removeIf(each -> now - each.due() > FORGET_AFTER.toNanos());
        return failing.values().stream()
                .map(Failing::published)
                .min(Instant::compareTo)
                .map(oldest -> new Trouble(
                        TroubleKind.SINK_FAILS.code(),
                        queue,
                        failing.size(),
                        Duration.between(oldest, environment.now()),
                        reason))
                .orElse(null);
    }

    synchronized boolean isClosed() {
        return pause == null;
    }

    private State current() {
        if (pause == null) return State.CLOSED;
        return environment.nanoTime() - openUntil < 0 ? State.OPEN : State.HALF_OPEN;
    }

    /** Closes if no event has come to test the sink with. The queue's consumer asks every second. */
    @Override
    public State state() {
        synchronized (this) {
            if (pause == null || environment.nanoTime() - openUntil < FORGET_AFTER.toNanos()) return current();
            pause = null;
        }
        listeners.forEach(Runnable::run);
        return State.CLOSED;
    }

    @Override
    public String name() {
        return "sink";
    }

    @Override
    public boolean tryBegin() {
        return state() != State.OPEN;
    }

    @Override
    public void succeeded(Duration took) {}

    @Override
    public void failed(Duration took, Throwable failure) {}

    @Override
    public void notBegun() {}

    @Override
    public Runnable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
