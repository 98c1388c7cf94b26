package dev.tidings.testkit.memory;

import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.PersonErased;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.PersonalKeys;
import dev.tidings.spi.MessageTypes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys of persons, in memory. Guarded by the database. */
final class MemoryPersonalKeys implements PersonalKeys {

    private final MemoryDatabase database;
    private final MemoryEvents events;
    private final List<Row> rows = new ArrayList<>();

    /** A key. Other transactions see its addition or erasure only after the commit. */
    private static final class Row {

        private final StoredKey key;
        private @Nullable MemoryTransaction addedBy;
        private @Nullable MemoryTransaction erasedBy;

        Row(StoredKey key, MemoryTransaction addedBy) {
            this.key = key;
            this.addedBy = addedBy;
        }

        boolean isSeenBy(@Nullable MemoryTransaction reader) {
            return (addedBy == null || addedBy == reader) && (erasedBy == null || erasedBy != reader);
        }
    }

    MemoryPersonalKeys(MemoryDatabase database, MemoryEvents events) {
        this.database = database;
        this.events = events;
    }

    @Override
    public StoredKey keyOf(Connection connection, StoredKey proposed) throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> {
            for (var other = adding(proposed.person(), transaction);
                    other != null;
                    other = adding(proposed.person(), transaction)) transaction.waitFor(other);
            var known = find(proposed.person(), transaction);
            if (known != null) return known.key;
            var row = new Row(proposed, transaction);
            rows.add(row);
            transaction.add(new MemoryTransaction.Change() {
                @Override
                public void commit() {
                    row.addedBy = null;
                }

                @Override
                public void rollBack() {
                    rows.remove(row);
                }
            });
            return proposed;
        });
    }

    private @Nullable MemoryTransaction adding(String person, MemoryTransaction reader) {
        for (var row : rows)
            if (row.key.person().equals(person) && row.addedBy != null && row.addedBy != reader) return row.addedBy;
        return null;
    }

    private @Nullable Row find(String person, MemoryTransaction reader) {
        for (var row : rows) if (row.key.person().equals(person) && row.isSeenBy(reader)) return row;
        return null;
    }

    @Override
    public List<StoredKey> named(Connection connection, Collection<UUID> ids) throws SQLException {
        return MemoryConnection.write(database, connection, transaction -> seenBy(transaction, ids));
    }

    @Override
    public List<StoredKey> named(Collection<UUID> ids) {
        database.lock();
        try {
            return seenBy(null, ids);
        } finally {
            database.unlock();
        }
    }

    private List<StoredKey> seenBy(@Nullable MemoryTransaction reader, Collection<UUID> ids) {
        return rows.stream()
                .filter(row -> row.isSeenBy(reader) && ids.contains(row.key.id()))
                .map(row -> row.key)
                .toList();
    }

    @Override
    public Set<String> masters() {
        database.lock();
        try {
            return rows.stream()
                    .filter(row -> row.isSeenBy(null))
                    .map(row -> row.key.master())
                    .collect(Collectors.toSet());
        } finally {
            database.unlock();
        }
    }

    @Override
    public boolean erase(Connection connection, String person) throws SQLException {
        boolean erased = MemoryConnection.write(database, connection, transaction -> {
            var row = find(person, transaction);
            while (row != null && row.erasedBy != null) {
                transaction.waitFor(row.erasedBy);
                row = find(person, transaction);
            }
            if (row == null) return false;
            erase(row, transaction);
            return true;
        });
        if (erased)
            events.append(
                    connection,
                    new Append(
                            null,
                            StreamId.of("tidings-person", person),
                            ExpectedVersion.any(),
                            List.of(erasureOf(person))));
        return erased;
    }

    private void erase(Row row, MemoryTransaction transaction) {
        row.erasedBy = transaction;
        transaction.add(new MemoryTransaction.Change() {
            @Override
            public void commit() {
                rows.remove(row);
            }

            @Override
            public void rollBack() {
                row.erasedBy = null;
            }
        });
    }

    private EventContent erasureOf(String person) {
        var type = MessageTypes.of(PersonErased.class).typeOf(PersonErased.class);
        var id = UUID.randomUUID().toString();
        return new EventContent(
                id,
                "urn:tidings:erasure",
                type.name(),
                type.dataschema().toString(),
                database.now(),
                id,
                null,
                "{\"person\":\"" + person.replace("\\", "\\\\").replace("\"", "\\\"") + "\"}");
    }

    @Override
    public boolean erase(String person) {
        try (var connection = MemoryConnection.to(database)) {
            connection.setAutoCommit(false);
            boolean erased = erase(connection, person);
            connection.commit();
            return erased;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
