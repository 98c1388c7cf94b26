package dev.tidings.torture.bank;

import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.torture.ledger.Hop;
import java.sql.SQLException;
import java.util.List;

/**
 * The producers' subscriptions to their own events. Only queues in PostgreSQL have them, because only these deliver
 * from the publisher's memory.
 */
final class Screening {

    static final String SCREENING = "bank.screening";
    static final String JOURNAL = "bank.journal";

    private static final int REFERRED_EVERY = 4;

    /** Only the screening queue gets it, so it may never enter a table of the queues. */
    @EventType(value = "screening.referred", subscribers = EventType.Subscribers.REQUIRED)
    record Referred(String id, @Subject String from, long amount, long sequence) {}

    private Screening() {}

    static List<Subscription> subscriptions() {
        return List.of(
                Subscription.of(SCREENING)
                        .on(TransferAccepted.class, Screening::screen)
                        .on(Referred.class, (message, tx) -> pass(message.data(), tx)),
                Subscription.of(JOURNAL).on(TransferAccepted.class, Screening::journal));
    }

    private static void screen(Message<TransferAccepted> message, Transaction tx) throws SQLException {
        var data = message.data();
        var transfer = new Referred(data.id(), data.from(), data.amount(), data.sequence());
        if (data.sequence() % REFERRED_EVERY == 0) tx.publish(transfer);
        else pass(transfer, tx);
    }

    private static void pass(Referred data, Transaction tx) throws SQLException {
        Books.dawdle(tx.connection());
        var entry = new Books.Entry(data.id(), data.from(), data.sequence(), data.amount());
        Books.effect(tx.connection(), Hop.SCREENED, entry, 0);
    }

    private static void journal(Message<TransferAccepted> message, Transaction tx) throws SQLException {
        var data = message.data();
        var entry = new Books.Entry(data.id(), data.from(), data.sequence(), data.amount());
        Books.effect(
                tx.connection(), Hop.JOURNALED, entry, Books.nextVersion(tx.connection(), Hop.JOURNALED, data.from()));
    }
}
