package dev.tidings.internal.store;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.text.OrderKey;
import org.jspecify.annotations.Nullable;

/** The request to reserve the row of a message, and the store's answer. Thread-safe. */
public final class Reservation {

    private volatile PendingMessage message;
    private final long firstTicket;
    private final long ticket;
    private final Purpose purpose;
    private volatile OutboxRecord.@Nullable Key key;
    private volatile boolean isGranted;
    private volatile boolean isCommitted;

    /** A withheld row is reserved, so relays wait for its release. But its instance must not send it. */
    public enum Purpose {
        SEND,
        SEND_OR_WITHHOLD,
        WITHHOLD
    }

    /** The tickets of one line count up from a random number, in the order in which their messages leave. */
    public Reservation(PendingMessage message, long firstTicket, long ticket) {
        this(message, firstTicket, ticket, Purpose.SEND);
    }

    public Reservation(PendingMessage message, long firstTicket, long ticket, Purpose purpose) {
        this.purpose = purpose;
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

    /** Adds the link that the store has given the row. Call it before the grant. */
    public void link(String link) {
        message = message.linked(link);
    }

    public long firstTicket() {
        return firstTicket;
    }

    public long ticket() {
        return ticket;
    }

    public Purpose purpose() {
        return purpose;
    }

    /** Reports that the row with this id is reserved, and that its instance may send it. */
    public void grant(long id) {
        withhold(id);
        isGranted = true;
    }

    /** Reports that the row with this id is reserved, but only a relay may send it. */
    public void withhold(long id) {
        key = new OutboxRecord.Key(lane(message), id);
    }

    public boolean isGranted() {
        return isGranted;
    }

    public boolean isReserved() {
        return key != null;
    }

    /** Returns the key of the reserved row. */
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
