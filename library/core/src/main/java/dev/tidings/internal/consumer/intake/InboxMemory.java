package dev.tidings.internal.consumer.intake;

import dev.tidings.internal.store.StoreParts;
import dev.tidings.Message;
import dev.tidings.internal.inbox.InboxKeeper;
import dev.tidings.internal.inbox.LinkedInbox;
import dev.tidings.internal.inbox.SlowestPartition;
import dev.tidings.internal.run.RunMark;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The inbox with its reader and its keeper, which all consumers share. */
public record InboxMemory(LinkedInbox inbox, SharedInboxQuery looks, InboxKeeper keeper, CurrentServer server, Environment environment) {

    /** @param retention how long the inbox remembers a message */
    public static InboxMemory of(StoreParts store, Duration retention, Broker broker, Environment environment) {
        var inbox = new LinkedInbox(store.inbox());
        var keeper = new InboxKeeper(inbox, retention, new SlowestPartition(broker, environment));
        return new InboxMemory(inbox, new SharedInboxQuery(inbox), keeper, new CurrentServer(store.order(), environment), environment);
    }

    InboxKey keyOf(String queue, Message<?> message) {
        return InboxKey.of(inbox.consumerOf(queue, message.type()), message);
    }

    /** Adds the keys that the inbox lacks. Returns false if it had one of them. */
    boolean note(Connection transaction, String queue, List<Message<?>> messages) throws SQLException {
        return inbox.add(transaction, keysOf(queue, messages), marksOf(messages));
    }

    /** Notes messages whose copies may be handled too. The store may send that with the commit. */
    public void noteReceipts(Connection transaction, String queue, List<Message<?>> messages) throws SQLException {
        LastWrites.held(transaction, () -> {
            inbox.addReceipts(transaction, keysOf(queue, messages), marksOf(messages));
            return messages;
        });
    }

    private List<InboxKey> keysOf(String queue, List<Message<?>> messages) {
        return messages.stream().map(each -> keyOf(queue, each)).toList();
    }

    private static Map<String, String> marksOf(List<Message<?>> messages) {
        var marks = new HashMap<String, String>();
        for (var each : messages) {
            var mark = RunMark.on(each);
            if (mark != null) marks.put(each.id(), mark.toString());
        }
        return marks;
    }
}
