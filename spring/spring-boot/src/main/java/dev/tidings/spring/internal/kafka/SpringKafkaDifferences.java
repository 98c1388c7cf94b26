package dev.tidings.spring.internal.kafka;

import dev.tidings.Subscription;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spring.internal.properties.ListenerConcurrency;
import dev.tidings.spring.internal.properties.SubscriptionSettings;
import java.util.Collection;
import java.util.Map;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;

/**
 * Warnings about defaults that differ from Spring Kafka, and can corrupt the data of a moved service without an error.
 * Each default may be meant, so an explicit setting ends its warning.
 */
final class SpringKafkaDifferences {
    private static final Logger log = LoggerFactory.getLogger(SpringKafkaDifferences.class);
    private static final String KEY_TYPE = "kafka-key-type";
    private static final String SERIALIZER = "spring.kafka.producer.key-serializer";
    private static final Map<String, String> KEY_TYPES = Map.of(
            "org.apache.kafka.common.serialization.LongSerializer", "long",
            "org.apache.kafka.common.serialization.IntegerSerializer", "int");

    private SpringKafkaDifferences() {}

    static void warnOfConcurrency(Collection<Subscription> subscriptions, SubscriptionSettings settings) {
        ListenerConcurrency.warn(subscriptions, settings, "@KafkaListener", "records", log);
    }

    /** Tidings does not follow the serializer, because it may be meant for other topics, and keys in use would move. */
    static void warnOfKeys(MessageTypes eventClasses, Environment environment) {
        var topics = new TreeSet<String>();
        for (var type : eventClasses.all()) if (type.isBound()) topics.addAll(type.exchanges());
        warnOfKeys(topics, eventClasses, environment);
    }

    static void warnOfKeys(Collection<String> written, MessageTypes eventClasses, Environment environment) {
        var keyType = KEY_TYPES.get(environment.getProperty(SERIALIZER, "").strip());
        if (keyType == null) return;
        var topics = new TreeSet<>(written);
        for (var type : eventClasses.all())
            if (type.headers().containsKey(KEY_TYPE)) type.exchanges().forEach(topics::remove);
        if (!topics.isEmpty())
            log.warn(
                    "Tidings ignores {} and sends text keys by default, topics={}: listeners that expect numbers cannot read"
                            + " them. Add \"headers: {}={}\" to the classes of these topics in tidings.events, or {}=text to keep text keys",
                    SERIALIZER,
                    topics,
                    KEY_TYPE,
                    keyType,
                    KEY_TYPE);
    }
}
