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
 * The age of the oldest message of each queue. A consumer that fetches holds the oldest messages itself, so only a
 * pause or an open circuit breaker causes a question to the broker. Used by one thread.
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
        var shut = states.stream()
                .filter(each -> isConnected && each.isShut())
                .map(ConsumerState::queue)
                .toList();
        var depths = shut.isEmpty() ? Map.<String, QueueDepth>of() : broker.depths(shut);
        boolean isAnyWaiting = depths.values().stream().anyMatch(each -> each.waiting() > 0);
        var told = isAnyWaiting ? broker.ages(shut) : Map.<String, Duration>of();
        var now = environment.now();
        var ages = new HashMap<String, Duration>();
        for (var state : states) {
            var queue = state.queue();
            var depth = isConnected && !state.isShut() ? EMPTY : depths.get(queue);
            var head = heads.computeIfAbsent(queue, name -> new HeadAge());
            var age = head.at(now, state.held(), depth, told.get(queue)).age();
            if (age != null) ages.put(queue, age);
        }
        return ages;
    }
}
