package dev.tidings.internal.monitoring;

import dev.tidings.Subscription;
import dev.tidings.spi.monitoring.QueueSample;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.monitoring.TidingsListener;
import dev.tidings.spi.store.Backlog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if the oldest message of a queue exceeds its age budget. It warns again when the age has doubled or halved, and
 * logs when messages are on time again. Thread-safe.
 */
public final class AgeBudgets implements TidingsListener {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** After this many samples without an answer, a queue no longer counts as late. */
    private static final int LONGEST_SILENCE = 6;

    private final Map<String, Lateness> late = new ConcurrentHashMap<>();

    /**
     * The lateness of one queue.
     *
     * @param logged the age in the last log line
     * @param silent samples since the age was known
     */
    private record Lateness(Duration age, Duration logged, int silent) {}

    /** Returns the age of the oldest message by queue, for queues that are over their budgets. */
    public Map<String, Duration> lateMessages() {
        var ages = new TreeMap<String, Duration>();
        late.forEach((queue, lateness) -> ages.put(queue, lateness.age()));
        return ages;
    }

    @Override
    public void sampled(Sample sample) {
        // An instance with a store relays lanes: if the backlogs are missing, the database does not answer.
        boolean isStoreSilent = sample.backlogs() == null && sample.lanes() != null;
        for (var queue : sample.queues()) {
            var budget = queue.ageBudget();
            if (budget != null) compare(queue, budget, sample.backlogs(), isStoreSilent);
        }
    }

    private void compare(QueueSample queue, Duration budget, @Nullable List<Backlog> backlogs, boolean isStoreSilent) {
        var name = queue.queue();
        var inQueue = queue.oldest().age();
        var age = longer(inQueue == null ? Duration.ZERO : inQueue, inStore(name, backlogs));
        if (age.compareTo(budget) > 0) late(name, budget, age);
        else if (inQueue == null || isStoreSilent) late.computeIfPresent(name, (queued, known) -> silent(known));
        else if (late.remove(name) != null)
            log.info("messages on time again, queue={} oldest={} s budget={} s", name, seconds(age), seconds(budget));
    }

    private static Duration inStore(String queue, @Nullable List<Backlog> backlogs) {
        var oldest = Duration.ZERO;
        if (backlogs == null) return oldest;
        for (var backlog : backlogs)
            if (backlog.name().equals(queue) && isLate(backlog.place()) && backlog.oldest() != null)
                oldest = longer(oldest, backlog.oldest());
        return oldest;
    }

    /** A dead letter waits for a person, and has an alert of its own. */
    private static boolean isLate(Backlog.Place place) {
        return place == Backlog.Place.RETRIES || place == Backlog.Place.BLOCKED;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private static @Nullable Lateness silent(Lateness known) {
        return known.silent() == LONGEST_SILENCE ? null : new Lateness(known.age(), known.logged(), known.silent() + 1);
    }

    private void late(String queue, Duration budget, Duration age) {
        var before = late.get(queue);
        if (before != null && !isTwice(age, before.logged()) && !isTwice(before.logged(), age)) {
            late.put(queue, new Lateness(age, before.logged(), 0));
            return;
        }
        late.put(queue, new Lateness(age, age, 0));
        log.warn("messages late, queue={} oldest={} s budget={} s", queue, seconds(age), seconds(budget));
    }

    private static boolean isTwice(Duration one, Duration other) {
        return one.compareTo(other.multipliedBy(2)) >= 0;
    }

    private static String seconds(Duration duration) {
        return String.valueOf(duration.toMillis() / 1e3);
    }
}
