package dev.tidings.internal.saga;

import dev.tidings.Message;
import dev.tidings.internal.consumer.intake.Admission;
import dev.tidings.internal.consumer.intake.Deduplication;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.consumer.intake.InboxMemory;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.store.InboxKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The deduplication of starts and replies in a service with stable ids. The state of a saga detects duplicates, so the
 * inbox only notes each message for the audit.
 *
 * @param usual admits every copy
 * @param isInRepair whether a queue may still have repaired messages to handle
 */
record Receipts(String queue, Deduplication usual, InboxMemory memory, Predicate<String> isInRepair)
        implements Deduplication {

    /** Repaired messages go first. A later start with the same key would begin the saga again, under another id. */
    @Override
    public boolean isReady() {
        return !isInRepair.test(queue);
    }

    @Override
    public Admission admit(InboundMessage inbound, Message<?> message) throws Exception {
        return usual.admit(inbound, message);
    }

    @Override
    public void note(Supplier<Connection> transaction, List<Message<?>> messages) throws SQLException {
        memory.note(transaction.get(), queue, messages);
    }

    /** The queue for replies to a retired version would keep the inbox from forgetting. */
    @Override
    public void committed(Message<?> message) {
        if (!ReturnAddress.isQueue(queue)) memory.keeper().handled(InboxKey.of(queue, message));
    }
}
