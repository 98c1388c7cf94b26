package dev.tidings.kafka.internal.cluster;

import dev.tidings.ConfigurationException;
import dev.tidings.internal.broker.DeclaredTypes;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.records.Keys;
import dev.tidings.kafka.internal.registry.StoredForm;
import dev.tidings.kafka.internal.registry.StoredForm.KeyType;
import dev.tidings.spi.MessageTypes;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The type of the keys of each topic. One message type declares it, and all others follow, also those of other services
 * and waiting messages. It outlasts its declaration, so a rollback moves no key. Declarations that
 * contradict each other fail the start. Thread-safe.
 */
public final class KeyTypes implements DeclaredTypes {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    private static final String CONSEQUENCE =
            ". A subject that has both types of keys can reach two partitions, and lose its order. Declare one type.";

    private final Cluster cluster;
    private final Map<String, String> declared = new ConcurrentHashMap<>();
    private final Set<String> recordedOnce = ConcurrentHashMap.newKeySet();

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    KeyTypes(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void declare(MessageTypes types) {
        var classes = new HashMap<String, String>();
        for (var each : types.all()) {
            var type = each.headers().get(Keys.TYPE);
            if (type == null || !Keys.TYPES.contains(type) || !each.isBound()) continue;
            for (var topic : each.exchanges()) {
                var otherClass = classes.put(topic, each.javaClass().getName());
                var other = declared.put(topic, type);
                if (other != null && !other.equals(type))
                    throw refusal(
                            topic,
                            otherClass + " has " + Keys.TYPE + "=" + other + ", but "
                                    + each.javaClass().getName() + " has " + type);
            }
        }
    }

    @Override
    public void requireAgreed() {
        for (var topic : new TreeSet<>(declared.keySet())) {
            var contradiction = withOtherService(topic);
            if (contradiction != null) throw refusal(topic, contradiction);
        }
    }

    private static ConfigurationException refusal(String topic, String contradiction) {
        return new ConfigurationException(
                "The topic " + topic + " has two types of keys: " + contradiction + CONSEQUENCE);
    }

    private @Nullable String withOtherService(String topic) {
        var own = declared.get(topic);
        var recorded = recorded(topic);
        if (own == null || recorded == null || own.equals(recorded.type()) || isOwn(recorded)) return null;
        return "the service " + recorded.service() + " has declared " + Keys.TYPE + "=" + recorded.type()
                + ", but this one declares " + own;
    }

    private void warn(String topic, String contradiction) {
        if (logged.add(contradiction)) log.warn("two types of keys, topic={}: {}{}", topic, contradiction, CONSEQUENCE);
    }

    /** Changes an entry only at the start, so that two versions of a service do not take turns. */
    void record(Topic topic) {
        var type = declared.get(topic.name());
        if (type == null) return;
        var recorded = recorded(topic.name());
        if (recorded == null) write(topic, Keys.TEXT, type);
        else if (isOwn(recorded) && !recorded.type().equals(type) && !recordedOnce.contains(topic.name()))
            write(topic, recorded.type(), type);
        recordedOnce.add(topic.name());
    }

    private void write(Topic topic, String former, String type) {
        boolean mayMove = !former.equals(type) && cluster.growth().wereWritten(topic.partitions());
        var keys = new KeyType(type, cluster.layout().service(), mayMove ? System.currentTimeMillis() : 0);
        cluster.registryLog().put(StoredForm.KEY_TYPES, Map.of(topic.name(), keys));
        log.info("all messages to a topic get keys of one type, topic={} type={}", topic.name(), type);
    }

    /** Returns null if each message has its own type of key. */
    @Nullable
    String of(Topic topic) {
        var own = declared.get(topic.name());
        var recorded = recorded(topic.name());
        if (recorded == null) return own;
        var contradiction = own == null || own.equals(recorded.type()) ? null : withOtherService(topic.name());
        if (contradiction == null) return recorded.type();
        warn(topic.name(), contradiction);
        return own;
    }

    /** Returns milliseconds since 1970, or 0 if all records have the same type of key. */
    public long changedAt(Topic topic) {
        var recorded = recorded(topic.name());
        return recorded == null ? 0 : recorded.changedAt();
    }

    private boolean isOwn(KeyType recorded) {
        return recorded.service().equals(cluster.layout().service());
    }

    private @Nullable KeyType recorded(String topic) {
        return cluster.registryLog().get(StoredForm.KEY_TYPES, topic);
    }
}
