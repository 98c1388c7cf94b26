package dev.tidings.torture.bank;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.Subject;

/** Command for the second hop. */
@CommandType("receipt.write")
record WriteReceipt(String id, @Subject String from, long amount, long sequence)
        implements Command<WriteReceipt.Reply> {

    /** No handler sends a reply. */
    sealed interface Reply {}

    record Written() implements Reply {}
}
