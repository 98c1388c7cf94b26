package dev.tidings.internal.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The writing side of the outbox. It can reserve a row for the instance that commits it (ADR 43). A reservation only
 * keeps relays from sending the row too. It may end at any time, which costs a duplicate. Thread-safe.
 */
public interface Outbox {

    /** How long a reservation lasts, by the database's clock. */
    Duration LASTS = Duration.ofSeconds(2);

    /** How long an extension lasts. Its message has left without a confirm, and may arrive after its sender has died. */
    Duration EXTENSION = Duration.ofSeconds(30);

    /**
     * Stores messages in this transaction, in one round trip. Within a lane, their ids rise in the given order. The
     * transaction gets its id before the rows do, so that a relay can tell which ids may still appear.
     *
     * <p>A message that asks for it gets its {@link EventLink}, under a lock on its subject that lasts until the
     * transaction ends. The subjects are locked in one order. The ids of a subject rise with its links.
     */
    void add(Connection transaction, List<PendingMessage> messages) throws SQLException;

    /**
     * Stores messages as {@link #add} does, and {@linkplain Reservation#grant grants} reservations before the commit
     * returns. It may refuse any. It must refuse one unless each committed or own row of its {@linkplain Reservation#line
     * line} has a ticket from its first ticket up to its own, is reserved, and is not released. It {@linkplain
     * Reservation#withhold withholds} a row that it does not grant, if the purpose asks for that.
     */
    void reserve(Connection transaction, List<Reservation> messages) throws SQLException;

    /** Returns those of the rows that are committed and still there. */
    Map<OutboxRecord.Key, Found> find(List<OutboxRecord.Key> rows) throws SQLException;

    /**
     * Deletes, releases and extends in one transaction, which a crash may undo. Skips held rows, and rows with another
     * ticket: another server may have drawn their ids again. An expired reservation is not extended.
     */
    void settle(List<Reservation> confirmed, List<Reservation> released, List<Reservation> extended)
            throws SQLException;

    /** @param ticket 0 if nobody has asked to reserve the row */
    record Found(long ticket, State state) {}

    enum State {
        /** Never reserved, or released. */
        FREE,
        RESERVED,
        /** Its sender has not answered. It may have died with the message. */
        EXPIRED
    }
}
