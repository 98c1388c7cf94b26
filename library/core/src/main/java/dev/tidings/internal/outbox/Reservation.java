package dev.tidings.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.text.OrderKey;
import dev.tidings.spi.store.Lane;
import dev.tidings.spi.store.OutboxRecord;
import dev.tidings.spi.store.PendingMessage;
import org.jspecify.annotations.Nullable;

/** The request to reserve the row of a message, and the store's answer. Thread-safe. */
public final class Reservation {

    private final PendingMessage message;
    private final long firstTicket;
    private final long ticket;
    private volatile OutboxRecord.@Nullable Key key;
    private volatile boolean isCommitted;

    /** The tickets of one line count up from a random number, in the order in which their messages leave. */
    public Reservation(PendingMessage message, long firstTicket, long ticket) {
        this.message = message;
        this.firstTicket = firstTicket;
        this.ticket = ticket;
    }

    /** Returns the name that messages with a common order share. One without a subject leads those of its transaction. */
    public static String line(PendingMessage message) {
        var subject = message.subject();
        return subject == null ? OrderKey.asSubject(idOf(message)) : subject;
    }

    public static int lane(PendingMessage message) {
        return Lane.of(message.subject(), idOf(message));
    }

    private static String idOf(PendingMessage message) {
        return requireNonNull(message.message().properties().messageId());
    }

    public PendingMessage message() {
        return message;
    }

    public long firstTicket() {
        return firstTicket;
    }

    public long ticket() {
        return ticket;
    }

    /** Reports that the row with this id is reserved. */
    public void grant(long id) {
        key = new OutboxRecord.Key(lane(message), id);
    }

    public boolean isGranted() {
        return key != null;
    }

    /** Returns the key of the granted row. */
    public OutboxRecord.Key key() {
        return requireNonNull(key);
    }

    /** Reports proof that the row is committed. A store has it only if it commits itself, right after the insert. */
    public void committed() {
        isCommitted = true;
    }

    public boolean isCommitted() {
        return isCommitted;
    }
}
