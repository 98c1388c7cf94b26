package dev.tidings.internal.monitoring;

import dev.tidings.spi.Broker;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.monitoring.QueueSample.Age;
import dev.tidings.spi.monitoring.QueueSample.Certainty;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the age of the first message of a queue from successive samples. AMQP cannot ask for it, and to fetch the
 * message would change its place or count as a delivery. Used by one thread.
 */
final class HeadAge {

    /** The time between two samples. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    /** The earliest time at which the first message may have been published. Null if unknown. */
    private @Nullable Instant since;

    /** The number of waiting messages that the broker reported last. */
    private long waited;

    private @Nullable Instant lastZero;

    /** Whether the only consumer that the broker knows is this instance. */
    private boolean isOnlyOurs;

    /**
     * @param held the messages that this instance has: the running ones first
     * @param depth null if the broker does not answer
     */
    Age at(Instant now, List<HeldMessage> held, @Nullable QueueDepth depth) {
        if (!held.isEmpty()) {
            isOnlyOurs = depth == null ? isOnlyOurs : depth.consumers() == 1;
            return ofHeld(now, held);
        }
        if (depth == null) return Age.UNKNOWN;
        return depth.waiting() == 0 ? atZero(now, depth.consumers()) : waiting(now, depth);
    }

    /** @param told the age of the first waiting message; null if the broker does not report it */
    Age at(Instant now, List<HeldMessage> held, @Nullable QueueDepth depth, @Nullable Duration told) {
        var own = at(now, held, depth);
        if (told == null) return own;
        boolean holdsOlder = !held.isEmpty() && own.age() != null && own.age().compareTo(told) > 0;
        return holdsOlder ? own : new Age(told, Certainty.EXACT);
    }

    /**
     * Returns the age in a queue without {@link Broker.Capability#QUEUE_ORDER}. Any partition may have the oldest message,
     * so the held ones only give a lower bound.
     */
    Age ofPartitions(Instant now, List<HeldMessage> held, @Nullable QueueDepth depth, @Nullable Duration told) {
        if (told != null) return at(now, held, depth, told);
        if (depth != null && depth.waiting() == 0) return held.isEmpty() ? Age.NONE : ofHeld(now, held);
        var atLeast = ofHeld(now, held).age();
        return atLeast != null && atLeast.compareTo(FRESH) > 0 ? new Age(atLeast, Certainty.ESTIMATE) : Age.UNKNOWN;
    }

    private Age ofHeld(Instant now, List<HeldMessage> held) {
        Instant told = null;
        Instant guessed = null;
        boolean hasUndated = false;
        for (var message : held) {
            var published = message.published(now);
            // A message that nobody has decoded has not begun, so it came after the running ones.
            if (published == null && message.eventTime() == null && told != null) continue;
            if (published != null) told = earlier(told, published);
            else if (message.notBefore() != null) guessed = earlier(guessed, message.notBefore());
            else hasUndated = true;
        }
        var oldest = guessed == null ? told : earlier(told, guessed);
        since = hasUndated ? null : oldest;
        if (oldest == null) return Age.UNKNOWN;
        var age = between(oldest, now);
        // A message without a date may be older still. It must neither look fresh, nor hide that another is late.
        if (hasUndated) return age.compareTo(FRESH) > 0 ? new Age(age, Certainty.ESTIMATE) : Age.UNKNOWN;
        return new Age(age, oldest.equals(told) ? Certainty.EXACT : Certainty.ESTIMATE);
    }

    private static Instant earlier(@Nullable Instant one, Instant other) {
        return one != null && one.isBefore(other) ? one : other;
    }

    /** Distrusts a zero without consumers, because a queue without a leader reports the same. */
    private Age atZero(Instant now, int consumers) {
        lastZero = now;
        if (consumers == 0 && waited > 0) return Age.UNKNOWN;
        waited = 0;
        since = now;
        return Age.NONE;
    }

    private Age waiting(Instant now, QueueDepth depth) {
        boolean wasEmptied = lastZero != null && depth.waiting() < waited;
        if (wasEmptied) since = lastZero; // fewer messages than before: the zero was true
        lastZero = null;
        waited = depth.waiting();
        isOnlyOurs &= depth.consumers() == 1;
        // Another consumer may have the first message, so its age is unknown.
        if (depth.consumers() > 0 && !isOnlyOurs) since = null;
        return since == null ? Age.UNKNOWN : new Age(between(since, now), Certainty.ESTIMATE);
    }

    private static Duration between(Instant then, Instant now) {
        return then.isBefore(now) ? Duration.between(then, now) : Duration.ZERO;
    }
}
