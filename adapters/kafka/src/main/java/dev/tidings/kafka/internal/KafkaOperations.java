package dev.tidings.kafka.internal;

import dev.tidings.Trouble;
import dev.tidings.internal.broker.BrokerNotes;
import dev.tidings.internal.broker.QueueAdmin;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An operator's questions and decisions about the queues on Kafka. Each call may throw {@link Failure}. One thread calls
 * at a time; any thread may close.
 */
public interface KafkaOperations extends AutoCloseable {

    /** The broker of this module. It need not be started. */
    interface Source {
        String servers();

        /**
         * Returns operations with the broker's settings and their own clients. The caller closes them.
         *
         * @param services the databases of services, for the queues that the shared topic lacks
         */
        KafkaOperations operations(Supplier<List<BrokerNotes>> services);

        default KafkaOperations operations() {
            return operations(List::of);
        }
    }

    /**
     * A consumer group.
     *
     * @param age of the oldest unread record; null if there is none, or if it is unknown
     * @param topic holds the messages that were sent straight to the queue
     * @param bindings the patterns by topic
     */
    record Queue(QueueDepth depth, @Nullable Duration age, String topic, Map<String, Set<String>> bindings) {}

    /**
     * The state of some queues and their topics.
     *
     * @param queues by name, with the queues of dead letters
     * @param unchecked by queue, why some or all of its figures are unknown
     */
    record State(
            Map<String, Queue> queues,
            Map<String, String> unchecked,
            List<Trouble> troubles,
            Set<String> missingTopics) {}

    /** The result of a decision, in sentences. If it is not done, nothing has changed. */
    record Outcome(boolean isDone, String text) {}

    /** Kafka does not answer, or refuses the user. The message holds no secret. */
    final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        public enum Kind {
            CONNECTION,
            RIGHTS,
            PREFIX
        }

        private final Kind kind;

        public Failure(Kind kind, String reason) {
            super(reason);
            this.kind = kind;
        }

        public Kind kind() {
            return kind;
        }
    }

    /** Reads these queues, their topics, and the topics that the source has declared. It changes nothing. */
    State read(Collection<String> queues);

    /** Reads all queues and topics that any service has declared. It changes nothing. */
    State readAll();

    /** Ends the report of a queue's lost records. */
    Outcome clearLost(String queue);

    /** Lets publishers use all partitions of a topic, unless a queue has unread records there. */
    Outcome acceptPartitions(String topic);

    /** Removes a binding, unless its queue has members. */
    Outcome unbind(Topology.Binding binding, boolean abandonsUnread);

    /** Removes a queue with its bindings and its group, unless it has members. Its topics stay. */
    Outcome removeQueue(String queue, boolean abandonsUnread);

    /** Connects, and returns a port that works until {@link #close}. */
    QueueAdmin queueAdmin();

    @Override
    void close();
}
