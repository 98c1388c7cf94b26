package dev.tidings.internal.monitoring;

import dev.tidings.BrokerStatus;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.QueueDepth;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The age of the oldest message of each queue. If the broker keeps the order of a queue, a consumer that fetches holds
 * the oldest messages itself. Then only a pause or an open circuit breaker causes a question to the broker. Used by one
 * thread.
 */
public final class QueueAges {

    private static final QueueDepth EMPTY = new QueueDepth(0, 1);

    private final Broker broker;
    private final Supplier<List<ConsumerState>> consumers;
    private final Environment environment;
    private final Map<String, HeadAge> heads = new HashMap<>();

    public QueueAges(Broker broker, Supplier<List<ConsumerState>> consumers, Environment environment) {
        this.broker = broker;
        this.consumers = consumers;
        this.environment = environment;
    }

    /** Returns the ages by queue, without the unknown ones. */
    public Map<String, Duration> now() {
        var states = consumers.get();
        boolean isConnected = broker.status() instanceof BrokerStatus.Connected;
        boolean isInOrder = broker.capabilities().contains(Broker.Capability.QUEUE_ORDER);
        var asked = states.stream()
                .filter(each -> isConnected && (each.isShut() || !isInOrder))
                .map(ConsumerState::queue)
                .toList();
        var depths = asked.isEmpty() ? Map.<String, QueueDepth>of() : broker.depths(asked);
        boolean isAnyWaiting = depths.values().stream().anyMatch(each -> each.waiting() > 0);
        var told = isAnyWaiting ? broker.ages(asked) : Map.<String, Duration>of();
        var now = environment.now();
        var ages = new HashMap<String, Duration>();
        for (var state : states) {
            var queue = state.queue();
            var depth = isConnected && isInOrder && !state.isShut() ? EMPTY : depths.get(queue);
            var head = heads.computeIfAbsent(queue, name -> new HeadAge());
            var oldest = isInOrder
                    ? head.at(now, state.held(), depth, told.get(queue))
                    : head.ofPartitions(now, state.held(), depth, told.get(queue));
            var age = oldest.age();
            if (age != null) ages.put(queue, age);
        }
        return ages;
    }
}
