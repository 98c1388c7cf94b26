package dev.tidings.kafka.internal.records;

import dev.tidings.Codec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/** Calls serializers as Kafka's clients do. */
public final class SerializerCodec<T> implements Codec<T> {

    private final Serializer<? super T> serializer;
    private final Deserializer<?> deserializer;
    private final DeserializerTurns turns;

    public SerializerCodec(Serializer<? super T> serializer, Deserializer<?> deserializer) {
        this.serializer = serializer;
        this.deserializer = deserializer;
        this.turns = DeserializerTurns.of(deserializer);
    }

    @Override
    public byte[] encode(T event, String topic, Map<String, byte[]> headers) throws IOException {
        var written = new RecordHeaders();
        byte[] body;
        try {
            body = serializer.serialize(topic, written, event);
        } catch (RetriableException e) {
            throw new IOException(e);
        }
        for (var header : written)
            if (header.value() == null || headers.put(header.key(), header.value()) != null)
                throw new IllegalArgumentException(
                        "the serializer has set the header " + header.key() + " twice or without a value");
        return body;
    }

    @Override
    @SuppressWarnings("unchecked") // Tidings checks the class
    public T decode(byte[] body, String topic, Map<String, byte[]> headers) throws InterruptedException {
        var given = new RecordHeaders();
        headers.forEach(given::add);
        turns.take();
        try {
            return (T) deserializer.deserialize(topic, given, ByteBuffer.wrap(body));
        } finally {
            turns.end();
        }
    }
}
