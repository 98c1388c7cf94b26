package dev.tidings.internal.description;

import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.monitoring.MessageCounts;
import dev.tidings.internal.store.TrendRecords;
import dev.tidings.internal.store.TrendRecords.Measurement;
import dev.tidings.internal.store.TrendRecords.QueueCount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the queues every ten seconds, and reports to the store: at once if there is news, and otherwise every
 * minute. A failure never stops the service. The start uses it, and then only the housekeeper.
 */
public final class TrendReporter implements Chore {

    private static final Logger log = LoggerFactory.getLogger(TrendReporter.class);

    private static final Duration EVERY = Duration.ofSeconds(10);

    /** An idle instance reports when it has this many measurements. No report has more, so each is short. */
    private static final int PER_REPORT = 6;

    /** In a longer outage, the older measurements are merged. Their counts stay, and their times get coarser. */
    static final int MOST_KEPT = 240;

    private static final QueueCount NOTHING = new QueueCount(0, 0, 0, Duration.ZERO);

    private final TrendRecords records;
    private final TrendRecords.Instance instance;
    private final MessageCounts counts;
    private final Supplier<Map<String, Duration>> ages;
    private final LongSupplier nanoTime;
    private final List<Taken> waiting = new ArrayList<>();

    /** The store may have this report already, so it is repeated unchanged and with the same number. */
    private List<Taken> unconfirmed = List.of();

    private long number;
    private long dueAt;
    private boolean hasWarned;
    private boolean isFailing;

    private record Taken(long at, Map<String, QueueCount> queues) {}

    /** @param ages by queue, without the unknown ones */
    public TrendReporter(
            TrendRecords records,
            TrendRecords.Instance instance,
            MessageCounts counts,
            Supplier<Map<String, Duration>> ages,
            LongSupplier nanoTime) {
        this.records = records;
        this.instance = instance;
        this.counts = counts;
        this.ages = ages;
        this.nanoTime = nanoTime;
    }

    /** Must run before the relay starts, because a relay without a report makes the trends count as partial. */
    public void start(boolean isDatabaseUp) {
        measure(nothingHeld());
        if (isDatabaseUp) report(false);
        else isFailing = true;
    }

    /** Measures and reports if that is due. Returns the time until the next call. */
    @Override
    public Duration run() {
        long left = dueAt - nanoTime.getAsLong();
        if (left > 0) return Duration.ofNanos(left);
        measure(knownAges());
        if (isFailing
                || waiting.size() >= PER_REPORT
                || !waiting.getLast().queues().isEmpty()) report(false);
        return EVERY;
    }

    @Override
    public void end() {
        measure(nothingHeld());
        report(true);
    }

    /** Before its start and after its stop, the instance holds no message. Each other age replaces a zero. */
    private Map<String, Duration> nothingHeld() {
        return instance.queues().stream().collect(Collectors.toMap(queue -> queue, queue -> Duration.ZERO));
    }

    private Map<String, Duration> knownAges() {
        try {
            var known = new HashMap<>(ages.get());
            // Without its database a consumer stops fetching, so it may hold nothing although messages wait.
            if (isFailing) known.values().removeIf(Duration::isZero);
            return known;
        } catch (RuntimeException e) {
            log.debug("ages of queues unknown: {}", e.toString());
            return Map.of();
        }
    }

    private void measure(Map<String, Duration> oldest) {
        var queues = new HashMap<String, QueueCount>();
        for (var queue : instance.queues()) {
            var count = counts.of(queue).take(oldest.get(queue));
            if (!count.equals(NOTHING)) queues.put(queue, count);
        }
        if (waiting.size() == MOST_KEPT) mergeClosest();
        long now = nanoTime.getAsLong();
        waiting.add(new Taken(now, queues));
        dueAt = now + EVERY.toNanos();
    }

    /** Merges the two neighbours that cover the shortest time, so that the measurements stay evenly spread. */
    private void mergeClosest() {
        int closest = 1;
        for (int i = 2; i < waiting.size() - 1; i++) if (gapWithout(i) < gapWithout(closest)) closest = i;
        var earlier = waiting.remove(closest);
        var later = waiting.get(closest);
        earlier.queues().forEach((queue, count) -> later.queues().merge(queue, count, TrendReporter::sum));
    }

    private long gapWithout(int index) {
        return waiting.get(index + 1).at() - waiting.get(index - 1).at();
    }

    private static QueueCount sum(QueueCount one, QueueCount other) {
        var oldest = one.oldest();
        if (oldest == null || (other.oldest() != null && other.oldest().compareTo(oldest) > 0)) oldest = other.oldest();
        return new QueueCount(
                one.handled() + other.handled(), one.failed() + other.failed(), one.parked() + other.parked(), oldest);
    }

    private void report(boolean isLast) {
        try {
            if (!unconfirmed.isEmpty()) send(false);
            while (!waiting.isEmpty()) {
                var first = waiting.subList(0, Math.min(waiting.size(), PER_REPORT));
                unconfirmed = List.copyOf(first);
                first.clear();
                number++;
                send(isLast && waiting.isEmpty());
            }
            isFailing = false;
            hasWarned = false;
        } catch (UnavailableException e) { // other parts log the outage
            isFailing = true;
            log.debug("counts not recorded yet, source={}: {}", instance.source(), e.getMessage());
        } catch (RuntimeException e) {
            isFailing = true;
            if (!hasWarned && !isLast)
                log.warn(
                        "counts not recorded, source={}; the trends miss this instance. If a right is missing, see"
                                + " docs/operations/least-privileges.md: {}",
                        instance.source(),
                        e.toString());
            hasWarned = true;
        }
    }

    private void send(boolean isLast) {
        long now = nanoTime.getAsLong();
        var measurements = unconfirmed.stream()
                .map(each -> new Measurement(Duration.ofNanos(now - each.at()), each.queues()))
                .toList();
        records.report(instance, number, measurements, isLast);
        unconfirmed = List.of();
    }
}
