package dev.tidings.kafka;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The status and the conditions of one client. Thread-safe. */
final class ClientState {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final String PRODUCER = "producer";

    private final Map<String, BrokerCondition> conditions = new ConcurrentSkipListMap<>();
    private volatile BrokerStatus status = new BrokerStatus.Stopped();

    BrokerStatus status() {
        var refusal = conditions.get(PRODUCER);
        return refusal != null && isConnected()
                ? new BrokerStatus.Disconnected("the producer cannot log in: " + refusal.reason())
                : status;
    }

    /** Returns true even if the producer is refused, because the consumers go on. */
    boolean isConnected() {
        return status instanceof BrokerStatus.Connected;
    }

    synchronized void started() {
        status = new BrokerStatus.Disconnected("not connected yet");
    }

    synchronized void connected(String servers) {
        if (!(status instanceof BrokerStatus.Disconnected)) return;
        status = new BrokerStatus.Connected("Kafka at " + servers);
        log.info("connected to Kafka at {}", servers);
    }

    synchronized void disconnected(String reason) {
        if (isConnected()) log.warn("disconnected from Kafka; retrying: {}", reason);
        if (!(status instanceof BrokerStatus.Stopped)) status = new BrokerStatus.Disconnected(reason);
    }

    synchronized void stopped() {
        status = new BrokerStatus.Stopped();
    }

    void producerRefused(String reason) {
        report(new BrokerCondition(PRODUCER, reason, "Check the credentials and the properties of the producer."));
    }

    boolean isProducerRefused() {
        return conditions.containsKey(PRODUCER);
    }

    void producerAdmitted() {
        resolve(PRODUCER);
    }

    void report(BrokerCondition condition) {
        if (status instanceof BrokerStatus.Stopped) return;
        if (!condition.equals(conditions.put(condition.about(), condition)))
            log.error("the broker refuses {}", condition);
    }

    void resolve(String about) {
        conditions.remove(about);
    }

    List<BrokerCondition> conditions() {
        return status instanceof BrokerStatus.Stopped ? List.of() : List.copyOf(conditions.values());
    }
}
