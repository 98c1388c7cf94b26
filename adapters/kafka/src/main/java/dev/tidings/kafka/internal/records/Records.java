package dev.tidings.kafka.internal.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.MessageProperties;
import dev.tidings.internal.codec.CodedBody;
import dev.tidings.internal.consumer.intake.ForeignRecords;
import dev.tidings.internal.transaction.TransactionOrder;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The conversion between messages and records.
 *
 * @see <a href="https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/bindings/kafka-protocol-binding.md">Kafka binding</a>
 */
public final class Records {
    /** The topic and the routing key. Other programs copy headers to other topics, where ours mean nothing. */
    private static final String ROUTE = "tidings-route";

    static final String CONTENT_TYPE = "content-type";
    private static final String CONTENT_ENCODING = "content-encoding";
    private static final String ID = "tidings-id";
    private static final String CORRELATION_ID = "tidings-correlation-id";
    private static final String REPLY_TO = "tidings-reply-to";
    private static final String TYPE = "tidings-type";
    private static final String APP = "tidings-app";
    private static final String TIME = "tidings-time";

    /** Of the value. It shows that a program has copied the headers to a record of its own, even on the same topic. */
    private static final String CHECKSUM = "tidings-crc32c";

    /** The checksum of a codec's binary headers, and their names. Two classes can have equal bytes, but not one schema. */
    private static final String SCHEMA_CHECKSUM = "tidings-crc32c-of-headers";

    private static final Set<String> OURS = Set.of(
            ID, CORRELATION_ID, REPLY_TO, TYPE, APP, TIME, Keys.TYPE, ForeignRecords.KEY, ForeignRecords.TOMBSTONE);
    static final String ATTRIBUTE = "cloudEvents_";
    static final String ATTRIBUTE_ON_KAFKA = "ce_";

    private Records() {}

    /**
     * Chooses the partition as Kafka's own producer does. The record gets the time of sending, for the retention.
     *
     * @param keysOfTopic their type, which wins over that of a waiting message
     */
    public static ProducerRecord<byte[], byte[]> outgoing(
            OutgoingMessage message,
            @Nullable String orderedBy,
            String topic,
            int partitions,
            @Nullable String keysOfTopic) {
        var properties = message.properties();
        // The key of a transaction only chooses the partition. A compacted topic would keep one record for it.
        var transaction = Objects.equals(orderedBy, properties.text(TransactionOrder.HEADER)) ? orderedBy : null;
        var subject = transaction == null ? orderedBy : null;
        var name = subject != null ? subject : properties.messageId();
        var key = name == null ? null : name.getBytes(UTF_8);
        var ownType = message.exchange().isEmpty() ? null : properties.text(Keys.TYPE);
        var keyType = keysOfTopic != null ? keysOfTopic : ownType;
        if (keyType != null && subject != null) key = Keys.of(subject, keyType, keyType.equals(ownType));
        var hashed = transaction == null ? key : transaction.getBytes(UTF_8);
        int partition = hashed == null ? 0 : partitionOf(hashed, partitions);
        if (keyType != null && !keyType.equals(Keys.TEXT) && subject == null) key = null; // the id is no number
        var record = new ProducerRecord<byte[], byte[]>(topic, partition, key, message.body());
        var headers = record.headers();
        properties
                .headers()
                .forEach((header, value) -> add(headers, renamed(header, ATTRIBUTE, ATTRIBUTE_ON_KAFKA), value));
        headers.remove(Keys.TYPE);
        add(headers, CONTENT_TYPE, properties.contentType());
        add(headers, CONTENT_ENCODING, properties.contentEncoding());
        add(headers, ID, properties.messageId());
        add(headers, CORRELATION_ID, properties.correlationId());
        add(headers, REPLY_TO, properties.replyTo());
        add(headers, TYPE, properties.type());
        add(headers, APP, properties.appId());
        var time = properties.timestamp();
        if (time != null) add(headers, TIME, Long.toString(time.toEpochMilli()));
        headers.add(CHECKSUM, checksumOf(message.body()));
        if (CodedBody.isIn(properties)) addSchemaChecksum(headers, properties);
        add(headers, ROUTE, topic + " " + message.routingKey());
        return record;
    }

