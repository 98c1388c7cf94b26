package dev.tidings.kafka.internal.client;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.kafka.KafkaBroker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The status and the conditions of one client. Thread-safe. */
public final class ClientState {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final String PRODUCER = "producer";

    private final Map<String, BrokerCondition> conditions = new ConcurrentSkipListMap<>();
    private volatile BrokerStatus status = new BrokerStatus.Stopped();

    public BrokerStatus status() {
        var refusal = conditions.get(PRODUCER);
        return refusal != null && isConnected()
                ? new BrokerStatus.Disconnected("the producer cannot log in: " + refusal.reason())
                : status;
    }

    /** Returns true even if the producer is refused, because the consumers go on. */
    public boolean isConnected() {
        return status instanceof BrokerStatus.Connected;
    }

    public synchronized void started() {
        status = new BrokerStatus.Disconnected("not connected yet");
    }

    public synchronized void connected(String servers) {
        if (!(status instanceof BrokerStatus.Disconnected)) return;
        status = new BrokerStatus.Connected("Kafka at " + servers);
        log.info("connected to Kafka at {}", servers);
    }

    public synchronized void disconnected(String reason) {
        if (isConnected()) log.warn("disconnected from Kafka; retrying: {}", reason);
        if (!(status instanceof BrokerStatus.Stopped)) status = new BrokerStatus.Disconnected(reason);
    }

    public synchronized void stopped() {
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

    public void report(BrokerCondition condition) {
        if (status instanceof BrokerStatus.Stopped) return;
        if (!condition.equals(conditions.put(condition.about(), condition)))
            log.error("the broker refuses {}", condition);
    }

    public void resolve(String about) {
        conditions.remove(about);
    }

    public List<BrokerCondition> conditions() {
        return status instanceof BrokerStatus.Stopped ? List.of() : List.copyOf(conditions.values());
    }
}
