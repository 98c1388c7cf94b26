package dev.tidings.internal.consumer.intake;

import static dev.tidings.internal.consumer.intake.UnhandledCopies.fromStore;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.Message;
import dev.tidings.TidingsException;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.internal.text.DataValues;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.store.Failure;
import java.util.HashMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Parks a message that has the id of another one, and would be skipped as its copy. The dead letter gets an id of its
 * own, under which a replay takes effect once. Thread-safe.
 *
 * @param skipsAll whether the application wants only the first message of each id
 */
record ReusedIds(String queue, InboxMemory memory, UnhandledCopies copies, boolean skipsAll) {

    private static final String REASON = "id-reused";

    /** Has the id of the dead letter. */
    private static final String NEW_ID = "tidings-new-id";

    /** Returns the message with the id of its dead letter, if it has been one. */
    static Message<?> identified(Message<?> message, IncomingMessage incoming) {
        var id = incoming.properties().text(NEW_ID);
        return id == null ? message : withId(message, id);
    }

    private static Message<?> withId(Message<?> message, String id) {
        return Message.builder(id, message.source(), message.type(), message.data())
                .time(message.time())
                .subject(message.subject())
                .dataschema(message.dataschema())
                .correlationId(message.correlationId())
                .causationId(message.causationId())
                .extensions(message.extensions())
                .build();
    }

    /** Tidings never gives one of its own ids to other data, so such a message is spared the hash of its data. */
    static long contentOf(InboundMessage inbound, Message<?> message) {
        if (hasOwnId(message)) return ContentHash.of(message.type(), null, null);
        var data = dataOf(inbound.withAttributes(), inbound.reader().format());
        return ContentHash.of(message.type(), data, inbound.content().personal());
    }

    private static boolean hasOwnId(Message<?> message) {
        if (message.time().equals(TimeOrderedIds.timeOf(message.id()))) return !PeerSubjects.isOfPeer(message);
        var mark = RunMark.on(message);
        return mark != null && mark.hasStableIds(); // OtherRuns compares these
    }

    private static @Nullable String dataOf(IncomingMessage incoming, MessageFormat format) {
        try {
            return format.rawData(incoming);
        } catch (TidingsException e) {
            return null;
        }
    }

    /**
     * @param known {@code SEEN} or {@code WAITING}
     * @return false if the message is a copy
     */
    boolean parks(InboundMessage inbound, Message<?> message, DeduplicationResult known) throws InterruptedException {
        if (skipsAll || hasOwnId(message)) return false;
        long whole = contentOf(inbound, message);
        long content = DataValues.hasList(message.data()) ? whole : ContentHash.inAnyOrder(whole);
        if (known == DeduplicationResult.WAITING && isCopyOfStored(inbound, message, content)) return false;
        var handled = fromStore(() -> memory.inbox().contentsOf(memory.keyOf(queue, message)));
        boolean isCopy = handled.isEmpty()
                ? known == DeduplicationResult.SEEN
                : handled.stream().anyMatch(each -> ContentHash.mayBeEqual(each, content));
        if (!isCopy) park(inbound, message, content);
        return !isCopy;
    }

    /** A stored message that has gone meanwhile is in the inbox, unless a person has discarded it. */
    private boolean isCopyOfStored(InboundMessage inbound, Message<?> message, long content)
            throws InterruptedException {
        var stored = fromStore(() -> copies.unhandled().messages().find(InboxKey.of(queue, message)));
        if (stored == null)
            return fromStore(() -> memory.inbox().contentsOf(memory.keyOf(queue, message)))
                    .isEmpty();
        var first = inbound.isBare() ? withBody(inbound.withAttributes(), stored.incoming()) : stored.incoming();
        var reader = inbound.reader();
        var type = stored.type() == null ? message.type() : stored.type();
        var personal = inbound.content().isPersonal() ? reader.personalIn(first) : null;
        return ContentHash.mayBeEqual(content, ContentHash.of(type, dataOf(first, reader.format()), personal));
    }

    private static IncomingMessage withBody(IncomingMessage attributes, IncomingMessage other) {
        return new IncomingMessage(
                other.queue(), other.exchange(), other.routingKey(), attributes.properties(), other.body());
    }

    private void park(InboundMessage inbound, Message<?> message, long content) throws InterruptedException {
        var id = UUID.nameUUIDFromBytes((message.id() + ' ' + content).getBytes(UTF_8))
                .toString();
        var renamed = withId(message, id);
        var sought = Inbox.Sought.of(memory.keyOf(queue, renamed));
        var known = fromStore(() -> memory.looks().look(sought));
        if (known == DeduplicationResult.SEEN || known == DeduplicationResult.WAITING) return;
        var given = inbound.unhandled(false).incoming();
        var headers = new HashMap<>(given.properties().headers());
        headers.put(NEW_ID, id);
        var incoming = new IncomingMessage(
                queue, given.exchange(), given.routingKey(), given.properties().headers(headers), given.body());
        var detail = "an earlier message with another type or other data had its id " + LogText.of(message.id())
                + ". Replay it to handle it too, or discard it. Let its sender give each message an id of its own";
        copies.park(
                inbound,
                UnhandledMessage.of(incoming, renamed, false),
                new Failure(1, REASON, detail, null, null, null));
    }
}
