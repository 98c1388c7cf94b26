package dev.tidings.internal.outbox;

import static dev.tidings.internal.transaction.LastWrites.failure;

import dev.tidings.AlreadyScheduledException;
import dev.tidings.internal.publish.PublishStrategy;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Schedule;
import dev.tidings.internal.transaction.JoinedConnection;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.spi.DatabaseOutage;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** Stores the messages of a transaction in the outbox, and gives them to the sender or the relay after the commit. */
final class StoreInOutbox implements PublishStrategy {

    private final Outbox outbox;
    private final Schedule schedule;
    private final OutboxLimit limit;
    private final Relay relay;
    private final Sender sender;

    StoreInOutbox(Outbox outbox, Schedule schedule, OutboxLimit limit, Relay relay, Sender sender) {
        this.outbox = outbox;
        this.schedule = schedule;
        this.limit = limit;
        this.relay = relay;
        this.sender = sender;
    }

    @Override
    public void requireRoom() {
        limit.requireRoom();
    }

    @Override
    public void beforeCommit(List<PendingMessage> messages, Supplier<Connection> connection) {
        insert(messages.stream().map(PendingMessage::linkedAtCommit).toList(), List.of(), connection);
    }

    private Stored storeForRelay(List<PendingMessage> messages, Supplier<Connection> connection) {
        insert(messages, List.of(), connection);
        return hasCommitted -> {
            if (hasCommitted) committed(messages);
        };
    }

    @Override
    public Stored storeToSend(List<PendingMessage> messages, Commit commit, Supplier<Connection> connection) {
        // Such rows are reserved on either way, and their end comes only after the callbacks.
        if (commit.hasCallbacks()) return storeAndOffer(messages, commit, connection);
        var pressure = relay.pressure();
        long began = pressure.begin();
        var stored = pressure.isOn() && !Pressure.isUrgent(messages)
                ? storeForRelay(messages, connection)
                : storeAndOffer(messages, commit, connection);
        return hasCommitted -> {
            try {
                if (hasCommitted) pressure.committed(began);
            } finally {
                stored.ended(hasCommitted);
            }
        };
    }

    private Stored storeAndOffer(List<PendingMessage> messages, Commit commit, Supplier<Connection> connection) {
        var sends = sender.open(messages, commit);
        if (sends.isEmpty()) return storeForRelay(messages, connection);
        try {
            insert(messages, sends, connection);
        } catch (RuntimeException | Error e) {
            sender.ended(sends, false);
            throw e;
        }
        return hasCommitted -> sender.ended(sends, hasCommitted);
    }

    private void insert(List<PendingMessage> messages, List<OpenSends.Send> sends, Supplier<Connection> connection) {
        try {
            var transaction = connection.get();
            DatabaseOutage.Query<Boolean> add = () -> {
                if (sends.isEmpty()) outbox.add(transaction, messages);
                else sender.reserve(transaction, sends);
                return true;
            };
            // In a joined transaction, the application goes on after the call, and expects its failure there.
            var unused = connection instanceof JoinedConnection ? add.run() : LastWrites.held(transaction, add);
        } catch (SQLException e) {
            throw failure("publish " + messages.getFirst() + ": cannot be stored in the outbox", e);
        }
    }

    @Override
    public Instant now(Supplier<Connection> connection) {
        try {
            return schedule.now(connection.get());
        } catch (SQLException e) {
            throw failure("cannot read the database's clock", e);
        }
    }

    @Override
    public void schedule(PendingMessage message, Instant due, Supplier<Connection> connection) {
        boolean added;
        try {
            added = schedule.add(connection.get(), message, due);
        } catch (SQLException e) {
            throw failure("publish " + message + ": cannot be scheduled", e);
        }
        if (!added)
            throw new AlreadyScheduledException(
                    "publish " + message + ": a message with this id is scheduled already; cancel it first");
    }

    @Override
    public boolean cancel(URI source, String id, Supplier<Connection> connection) {
        try {
            return schedule.cancel(connection.get(), source, id);
        } catch (SQLException e) {
            throw failure("cannot cancel " + id, e);
        }
    }

    @Override
    public void committed(List<PendingMessage> messages) {
        relay.wake(messages);
    }
}
