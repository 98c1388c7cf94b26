package dev.tidings.internal.consumer.intake;

import dev.tidings.Message;
import dev.tidings.internal.inbox.InboxKeeper;
import dev.tidings.internal.inbox.LinkedInbox;
import dev.tidings.internal.inbox.SlowestPartition;
import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.store.Inbox.Note;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The inbox with its reader and its keeper, which all consumers share. */
public record InboxMemory(
        LinkedInbox inbox, SharedInboxQuery looks, InboxKeeper keeper, CurrentServer server, Environment environment) {

    /** @param retention how long the inbox remembers a message */
    public static InboxMemory of(StoreParts store, Duration retention, Broker broker, Environment environment) {
        var inbox = new LinkedInbox(store.inbox());
        var keeper = new InboxKeeper(inbox, retention, new SlowestPartition(broker, environment));
        return new InboxMemory(
                inbox, new SharedInboxQuery(inbox), keeper, new CurrentServer(store.order(), environment), environment);
    }

    InboxKey keyOf(String queue, Message<?> message) {
        return InboxKey.of(inbox.consumerOf(queue, message.type()), message);
    }

    /** Adds the keys that the inbox lacks. Returns false if it had one of them. */
    boolean note(Connection transaction, String queue, List<Deduplication.Handled> messages) throws SQLException {
        var keys = new ArrayList<InboxKey>();
        var notes = new HashMap<String, Note>();
        for (var each : messages) {
            var key = keyOf(queue, each.message());
            boolean isUntimed = each.inbound().incoming().properties().text(Note.UNTIMED) != null;
            keys.add(key);
            notes.put(
                    Note.nameOf(key),
                    new Note(markOf(each.message()), ReusedIds.contentOf(each.inbound(), each.message()), isUntimed));
        }
        return inbox.add(transaction, keys, notes);
    }

    /** Notes messages whose copies may be handled too. The store may send that with the commit. */
    public void noteReceipts(Connection transaction, String queue, List<Message<?>> messages) throws SQLException {
        var keys = messages.stream().map(each -> keyOf(queue, each)).toList();
        var notes = new HashMap<String, Note>();
        for (var each : messages) notes.put(Note.nameOf(keyOf(queue, each)), new Note(markOf(each), null, false));
        LastWrites.held(transaction, () -> {
            inbox.addReceipts(transaction, keys, notes);
            return messages;
        });
    }

    private static @Nullable String markOf(Message<?> message) {
        var mark = RunMark.on(message);
        return mark == null ? null : mark.toString();
    }
}
