package dev.tidings.simulation;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.broker.SideChannel;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.SimulatedStore;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.sql.DataSource;

/** Connects the instances of a schedule by its {@link SendPlan}, and counts the ways of their messages. */
final class Traffic {

    private final SendPlan plan;
    private final Map<String, Integer> commits = new HashMap<>(); // by message id, like the next
    private final Map<String, Integer> sends = new LinkedHashMap<>();
    private final Set<Reservation> direct = new HashSet<>();

    /** @param direct messages that the committing instance has sent, and whose confirm it has reported */
    record Count(long messages, long direct) {
        Count plus(Count other) {
            return new Count(messages + other.messages, direct + other.direct);
        }

        double percentDirect() {
            return 100.0 * direct / Math.max(1, messages);
        }
    }

    private record Connected(StoreParts store, DataSource dataSource) implements StoreFixture {}

    Traffic(SendPlan plan) {
        this.plan = plan;
    }

    static StoreFixture with(OrderPlan order, StoreFixture database) {
        return new Connected(order.appliedTo(database.store()), database.dataSource());
    }

    Function<SimulatedProcess, StoreFixture> to(StoreFixture database) {
        return to(database, false);
    }

    Function<SimulatedProcess, StoreFixture> to(StoreFixture database, boolean isSaturated) {
        var store = database.store();
        return process -> new Connected(
                plan.reserves()
                        ? Reservations.with(store, counting(store.outbox().outbox(), process, isSaturated))
                        : Reservations.refused(store),
                database.dataSource());
    }

    private Outbox counting(Outbox outbox, SimulatedProcess process, boolean isSaturated) {
        return new Outbox() {
            @Override
            public void add(Connection transaction, List<PendingMessage> messages) throws SQLException {
                outbox.add(transaction, messages);
                if (isSaturated) Rush.insert(process);
            }

            @Override
            public void reserve(Connection transaction, List<Reservation> messages) throws SQLException {
                outbox.reserve(transaction, messages);
                if (isSaturated) Rush.insert(process);
            }

            @Override
            public Map<OutboxRecord.Key, Found> find(List<OutboxRecord.Key> rows) throws SQLException {
                return outbox.find(rows);
            }

            @Override
            public void settle(List<Reservation> confirmed, List<Reservation> released, List<Reservation> extended)
                    throws SQLException {
                direct.addAll(confirmed);
                if (process.random().nextDouble() >= plan.lostSettles()) outbox.settle(confirmed, released, extended);
            }
        };
    }

    /** Adds the counting to another listener. */
    SimulatedStore.Commits besides(SimulatedStore.Commits other) {
        return new SimulatedStore.Commits() {
            @Override
            public void published(List<PendingMessage> messages) {
                for (var each : messages) commits.merge(idOf(each.message()), 1, Integer::sum);
                other.published(messages);
            }

            @Override
            public void handled(List<InboxKey> keys) {
                other.handled(keys);
            }

            @Override
            public void sent(OutgoingMessage message) {
                sends.merge(idOf(message), 1, Integer::sum);
                other.sent(message);
            }

            @Override
            public boolean loses(OutgoingMessage message) {
                return other.loses(message);
            }

            @Override
            public SideChannel sideChannel(SideChannel sound) {
                return other.sideChannel(sound);
            }
        };
    }

    private static String idOf(OutgoingMessage message) {
        return requireNonNull(message.properties().messageId());
    }

    /** Returns how many transactions have committed a message with this id. */
    int commitsOf(String id) {
        return commits.getOrDefault(id, 0);
    }

    /** Returns how often callers have committed an id again. */
    int repeatedCommits() {
        return commits.values().stream().mapToInt(count -> count - 1).sum();
    }

    /** Returns the id of a message that was sent more often than it was committed. */
    Optional<String> duplicate() {
        return sends.entrySet().stream()
                .filter(each -> each.getValue() > commitsOf(each.getKey()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    Count count() {
        return new Count(commits.values().stream().mapToInt(Integer::intValue).sum(), direct.size());
    }
}
