package dev.tidings.spring.test;

import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import dev.tidings.CircuitBreaker;
import dev.tidings.Tidings;
import dev.tidings.spring.test.Finding.Busy;
import dev.tidings.spring.test.Finding.Failed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** Waits until a context has no work left that it can do by itself. Thread-safe. */
final class Settling {

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(5);
    private static final int MOST_LINES = 20;

    private final Tidings tidings;
    private final RecordingBroker broker;
    private final @Nullable TestTables tables;
    private final RunningWork work;
    private final Loops loops;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    Settling(Tidings tidings, RecordingBroker broker, @Nullable TestTables tables, RunningWork work, Loops loops) {
        this.tidings = tidings;
        this.broker = broker;
        this.tables = tables;
        this.work = work;
        this.loops = loops;
    }

    /** Waits as {@link #awaitRest} does, and throws if it finds failures that it has not thrown before. */
    void awaitSuccess() {
        var failures = awaitRest().stream()
                .filter(finding -> finding instanceof Failed failed && reported.add(failed.key()))
                .toList();
        if (failures.isEmpty()) return;
        var causes = new ArrayList<Throwable>();
        for (var failure : failures) {
            var cause = work.describedBy(failure.text(), causes);
            if (cause != null) causes.add(cause);
        }
        var error = new AssertionError(
                "Not all was handled:" + lines(failures), causes.isEmpty() ? null : causes.getFirst());
        causes.stream().skip(1).limit(MOST_LINES).forEach(error::addSuppressed);
        throw error;
    }

    /** Returns the failures that are left when no work runs or is due. */
    List<Finding> awaitRest() {
        return awaitRest(() -> behindShutGates(findings()));
    }

    /**
     * Waits until the look finds something.
     *
     * @param missing describes its absence
     */
    <T> T awaitFound(Supplier<Optional<T>> look, Supplier<String> missing) {
        awaitRest(() -> look.get().isPresent() ? List.of() : List.of(new Busy(missing.get(), "", "")));
        return look.get().orElseThrow();
    }

    /** Ends the work of a test, and removes all that it has left. */
    void clear() {
        broker.discardDuring(() -> {
            try {
                awaitRest(this::leftovers);
            } finally {
                if (tables != null) tables.clear();
                reported.clear();
                work.clear();
            }
        });
    }

    /** Queues must become empty even behind a shut gate, because their consumer may still move messages to the store. */
    private List<Finding> leftovers() {
        var all = new ArrayList<>(behindShutGates(findings()));
        all.addAll(broker.findings(tables != null));
        return all;
    }

    private List<Finding> awaitRest(Supplier<List<Finding>> look) {
        var last = new AtomicReference<List<Finding>>(List.of());
        try {
            return await().pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(BETWEEN_LOOKS)
                    .until(look::get, findings -> {
                        last.set(findings);
                        return !wakeLoops(findings);
                    });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "The work did not end within Awaitility's default timeout:" + lines(last.get()),
                    work.newestException());
        }
    }

    /** Returns whether any work continues. */
    private boolean wakeLoops(List<Finding> findings) {
        for (var finding : findings)
            if (finding instanceof Busy busy && !busy.loop().isEmpty()) loops.wake(busy.loop());
        return findings.stream().anyMatch(Busy.class::isInstance);
    }

    /**
     * Work enters its next place before it leaves the last one. So if the queues are empty before the tables are read,
     * and nothing is published until afterwards, no work can hide between the two.
     */
    private List<Finding> findings() {
        long before = broker.publishes();
        var findings = new ArrayList<>(broker.findings(tables != null));
        if (tables != null) findings.addAll(tables.findings());
        for (var thread : work.others()) findings.add(new Busy(thread.getName() + " is in a transaction", "", ""));
        if (broker.publishes() != before) findings.add(new Busy("new messages keep coming", "", ""));
        return findings;
    }

    /** Work behind a pause or an open circuit breaker does not continue by itself. */
    private List<Finding> behindShutGates(List<Finding> findings) {
        if (findings.stream()
                .noneMatch(each -> each instanceof Busy busy && !busy.queue().isEmpty())) return findings;
        var shut = shutGates();
        return findings.stream()
                .map(each -> each instanceof Busy busy && shut.containsKey(busy.queue())
                        ? new Failed(busy.text() + ": " + shut.get(busy.queue()), busy.text())
                        : each)
                .toList();
    }

    private Map<String, String> shutGates() {
        var shut = new HashMap<String, String>();
        tidings.circuitBreakers().forEach((queue, state) -> {
            if (state == CircuitBreaker.State.OPEN) shut.put(queue, "the circuit breaker is open");
        });
        if (tables != null) for (var queue : tables.pausedQueues()) shut.put(queue, "the subscription is paused");
        return shut;
    }

    private static String lines(List<Finding> findings) {
        var more = findings.size() > MOST_LINES ? "\n- and " + (findings.size() - MOST_LINES) + " more" : "";
        return findings.stream()
                        .limit(MOST_LINES)
                        .map(each -> "\n- " + each.text())
                        .collect(joining())
                + more;
    }
}
