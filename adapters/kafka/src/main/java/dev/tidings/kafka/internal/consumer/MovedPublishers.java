package dev.tidings.kafka.internal.consumer;

import dev.tidings.internal.text.LogText;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.records.Records;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that a queue skips records which it would have got before their publisher moved to Tidings. It gets each record of
 * another program, but those of Tidings only by their routing key. Used by one thread.
 */
final class MovedPublishers {

    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final int MOST_REPORTED = 100;

    private final String queue;
    private final Set<String> sharedTopics = new HashSet<>();
    private final Set<String> reported = new HashSet<>();

    MovedPublishers(String queue) {
        this.queue = queue;
    }

    void metForeignRecord(String topic) {
        sharedTopics.add(topic);
    }

    void skipped(ConsumerRecord<byte[], byte[]> record, String key) {
        if (!sharedTopics.contains(record.topic()) || reported.size() >= MOST_REPORTED || !Records.hasCodec(record))
            return;
        if (reported.add(record.topic() + " " + key))
            log.warn(
                    "queue skips a type on a topic that it shares with other programs, queue={} topic={} key={}; if their"
                            + " publisher has moved to Tidings, give the event the same name in both services. To get the"
                            + " whole topic, declare the class with the routing key #",
                    queue,
                    record.topic(),
                    LogText.of(key));
    }
}
