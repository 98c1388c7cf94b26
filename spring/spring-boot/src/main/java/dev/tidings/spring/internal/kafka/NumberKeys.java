package dev.tidings.spring.internal.kafka;

import dev.tidings.spi.MessageTypes;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import dev.tidings.spring.internal.properties.TidingsProperties;
import dev.tidings.spring.internal.properties.TidingsProperties.BrokerType;
import java.util.Map;
import java.util.TreeSet;
import org.springframework.core.env.Environment;

/**
 * Refuses to send text keys for a service whose producer has sent numbers, because they would reach other partitions.
 * Tidings cannot follow the serializer, which may be meant for other topics.
 */
public final class NumberKeys {

    private static final String KEY_TYPE = "kafka-key-type";
    private static final String SERIALIZER = "spring.kafka.producer.key-serializer";
    private static final Map<String, String> KEY_TYPES = Map.of(
            "org.apache.kafka.common.serialization.LongSerializer", "long",
            "org.apache.kafka.common.serialization.IntegerSerializer", "int");

    private NumberKeys() {}

    /** @throws InvalidPropertyException if a topic that other programs read has no declared type of keys */
    public static void requireDeclared(TidingsProperties properties, MessageTypes types, Environment environment) {
        var serializer = environment.getProperty(SERIALIZER, "").strip();
        var keyType = KEY_TYPES.get(serializer);
        if (keyType == null) return;
        var topics = new TreeSet<String>();
        for (var each : properties.forward())
            if (each.to() == BrokerType.KAFKA) topics.add(String.valueOf(each.exchange()));
        if (properties.broker().type() == BrokerType.KAFKA)
            for (var type : types.all())
                if (type.isBound() && (type.isEventClass() || type.isBinary())) topics.addAll(type.exchanges());
        for (var type : types.all())
            if (type.headers().containsKey(KEY_TYPE)) type.exchanges().forEach(topics::remove);
        properties.broker().kafka().textKeyTopics().forEach(topics::remove);
        if (!topics.isEmpty())
            throw new InvalidPropertyException(
                    SERIALIZER,
                    "is " + serializer + ", but Tidings would send text keys to " + topics
                            + ", and they would reach other partitions",
                    "Give a class of each topic the header " + KEY_TYPE + "=" + keyType
                            + ", in tidings.events or with @BinaryMode. If a topic has text keys, list it in"
                            + " tidings.broker.kafka.text-key-topics.");
    }
}
