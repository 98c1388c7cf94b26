package dev.tidings.internal.trouble;

import dev.tidings.BrokerStatus;
import dev.tidings.Trouble;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The troubles of the broker, and those that the depths and ages of an instance's queues show. Thread-safe. */
final class QueueTroubles {

    private static final String DEAD_LETTERS = ".dlq";

    /** The broker logs an error for each question about a missing queue. */
    private static final Duration MISSING_FOR = Duration.ofMinutes(2);

    private final Broker broker;
    private final List<String> queues;
    private final Environment environment;
    private final Map<String, Long> missingSince = new ConcurrentHashMap<>();

    /** @param declared the lasting queues of the subscriptions, with their dead letter queues */
    QueueTroubles(Broker broker, Set<String> declared, Environment environment) {
        this.broker = broker;
        this.queues = declared.stream()
                .filter(queue -> declared.contains(queue + DEAD_LETTERS))
                .sorted()
                .toList();
        this.environment = environment;
    }

    List<Trouble> find() {
        var troubles = new ArrayList<>(ofQueues());
        troubles.addAll(broker.troubles());
        return troubles;
    }

    private List<Trouble> ofQueues() {
        if (queues.isEmpty()) return List.of();
        long now = environment.nanoTime();
        missingSince.values().removeIf(since -> now - since > MISSING_FOR.toNanos());
        var asked = new ArrayList<>(queues);
        for (var queue : queues) if (!missingSince.containsKey(queue)) asked.add(queue + DEAD_LETTERS);
        var depths = broker.depths(asked);
        // A lost connection ends the questions, and says nothing about the rest.
        boolean isConnected = broker.status() instanceof BrokerStatus.Connected;
        var troubles = new ArrayList<Trouble>();
        var busy = new ArrayList<String>();
        for (var queue : queues) {
            var depth = depths.get(queue);
            var dead = depths.get(queue + DEAD_LETTERS);
            if (depth != null && depth.consumers() == 0)
                troubles.add(TroubleKind.QUEUE_UNCONSUMED.at(queue, 1, "waiting messages: " + depth.waiting()));
            if (depth != null && depth.consumers() > 0 && depth.waiting() > 0) busy.add(queue);
            if (dead != null && dead.waiting() > 0)
                troubles.add(TroubleKind.BROKER_DEAD_LETTERS.at(queue, dead.waiting(), ""));
            if (dead == null && depth != null && isConnected) missingSince.putIfAbsent(queue, now);
        }
        if (!busy.isEmpty())
            broker.ages(busy).forEach((queue, age) -> {
                if (age.compareTo(TroubleKind.LATE_AFTER) > 0) troubles.add(TroubleKind.QUEUE_LATE.late(queue, 1, age));
            });
        return troubles;
    }
}
