package dev.tidings.spring.internal.kafka;

import dev.tidings.Codec;
import dev.tidings.ConfigurationException;
import dev.tidings.EventClass;
import dev.tidings.kafka.KafkaCodec;
import dev.tidings.spring.internal.properties.InvalidPropertyException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** The serializers for values that {@code spring.kafka} names, each with the settings of its client. */
final class SpringSerializers {

    private static final String SERIALIZER = "spring.kafka.producer.value-serializer";
    private static final String DESERIALIZER = "spring.kafka.consumer.value-deserializer";
    private static final String KEY_SERIALIZER = "spring.kafka.producer.key-serializer";
    private static final String KEY_TYPE = "kafka-key-type";
    private static final String OF_KAFKA = "org.apache.kafka.common.serialization.";

    /** The keys that these write are equal to those of a subject. */
    private static final Map<String, String> KEY_TYPES = Map.of(
            OF_KAFKA + "StringSerializer", "text",
            OF_KAFKA + "UUIDSerializer", "text",
            OF_KAFKA + "LongSerializer", "long",
            OF_KAFKA + "IntegerSerializer", "int");

    private final ApplicationContext context;
    private final @Nullable String keySerializer;
    private final Serializer<Object> serializer;
    private final Deserializer<?> deserializer;
    private final Codec<Object> codec;

    @SuppressWarnings("unchecked") // a serializer refuses an object of another class
    SpringSerializers(ApplicationContext context) {
        this.context = context;
        var properties = new SpringKafkaProperties(context);
        var producer = properties.producer();
        var consumer = properties.consumer();
        var ofProducer = properties.mapOf("spring.kafka.producer.properties");
        var ofConsumer = properties.mapOf("spring.kafka.consumer.properties");
        var writer = classOf(SERIALIZER, ofProducer, "value.serializer");
        var reader = unwrapped(classOf(DESERIALIZER, ofConsumer, "value.deserializer"), consumer);
        if (writer == null && reader == null)
            throw InvalidPropertyException.notSet(
                    SERIALIZER,
                    "An event has codec: kafka. Set this property, or " + DESERIALIZER + ". If your code creates the"
                            + " serializers, define an EventClass bean with codec(KafkaCodec.of(…)).");
        this.keySerializer = classOf(KEY_SERIALIZER, ofProducer, "key.serializer");
        var encoding = producer.getOrDefault("key.serializer.encoding", producer.get("serializer.encoding"));
        if (encoding != null && !encoding.toString().matches("(?i)utf-?8"))
            throw new InvalidPropertyException(
                    KEY_SERIALIZER,
                    "has the encoding " + encoding + ", but Tidings writes keys in UTF-8",
                    "Go on publishing these events with your KafkaTemplate, from a forwarder.");
        this.serializer = writer != null
                ? instanceOf(SERIALIZER, writer, Serializer.class)
                : (topic, event) -> {
                    throw missing(SERIALIZER, topic);
                };
        this.deserializer = reader != null
                ? instanceOf(DESERIALIZER, reader, Deserializer.class)
                : (topic, body) -> {
                    throw missing(DESERIALIZER, topic);
                };
        serializer.configure(producer, false);
        deserializer.configure(consumer, false);
        this.codec = KafkaCodec.of(serializer, deserializer);
    }

    /** As in Spring Boot, the client's own properties win, and the common ones do not count. */
    private @Nullable String classOf(String key, Map<String, String> client, String own) {
        var name = client.containsKey(own)
                ? client.get(own)
                : context.getEnvironment().getProperty(key);
        return StringUtils.hasText(name) ? name.strip() : null;
    }

    /** Spring's wrapper would return null for a failure, and hide its cause. */
    private static @Nullable String unwrapped(@Nullable String name, Map<String, Object> consumer) {
        var delegate = consumer.get("spring.deserializer.value.delegate.class");
        boolean isWrapper = "org.springframework.kafka.support.serializer.ErrorHandlingDeserializer".equals(name);
        for (var ignored : List.of("spring.deserializer.validator.class", "spring.deserializer.value.function"))
            if (isWrapper && consumer.containsKey(ignored))
                throw new InvalidPropertyException(
                        DESERIALIZER,
                        "has the setting " + ignored + ", which codec: kafka cannot apply",
                        "Remove the setting, and validate in your handler. A body that cannot be read becomes a dead letter.");
        return isWrapper && delegate != null ? delegate.toString().strip() : name;
    }

    private <T> T instanceOf(String key, String name, Class<T> wanted) {
        var loader = context.getClassLoader();
        if (!ClassUtils.isPresent(name, loader) || !wanted.isAssignableFrom(ClassUtils.resolveClassName(name, loader)))
            throw new InvalidPropertyException(
                    key,
                    "is " + name + ", which is no " + wanted.getSimpleName() + " on the class path",
                    "Correct the name, or add its dependency.");
        return BeanUtils.instantiateClass(ClassUtils.resolveClassName(name, loader), wanted);
    }

    private static ConfigurationException missing(String key, String topic) {
        return new ConfigurationException(
                "An event of " + topic + " has codec: kafka, but " + key + " is not set. Set it.");
    }

    /** The key decides the partition, so it must be the one that the application has written so far. */
    EventClass<?> addTo(EventClass<?> declared) {
        var coded = declared.codec(codec);
        if (keySerializer == null) return coded;
        var keyType = KEY_TYPES.get(keySerializer);
        var chosen = declared.headers().get(KEY_TYPE);
        // Another template may write other keys, but two kinds of numbers are a mistake.
        if (chosen != null && (keyType == null || chosen.equals("text") || chosen.equals(keyType))) return coded;
        if ("text".equals(keyType)) return coded;
        throw new InvalidPropertyException(
                KEY_SERIALIZER,
                "is " + keySerializer + ", but Tidings would write the keys of " + declared.name() + " as "
                        + (chosen == null ? "text" : chosen),
                keyType != null
                        ? "Add \"headers: " + KEY_TYPE + "=" + keyType + "\" to its entry in tidings.events."
                        : "Other keys would reach other partitions, and lose their order. Go on publishing such events with"
                                + " your KafkaTemplate, from a forwarder. If the service only reads this event, or its topic"
                                + " has text keys, add \"headers: " + KEY_TYPE
                                + "=text\" to its entry in tidings.events.");
    }

    void close() {
        serializer.close();
        deserializer.close();
    }
}
