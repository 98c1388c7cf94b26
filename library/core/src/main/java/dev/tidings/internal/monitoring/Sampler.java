package dev.tidings.internal.monitoring;

import dev.tidings.BrokerStatus;
import dev.tidings.CircuitBreaker;
import dev.tidings.Trouble;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.monitoring.QueueSample;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.store.Backlog;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples the state of the instance for the listeners every ten seconds, so that reading a metric costs no query. */
public final class Sampler implements Chore {

    private static final Logger log = LoggerFactory.getLogger(Sampler.class);

    private static final Duration EVERY = Duration.ofSeconds(10);

    /** A little more than the store allows its query. */
    private static final Duration PATIENCE = Duration.ofSeconds(6);

    private final Listeners listeners;
    private final Sources sources;
    private final Environment environment;
    private final Map<String, HeadAge> heads = new HashMap<>();

    /**
     * The sources of a sample.
     *
     * @param store null without one
     */
    public record Sources(
            Broker broker,
            @Nullable StoreParts store,
            Supplier<List<ConsumerState>> consumers,
            HandlerWatch watch,
            Supplier<@Nullable Integer> lanes,
            Function<Duration, List<Trouble>> troubles,
            Supplier<Set<String>> formerQueues) {}

    public Sampler(Listeners listeners, Sources sources, Environment environment) {
        this.listeners = listeners;
        this.sources = sources;
        this.environment = environment;
    }

    private record Look(
            BrokerStatus broker,
            List<QueueSample> queues,
            @Nullable List<Backlog> backlogs,
            @Nullable Integer lanes,
            List<Trouble> troubles,
            Set<String> formerQueues)
            implements Sample {}

    private record QueueLook(
            String queue,
            int busyHandlers,
            int stuckHandlers,
            CircuitBreaker.@Nullable State circuitBreaker,
            @Nullable Long waiting,
            Age oldest,
            @Nullable Duration ageBudget)
            implements QueueSample {}

    @Override
    public Duration longestPause() {
        return EVERY;
    }

    @Override
    public Duration run() {
        var troubles = sources.troubles().apply(PATIENCE);
        listeners.sampled(new Look(
                sources.broker().status(),
                queues(),
                backlogs(),
                sources.lanes().get(),
                troubles,
                sources.formerQueues().get()));
        return EVERY;
    }

    private List<QueueSample> queues() {
        var consumers = sources.consumers().get();
        var depths = sources.broker()
                .depths(consumers.stream().map(ConsumerState::queue).toList());
        var filled = depths.entrySet().stream()
                .filter(each -> each.getValue().waiting() > 0)
                .map(Map.Entry::getKey)
                .toList();
        var ages =
                filled.isEmpty() ? Map.<String, Duration>of() : sources.broker().ages(filled);
        var now = environment.now();
        boolean isInOrder = sources.broker().capabilities().contains(Broker.Capability.QUEUE_ORDER);
        var stuck = sources.watch().stuck();
        return consumers.stream()
                .<QueueSample>map(consumer -> {
                    var depth = depths.get(consumer.queue());
                    var head = heads.computeIfAbsent(consumer.queue(), queue -> new HeadAge());
                    var told = ages.get(consumer.queue());
                    consumer.lastEmpty().sampled(now, depth);
                    return new QueueLook(
                            consumer.queue(),
                            consumer.busyHandlers(),
                            stuck.getOrDefault(consumer.queue(), 0),
                            consumer.circuitBreaker(),
                            depth == null ? null : depth.waiting(),
                            isInOrder
                                    ? head.at(now, consumer.held(), depth, told)
                                    : head.ofPartitions(now, consumer.held(), depth, told),
                            consumer.ageBudget());
                })
                .toList();
    }

    /** Returns null if the database does not answer. The rest of the sample matters most then. */
    private @Nullable List<Backlog> backlogs() {
        var store = sources.store();
        if (store == null) return null;
        try {
            return store.backlogs();
        } catch (RuntimeException e) {
            log.debug("cannot read the backlogs: {}", e.toString());
            return null;
        }
    }
}
