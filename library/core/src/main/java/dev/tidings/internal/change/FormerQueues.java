package dev.tidings.internal.change;

import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.TidingsException;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.QueueDepth;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The broker's queues that this version does not read as its own. Used by one thread at a time. */
final class FormerQueues {
    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /** RabbitMQ logs an error for each question about a missing queue. */
    private static final Duration MISSING_FOR = Duration.ofMinutes(10);

    private final QueueAdmin queues;
    private final Environment environment;
    private final Map<String, Long> missingSince = new HashMap<>();

    FormerQueues(Broker broker, Environment environment) {
        this.queues = broker.admin().queues();
        this.environment = environment;
    }

    /** @throws ConfigurationException if the broker cannot change its queues */
    QueueAdmin admin() {
        queues.requireMoves();
        return queues;
    }

    boolean movesBacklog() {
        return queues.movesBacklog();
    }

    boolean hasConsumers(String queue) {
        return admin().hasConsumers(queue);
    }

    /** A missing queue is empty. Throws if the broker does not tell. */
    QueueDepth depthOf(String queue) {
        return Objects.requireNonNullElse(admin().provenDepthOf(queue), new QueueDepth(0, 0));
    }

    /**
     * Checks a former queue that the store does not know. That is usual in a new environment.
     *
     * @throws ConfigurationException if it has work, which nothing would continue
     */
    void requireUnused(String queue) {

        try {
            if (!queues.isInUse(queue)) {
                log.info("nothing to continue, formerly={}; this store has not recorded the queue", queue);
                return;
            }
        } catch (TidingsException e) {
            log.warn(
                    "nothing is continued, formerly={}; this store has not recorded the queue. {}",
                    queue,
                    e.getMessage());
            return;
        }
        throw new ConfigurationException(ChangeTexts.unrecorded(queue));
    }

    /** Returns false if the broker does not tell. Other parts report its outage. */
    boolean hasMessages(String queue) {
        long now = environment.nanoTime();
        missingSince.values().removeIf(since -> now - since > MISSING_FOR.toNanos());
        if (missingSince.containsKey(queue)) return false;
        try {

            var depth = queues.depthOf(queue);
            if (depth == null) missingSince.put(queue, now);
            return depth != null && depth.waiting() > 0;
        } catch (TidingsException e) {
            log.debug("depth unknown, queue={}: {}", queue, e.getMessage());
            return false;
        }
    }
}
