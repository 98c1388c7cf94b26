package dev.tidings.kafka.internal.records;

import dev.tidings.Codec;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Calls serializers as Kafka's clients do. A consumer has one thread, so a deserializer need not be thread-safe, and its
 * calls take turns. A call that waits for the registry loses its turn, so that bodies with a cached schema go on.
 */
public final class SerializerCodec<T> implements Codec<T> {

    private static final long LONGEST_TURN = TimeUnit.SECONDS.toNanos(2);

    private final Serializer<? super T> serializer;
    private final Deserializer<?> deserializer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition free = lock.newCondition();
    private @Nullable Thread holder; // guarded by lock
    private long heldSince; // guarded by lock

    public SerializerCodec(Serializer<? super T> serializer, Deserializer<?> deserializer) {
        this.serializer = serializer;
        this.deserializer = deserializer;
    }

    @Override
    public byte[] encode(T event, String topic, Map<String, byte[]> headers) {
        var written = new RecordHeaders();
        var body = serializer.serialize(topic, written, event);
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
        takeTurn();
        try {
            return (T) deserializer.deserialize(topic, given, ByteBuffer.wrap(body));
        } finally {
            endTurn();
        }
    }

    private void takeTurn() throws InterruptedException {
        lock.lock();
        try {
            while (holder != null && System.nanoTime() - heldSince < LONGEST_TURN)
                free.awaitNanos(heldSince + LONGEST_TURN - System.nanoTime());
            holder = Thread.currentThread();
            heldSince = System.nanoTime();
        } finally {
            lock.unlock();
        }
    }

    private void endTurn() {
        lock.lock();
        try {
            if (!Thread.currentThread().equals(holder)) return;
            holder = null;
            free.signal();
        } finally {
            lock.unlock();
        }
    }
}