    private static void addSchemaChecksum(Headers headers, MessageProperties properties) {
        var names = properties.headers().keySet().stream()
                .filter(name -> name.startsWith(CodedBody.BINARY_HEADER))
                .map(name -> name.substring(CodedBody.BINARY_HEADER.length()))
                .toList();
        if (!names.isEmpty()) headers.add(SCHEMA_CHECKSUM, schemaChecksumOf(headers, names));
    }

    private static byte[] schemaChecksumOf(Headers headers, List<String> names) {
        var checksum = new CRC32C();
        for (var name : names) {
            var header = headers.lastHeader(name);
            if (header != null && header.value() != null) checksum.update(header.value());
        }
        return (Long.toHexString(checksum.getValue()) + " " + String.join(" ", names)).getBytes(UTF_8);
    }

    private static boolean hasOtherSchema(Headers headers) {
        var header = headers.lastHeader(SCHEMA_CHECKSUM);
        if (header == null || header.value() == null) return false;
        var words = List.of(new String(header.value(), UTF_8).split(" ", -1));
        return !Arrays.equals(header.value(), schemaChecksumOf(headers, words.subList(1, words.size())));
    }

    /** Returns whether Tidings has written the record with a codec. */
    public static boolean hasCodec(ConsumerRecord<byte[], byte[]> record) {
        var header = record.headers().lastHeader(CONTENT_TYPE);
        return header != null && Arrays.equals(header.value(), CodedBody.CONTENT_TYPE.getBytes(UTF_8));
    }

    private static int partitionOf(byte[] key, int partitions) {
        return Utils.toPositive(Utils.murmur2(key)) % partitions;
    }

    /** Returns whether a publisher that knows so many partitions could have chosen that of the record. */
    public static boolean isPlacedBy(ConsumerRecord<byte[], byte[]> record, int partitions) {
        if (record.key() == null) return record.partition() < partitions;
        if (partitionOf(record.key(), partitions) == record.partition()) return true;
        var transaction = record.headers().lastHeader(TransactionOrder.HEADER);
        return transaction != null
                && transaction.value() != null
                && partitionOf(transaction.value(), partitions) == record.partition();
    }

    private static void add(Headers headers, String name, @Nullable Object value) {
        if (value instanceof String base64 && name.startsWith(CodedBody.BINARY_HEADER))
            headers.add(
                    name.substring(CodedBody.BINARY_HEADER.length()),
                    Base64.getDecoder().decode(base64));
        else if (value != null) headers.add(name, HeaderValues.write(value));
    }

    static String renamed(String name, String prefix, String other) {
        return name.startsWith(prefix) ? other + name.substring(prefix.length()) : name;
    }

    /** Returns null for the record of another program. */
    public static @Nullable String routingKey(ConsumerRecord<byte[], byte[]> record) {
        var header = record.headers().lastHeader(ROUTE);
        if (header == null || header.value() == null || hasCopiedHeaders(record)) return null;
        var route = new String(header.value(), UTF_8);
        int space = record.topic().length();
        return route.startsWith(record.topic()) && route.startsWith(" ", space) ? route.substring(space + 1) : null;
    }

    private static boolean hasCopiedHeaders(ConsumerRecord<byte[], byte[]> record) {
        var header = record.headers().lastHeader(CHECKSUM);
        if (header == null) return false;
        return record.value() == null
                || !Arrays.equals(header.value(), checksumOf(record.value()))
                || hasOtherSchema(record.headers());
    }

    private static byte[] checksumOf(byte[] value) {
        var checksum = new CRC32C();
        checksum.update(value);
        return Long.toHexString(checksum.getValue()).getBytes(UTF_8);
    }

