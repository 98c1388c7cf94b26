package dev.tidings.internal.store;

import dev.tidings.spi.OutgoingMessage;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The store's archive of sent messages (ADR 57). The position of a message is the database's time at which it was
 * archived. Each call is a transaction of its own. Thread-safe.
 */
public interface ArchiveRecords {

    /** Younger messages are not listed. Most of them are still on their way. */
    Duration SETTLES = Duration.ofSeconds(10);

    /** A page reads so many messages, and further ones with the same position as the last. */
    int PAGE = 1_000;

    /**
     * Stores the settings. One running instance also takes the new messages into the {@link View}, and does a step of
     * the {@link #upkeep}.
     *
     * @return null for the other instances
     */
    @Nullable
    View report(String instance, URI source, ArchiveSettings settings);

    /** Deletes some old messages, and blanks some erased ones. Returns whether more are due. */
    boolean upkeep();

    /** Frees the space of deleted messages for new ones, if the archive is near its size. It may take seconds. */
    void vacuum();

    /** Adds messages that have bypassed the outbox. */
    void add(List<Direct> messages);

    /** Raises the highest positions from which a queue has asked, by pattern. Returns those from before. */
    Map<String, Instant> note(Source source, Map<String, Instant> reached);

    /** Returns the patterns with which other queues have asked on the exchange of a source. */
    List<String> patternsBeside(Source source);

    /** Returns the promised messages of a source in one page that follows a position. */
    Page list(Source source, Instant after, Instant until);

    /** Returns the messages that still have their bodies. */
    List<OutgoingMessage> bodiesOf(List<Row> rows);

    /**
     * The messages that a queue gets from one exchange.
     *
     * @param exchange empty for those that go straight to the queue
     */
    record Source(String exchange, String queue) {

        /** Returns the exchange for the answers. Its name lets the broker's rights decide who sees a body. */
        public String again() {
            return (exchange.isEmpty() ? queue : exchange) + ".again";
        }
    }

    /**
     * @param until no message can appear up to this position any more
     * @param readers those that have asked lately
     * @param isBusy whether the upkeep has more to do
     */
    record View(
            UUID id,
            List<String> publishers,
            Instant now,
            Instant until,
            List<History> types,
            List<Source> readers,
            boolean isBusy) {}

    /**
     * What the archive has of one type.
     *
     * @param queue empty unless the exchange is
     * @param first the position of its first message
     * @param lostUntil the position of the last deleted message; the epoch if the type is older than the archive, and
     *     null if no message is gone
     * @param hasUnrouted whether preview 6 has kept some of its events, because no queue took them
     */
    record History(
            String exchange,
            String queue,
            String type,
            Instant first,
            @Nullable Instant lostUntil,
            boolean hasUnrouted) {

        public boolean isOf(Source source) {
            return exchange.equals(source.exchange()) && (!exchange.isEmpty() || queue.equals(source.queue()));
        }
    }

    /** @param until the position up to which the page has read */
    record Page(List<Row> rows, Instant until) {}

    /**
     * An archived message without its body.
     *
     * @param bytes the size of the body; -1 if it is gone
     */
    record Row(
            Key key,
            Instant createdAt,
            String routingKey,
            boolean mustRoute,
            Identity message,
            int bytes,
            @Nullable Line line) {}

    /** The subject of a message, and whether a link tells its order. */
    record Line(String subject, boolean isLinked) {}

    record Identity(String source, String id, String type, Instant time) {}

    record Key(Instant position, int lane, long id) {

        /** The lane of an event that preview 6 has kept because no queue took it. */
        public static final int UNROUTED = -2;

        /** The same, if a newer event of its route has reached a queue since. */
        public static final int UNROUTED_AND_OVERTAKEN = -3;
    }

    /** @param number rises with each message of the instance */
    record Direct(PendingMessage message, boolean isPromised, Instant sentAt, long number) {}
}
