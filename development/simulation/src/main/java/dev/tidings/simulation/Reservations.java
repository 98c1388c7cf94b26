package dev.tidings.simulation;

import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Replaces the outbox of a store in memory. */
public final class Reservations {

    private Reservations() {}

    /** Returns a store that refuses each reservation, as PostgreSQL may. Only relays send then. */
    public static StoreParts refused(StoreParts store) {
        return with(store, new Refusing(store.outbox().outbox()));
    }

    private record Refusing(Outbox outbox) implements Outbox {

        @Override
        public void add(Connection transaction, List<PendingMessage> messages) throws SQLException {
            outbox.add(transaction, messages);
        }

        @Override
        public void reserve(Connection transaction, List<Reservation> messages) throws SQLException {
            outbox.add(transaction, messages.stream().map(Reservation::message).toList());
        }

        @Override
        public Map<OutboxRecord.Key, Found> find(List<OutboxRecord.Key> rows) throws SQLException {
            return outbox.find(rows);
        }

        @Override
        public void settle(List<Reservation> confirmed, List<Reservation> released, List<Reservation> extended)
                throws SQLException {
            outbox.settle(confirmed, released, extended);
        }
    }

    public static StoreParts with(StoreParts store, Outbox outbox) {
        var parts = store.outbox();
        return ForwardingStore.withOutbox(
                store, new OutboxParts(outbox, parts.schedule(), parts.lanes(), parts.records(), parts.signal()));
    }
}
