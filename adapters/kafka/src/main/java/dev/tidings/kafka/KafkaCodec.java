package dev.tidings.kafka;

import static java.util.Objects.requireNonNull;

import dev.tidings.Codec;
import dev.tidings.kafka.internal.records.SerializerCodec;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/** Makes a {@link Codec} from Kafka's serializers, such as those of a schema registry. It works on each transport. */
public final class KafkaCodec {

    private KafkaCodec() {}

    /**
     * Returns a codec whose bytes and headers are those of the serializers. Configure both before, and close them after
     * Tidings. A record's key does not pass them: it is the subject, as text or as the declared {@code kafka-key-type}.
     *
     * @param serializer must be thread-safe, as for a producer
     * @param deserializer gets one call at a time, unless a call has been waiting for two seconds
     */
    public static <T> Codec<T> of(Serializer<? super T> serializer, Deserializer<?> deserializer) {
        return new SerializerCodec<>(
                requireNonNull(serializer, "serializer"), requireNonNull(deserializer, "deserializer"));
    }
}
