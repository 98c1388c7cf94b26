package dev.tidings.internal.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** The keys of persons in a database. Thread-safe. */
public interface PersonalKeys {

    /**
     * Returns the key of a person, and stores the proposed one if there is none. Waits if another transaction is
     * storing one.
     */
    StoredKey keyOf(Connection transaction, StoredKey proposed) throws SQLException;

    /** Returns the keys with these ids, as this connection sees them, without erased ones. */
    List<StoredKey> named(Connection connection, Collection<UUID> ids) throws SQLException;

    /** Returns the keys with these ids, in a transaction of its own. */
    List<StoredKey> named(Collection<UUID> ids);

    /** Returns the names of the master keys that have encrypted the stored keys. */
    Set<String> masters();

    /**
     * Deletes the key of a person, and appends a {@link dev.tidings.eventstore.PersonErased} to the stream
     * {@code tidings-person/<person>}.
     *
     * @return false if the person has no key; nothing has changed
     */
    boolean erase(Connection transaction, String person) throws SQLException;

    /** Erases a person in a transaction of its own. */
    boolean erase(String person);

    /**
     * The encrypted key of a person.
     *
     * @param master the name of the master key that has encrypted it
     * @param wrapped the encrypted key
     */
    record StoredKey(UUID id, String person, String master, String wrapped) {}
}
