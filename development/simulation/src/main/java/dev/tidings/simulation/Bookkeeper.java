package dev.tidings.simulation;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toCollection;

import dev.tidings.Message;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.internal.cursor.QueueCursors;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Enters the commits of a schedule into its ledger, and excuses the events that no engine can bring. */
final class Bookkeeper {

    private final Ledger ledger;
    private final Business business;
    private final boolean isLossy;
    private final Set<Received> lostEffects = new HashSet<>();
    private final Map<String, Instant> beganAt = new LinkedHashMap<>();

    private record Received(String queue, String id) {}

    /** @param isLossy whether the broker loses messages. Healing then has to repair a failover too */
    Bookkeeper(Ledger ledger, Business business, boolean isLossy) {
        this.ledger = ledger;
        this.business = business;
        this.isLossy = isLossy;
    }

    /** The flags tell whether the next failover of that side will lose this commit. */
    void note(Message<?> message, boolean publisherLoses, boolean subscriberLoses) {
        switch (message.data()) {
            case Happened it -> {
                business.committed(it);
                beganAt.put(message.id(), business.beganAt(it));
                ledger.happened(new Ledger.Event(message.id(), it.subject(), it.number()));
                if (publisherLoses) ledger.lost(message.id());
            }
            case Handled it when subscriberLoses -> lostEffects.add(new Received(it.queue(), it.cause()));
            case Handled it -> ledger.handled(it.queue(), it.cause());
            case Aside _ -> {}
            default -> throw new IllegalStateException("nobody publishes " + message);
        }
    }

    /**
     * A crash or a failover may lose the record that a queue is new. It then counts as taken over, and is not owed the
     * events from before.
     */
    void excuseUnowed(String queue, QueueCursors state) {
        for (var start : state.starts()) {
            var since = start.since();
            if (since == null
                    || start.historyAfter() != null
                    || start.exchange().isEmpty()) continue;
            beganAt.forEach((id, at) -> {
                if (!at.isAfter(since)) ledger.unowed(queue, id);
            });
        }
    }

    /** Excuses the messages that the subscriber's lost commits have handled or stored, unless the new server has them. */
    void failedOver(InMemoryStore former, InMemoryStore promoted) {
        var lost = stored(former);
        lost.addAll(lostEffects);
        lost.removeAll(stored(promoted));
        if (!isLossy) lost.forEach(each -> ledger.lost(each.queue(), each.id()));
        lostEffects.clear();
    }

    private static Set<Received> stored(InMemoryStore server) {
        return Stream.concat(
                        server.parts().retries().list(UnhandledFilter.ALL, 0, DeliverySchedule.MOST_TRIES).stream()
                                .map(WaitingMessage::message),
                        server.parts().deadLetters().list(UnhandledFilter.ALL, 0, DeliverySchedule.MOST_TRIES).stream()
                                .map(DeadLetter::message))
                .map(message -> new Received(message.queue(), requireNonNull(message.id())))
                .collect(toCollection(HashSet::new));
    }
}
