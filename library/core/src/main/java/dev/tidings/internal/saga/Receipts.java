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
import java.util.function.Supplier;

/**
 * The deduplication of starts and replies. The state of a saga detects duplicates, so the inbox only notes each message
 * for healing.
 *
 * @param usual admits every copy
 */
record Receipts(String queue, Deduplication usual, InboxMemory memory) implements Deduplication {

    @Override
    public Admission admit(InboundMessage inbound, Message<?> message) throws Exception {
        return usual.admit(inbound, message);
    }

    @Override
    public void note(Supplier<Connection> transaction, List<Handled> messages) throws SQLException {
        memory.noteReceipts(
                transaction.get(),
                queue,
                messages.stream().<Message<?>>map(Handled::message).toList());
    }

    /** The queue for replies to a retired version would keep the inbox from forgetting. */
    @Override
    public void committed(InboundMessage inbound, Message<?> message) {
        if (!ReturnAddress.isQueue(queue)) memory.keeper().handled(InboxKey.of(queue, message));
    }
}
