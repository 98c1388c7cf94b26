package dev.tidings.kafka.internal.consumer;

import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.records.Records;
import dev.tidings.spi.IncomingMessage;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** The message of one record. */
record Fetched(long offset, IncomingMessage message) {
    /** The usual heap of a message beside its body. */
    private static final int OVERHEAD = 500;

    /**
     * @param ownTopic stands for the default exchange
     * @param isForHandlers whether the headers tell the record's place
     */
    static Fetched of(
            ConsumerRecord<byte[], byte[]> record,
            @Nullable String routingKey,
            Topic topic,
            String queue,
            String ownTopic,
            boolean isForHandlers) {
        var exchange = topic.name().equals(ownTopic) ? "" : topic.name();
        var message = Records.incoming(record, routingKey, queue, exchange, topic.id());
        return new Fetched(record.offset(), isForHandlers ? Records.withPlace(message, record) : message);
    }

    long bytes() {
        return (long) OVERHEAD + message.body().length;
    }
}
