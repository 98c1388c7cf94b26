package dev.tidings.kafka.internal.consumer;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.cluster.Cluster;
import dev.tidings.kafka.internal.registry.Registry;
import dev.tidings.spi.Topology;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the records of one fetch that a queue gets. It goes by the shared bindings, and skips a record only after it
 * has read them anew. So an old instance cannot skip a type that a new one has just bound. Used by one thread.
 */
final class BindingFilter {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    enum Verdict {
        DELIVER,
        SKIP,
        /** The bindings cannot be read now. */
        UNKNOWN
    }

    private record Route(String topic, String key) {}

    private final String queue;
    private final Cluster cluster;
    private final Topology declared;
    private final Map<Route, Verdict> verdicts = new HashMap<>();
    private @Nullable Verdict ifUnbound; // null before the read

    BindingFilter(String queue, Cluster cluster, Topology declared) {
        this.queue = queue;
        this.cluster = cluster;
        this.declared = declared;
    }

    /** A record of another program has no routing key, so each queue of its topic gets it. */
    Verdict judge(String topic, @Nullable String key) {
        return key == null ? Verdict.DELIVER : verdicts.computeIfAbsent(new Route(topic, key), this::verdictOn);
    }

    private Verdict verdictOn(Route route) {
        if (isBound(route)) return Verdict.DELIVER;
        var otherwise = ifUnbound == null ? readAnew() : ifUnbound;
        ifUnbound = otherwise;
        return isBound(route) || isLostByTable(route) ? Verdict.DELIVER : otherwise;
    }

    private boolean isBound(Route route) {
        return cluster.registry().isBound(queue, route.topic(), route.key());
    }

    /** A restored database lacks the latest bindings until the supervisor's next repair. */
    private boolean isLostByTable(Route route) {
        return !cluster.registryLog().isShared()
                && declared.bindings().stream()
                        .anyMatch(each -> each.queue().equals(queue)
                                && each.exchange().equals(route.topic())
                                && Registry.matches(each.pattern(), route.key()));
    }

    private Verdict readAnew() {
        try {
            cluster.registryLog().refresh();
            return Verdict.SKIP;
        } catch (RetriableException e) {
            log.debug("cannot read the bindings, queue={}: {}", queue, Calls.reasonOf(e));
            return Verdict.UNKNOWN;
        }
    }
}
