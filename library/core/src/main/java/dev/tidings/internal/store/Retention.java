package dev.tidings.internal.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * The deletion of ended sagas, of answers to their commands, and of append ids. Thread-safe.
 *
 * <p>A record may disappear only if the id that it guards is a UUIDv7 from before {@link #forgottenBefore}: the id of
 * the start event, of the saga, or of the append. Tidings refuses such ids. For any other id, the store keeps enough to
 * detect a duplicate.
 */
public interface Retention {

    /**
     * Returns the time before which records may be missing, or {@link Instant#EPOCH} if none was ever deleted. It never
     * goes back, and it is committed before the records disappear.
     */
    Instant forgottenBefore(Connection transaction) throws SQLException;

    /**
     * Deletes the records that are older than an age, in small transactions. Several instances may call this at once.
     *
     * @param goesOn called between two transactions; may wait, and returns false to end the work
     */
    void forget(Duration age, BooleanSupplier goesOn) throws SQLException;
}
