package dev.tidings.simulation;

import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.StoreParts;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * What the order of one delivery schedule must cope with.
 *
 * @param hasLinks false for publishers that send subjects without links, so that the consumers must take turns
 * @param locksRows whether publishers lock the row of their subject. Otherwise some also join their own transactions
 * @param hasRoutes whether events have several routing keys, of which the queues get only some
 * @param isCrowded whether three instances consume, and the subjects have longer runs
 * @param renamesAfter the time from which new instances give the queues another name; zero for never
 */
record OrderPlan(boolean hasLinks, boolean locksRows, boolean hasRoutes, boolean isCrowded, Duration renamesAfter) {

    /** Draws from random numbers of its own. */
    static OrderPlan drawn(long seed, SendPlan sends, Failovers failovers) {
        var random = new SplittableRandom(~seed).split().split().split();
        boolean isUsual = failovers == Failovers.NONE && !sends.isRush();
        boolean hasLinks = random.nextInt(8) > 0 || !isUsual;
        return new OrderPlan(
                hasLinks,
                random.nextBoolean() || !hasLinks || !isUsual,
                random.nextInt(3) == 0,
                random.nextInt(4) == 0 && !sends.isRush(),
                random.nextInt(20) == 0 && isUsual && hasLinks && !sends.isFaultless()
                        ? Duration.ofMillis(random.nextInt(1, 2_000))
                        : Duration.ZERO);
    }

    /** Returns a store whose events have links, or not. */
    StoreParts appliedTo(StoreParts store) {
        return hasLinks
                ? store
                : Reservations.with(store, new Unlinked(store.outbox().outbox()));
    }

    /** Refuses each reservation too, because a reservation holds its message. */
    private record Unlinked(Outbox outbox) implements Outbox {

        @Override
        public void add(Connection transaction, List<PendingMessage> messages) throws SQLException {
            outbox.add(
                    transaction,
                    messages.stream()
                            .map(each -> new PendingMessage(each.message(), each.subject(), each.mustRoute()))
                            .toList());
        }

        @Override
        public void reserve(Connection transaction, List<Reservation> messages) throws SQLException {
            add(transaction, messages.stream().map(Reservation::message).toList());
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
}
