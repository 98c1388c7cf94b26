package dev.tidings.rabbitmq;

import dev.tidings.BrokerCondition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current refusals of the broker. Logs the beginning of each condition, a change of its reason, and its end.
 * Thread-safe.
 */
final class Conditions {

    private static final Logger log = LoggerFactory.getLogger(Conditions.class);

    private final Map<String, BrokerCondition> lasting = new TreeMap<>(); // by {@code about}; guarded by this

    synchronized void report(BrokerCondition condition) {
        var known = lasting.put(condition.about(), condition);
        if (!condition.equals(known)) log.error("{}", condition);
    }

    /** Ends a condition, because an attempt succeeded. */
    synchronized void resolve(String about) {
        if (lasting.remove(about) != null) log.info("{}: in order again", about);
    }

    /** Ends a condition without a log line, because nobody needs the resource any more. */
    synchronized void forget(String about) {
        lasting.remove(about);
    }

    synchronized List<BrokerCondition> lasting() {
        return List.copyOf(lasting.values());
    }
}
