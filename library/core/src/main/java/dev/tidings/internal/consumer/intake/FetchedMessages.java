package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNullElse;

import dev.tidings.Ordering;
import dev.tidings.Subscription;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.FollowerRecords.Fetched;
import dev.tidings.internal.store.FollowerRecords.Follower;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.internal.text.LogText;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.store.Failure;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the messages that healing has fetched for one queue, each at its place in the order. Thread-safe. */
public record FetchedMessages(MessageReader reader, UnhandledCopies copies, FollowerRecords records) {

    /** Each subject takes a lock of the database. */
    private static final int PER_TRANSACTION = 200;

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    /**
     * @param key that of the archive. It also holds for a message that this queue cannot read
     * @param hasBody false if the publisher cannot give it
     * @param isOvertaken whether a newer message of its subject has gone first
     */
    public record Copy(IncomingMessage incoming, InboxKey key, boolean hasBody, boolean isOvertaken) {}

    public boolean keepsOrder() {
        return copies.order().ordering() != Ordering.NONE;
    }

    /** @param messages the oldest first */
    public void store(List<Copy> messages) throws SQLException {
        var held = new HeldDeliveries(reader, new WayBack.Together(), () -> {});
        var read = new ArrayList<InboundMessage>();
        for (var each : messages) read.add(held.add(new WithoutBroker(each.incoming()), 0));
        var oldestFirst = new ArrayList<>(read);
        oldestFirst.sort(Comparator.comparingLong(FetchedMessages::stampOf));
        for (var each : oldestFirst) copies.order().received(each);
        for (int from = 0; from < messages.size(); from += PER_TRANSACTION) {
            var rows = new ArrayList<Fetched>();
            for (int i = from; i < Math.min(messages.size(), from + PER_TRANSACTION); i++)
                rows.add(rowOf(messages.get(i), read.get(i)));
            storeAll(rows);
            copies.returns().wake();
        }
    }

    private static long stampOf(InboundMessage inbound) {
        var link = inbound.link();
        return link == null ? 0 : link.own().stamp();
    }

    private void storeAll(List<Fetched> rows) throws SQLException {
        try {
            records.storeFetched(rows);
        } catch (SQLException e) {
            if (!DatabaseOutage.isUnstorable(e)) throw e;
            if (rows.size() > 1) for (var each : rows) storeAll(List.of(each));
            else
                log.error(
                        "the database cannot hold {}: {}",
                        rows.getFirst().follower().message().incoming(),
                        LogText.of(e));
        }
    }

    private Fetched rowOf(Copy copy, InboundMessage inbound) {
        if (!copy.hasBody()) return withoutBody(copy);
        var order = copies.order();
        boolean isLinked = inbound.content().message() != null && order.linkOf(inbound) != null;
        if (order.placeOf(inbound) != null && copy.isOvertaken())
            return parked(
                    withKey(inbound.unhandled(false), copy),
                    "overtaken",
                    "it has come late, and a newer message of its"
                            + " subject has gone first. Replay it to handle it anyway, or discard it");
        var follower = copies.followers()
                .followerOf(inbound, isLinked ? DeduplicationResult.EARLY : DeduplicationResult.UNSEEN);
        return new Fetched(
                new Follower(withKey(follower.message(), copy), follower.predecessor(), follower.patience()), null);
    }

    private static Fetched withoutBody(Copy copy) {
        return parked(
                withKey(UnhandledMessage.unreadable(copy.incoming()), copy),
                FollowerRecords.BODY_GONE,
                "it was lost, and its publisher has erased its body, has not kept it, or cannot send it. Correct the"
                        + " data by hand, and discard it");
    }

    private static Fetched parked(UnhandledMessage message, String reason, String detail) {
        log.warn("parked {} after {} attempts: {}: {}", message.incoming(), 0, reason, detail);
        return new Fetched(
                new Follower(message, null, Duration.ZERO), new Failure(0, reason, detail, null, null, null));
    }

    private static UnhandledMessage withKey(UnhandledMessage message, Copy copy) {
        return new UnhandledMessage(
                message.incoming(),
                requireNonNullElse(message.key(), copy.key()),
                message.type(),
                message.subject(),
                message.correlationId(),
                message.blocks(),
                message.place());
    }

    private record WithoutBroker(IncomingMessage message) implements Delivery {

        @Override
        public boolean redelivered() {
            return false;
        }

        @Override
        public boolean open() {
            return true;
        }

        @Override
        public void ack() {}

        @Override
        public void requeue() {}
    }
}
