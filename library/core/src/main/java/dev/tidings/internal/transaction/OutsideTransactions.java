package dev.tidings.internal.transaction;

import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.internal.personal.UsedKeys;
import dev.tidings.internal.text.Advice;
import dev.tidings.spi.Transactions;
import java.util.List;

/** Refuses to send a message at once while a transaction runs that may still roll back. Thread-safe. */
record OutsideTransactions(Publisher immediate, Transactions transactions, boolean hasDatabase) implements Publisher {

    @Override
    public <T extends Record> Message<T> publish(T event, PublishOptions options) {
        requireNone();
        return immediate.publish(event, options);
    }

    @Override
    public <T extends Record> List<Message<T>> publishAll(List<T> events, PublishOptions options) {
        requireNone();
        return immediate.publishAll(events, options);
    }

    private void requireNone() {
        if (transactions.canRollBack() || (hasDatabase && UsedKeys.isWorkRunning()))
            throw new IllegalStateException(
                    "Tidings.publisher() is called within a transaction, and its message would outlast a rollback. "
                            + Advice.either("Call tx.publish(…).", "Use the Publisher bean.")
                            + " If the message must leave in any case, use Tidings.immediatePublisher().");
    }
}