    /**
     * Takes any record. The last of several headers with one name counts.
     *
     * @param routingKey the result of {@link #routingKey}
     */
    public static IncomingMessage incoming(
            ConsumerRecord<byte[], byte[]> record,
            @Nullable String routingKey,
            String queue,
            String exchange,
            String topicId) {
        var body = record.value() == null ? new byte[0] : record.value();
        if (routingKey != null) return new IncomingMessage(queue, exchange, routingKey, own(record), body);
        var properties = foreign(record, topicId);
        return new IncomingMessage(
                queue, exchange, exchange.isEmpty() ? queue : exchange, properties, ConnectJson.value(body));
    }

    /** Adds the topic, the partition and the offset. They are texts, because a store would change a number's class. */
    public static IncomingMessage withPlace(IncomingMessage message, ConsumerRecord<?, ?> record) {
        var headers = new HashMap<>(message.properties().headers());
        headers.put("kafka-topic", record.topic());
        headers.put("kafka-partition", Integer.toString(record.partition()));
        headers.put("kafka-offset", Long.toString(record.offset()));
        var properties = message.properties().headers(headers);
        return new IncomingMessage(
                message.queue(), message.exchange(), message.routingKey(), properties, message.body());
    }

    private static Map<String, Object> headersOf(
            ConsumerRecord<byte[], byte[]> record, Function<byte[], Object> reader) {
        var headers = new HashMap<String, Object>();
        for (var header : record.headers()) {
            if (header.key().equals(ROUTE) || header.key().startsWith(CHECKSUM)) continue;
            var name = renamed(header.key(), ATTRIBUTE_ON_KAFKA, ATTRIBUTE);
            if (header.value() == null) headers.remove(name);
            else headers.put(name, reader.apply(header.value()));
        }
        return headers;
    }

    private static MessageProperties own(ConsumerRecord<byte[], byte[]> record) {
        var headers = headersOf(record, HeaderValues::read);
        return new MessageProperties(
                take(headers, CONTENT_TYPE),
                take(headers, CONTENT_ENCODING),
                take(headers, ID),
                take(headers, CORRELATION_ID),
                take(headers, REPLY_TO),
                take(headers, TYPE),
                take(headers, APP),
                timeOf(take(headers, TIME)),
                headers);
    }

    private static MessageProperties foreign(ConsumerRecord<byte[], byte[]> record, String topicId) {
        var headers = headersOf(record, HeaderValues::textOrBytes);
        SpringHeaders.decode(headers);
        if (hasCopiedHeaders(record)) removeCopiedAttributes(headers);
        headers.keySet().removeAll(OURS);
        var key = record.key() == null ? null : Keys.subjectOf(record.key());
        if (key != null) headers.put(ForeignRecords.KEY, key);
        if (record.value() == null) headers.put(ForeignRecords.TOMBSTONE, "true");
        var id = topicId + ":" + record.partition() + ":" + record.offset();
        headers.put(ForeignRecords.POSITION, id);
        var time = record.timestamp() < 0 ? null : Instant.ofEpochMilli(record.timestamp());
        return new MessageProperties(
                take(headers, CONTENT_TYPE),
                take(headers, CONTENT_ENCODING),
                id,
                null,
                null,
                null,
                null,
                time,
                headers);
    }

    /** They would make the record a duplicate of its cause. With another id, they are the program's own. */
    private static void removeCopiedAttributes(Map<String, Object> headers) {
        headers.remove(CONTENT_TYPE);
        if (Objects.equals(headers.get(ID), headers.get(ATTRIBUTE + "id")))
            headers.keySet().removeIf(name -> name.startsWith(ATTRIBUTE));
    }

    private static @Nullable String take(Map<String, Object> headers, String name) {
        return headers.remove(name) instanceof String text ? text : null;
    }

    private static @Nullable Instant timeOf(@Nullable String millis) {
        try {
            return millis == null ? null : Instant.ofEpochMilli(Long.parseLong(millis));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
