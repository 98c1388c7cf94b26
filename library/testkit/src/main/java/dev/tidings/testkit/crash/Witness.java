package dev.tidings.testkit.crash;

import static java.util.Objects.requireNonNull;

import dev.tidings.Message;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.internal.inbox.MessageIdentity;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.OutboxSignal;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Transactions;
import dev.tidings.testkit.internal.simulation.SimulatedStore;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;

/** An observer of the service's calls to its broker and store. It judges whether Tidings has kept its guarantees. */
final class Witness implements Wiring, SimulatedStore.Commits {

    private final NotingFormat format;
    private final OtherServices others;
    private final Bypasses bypasses;
    private final Set<String> delivered = new HashSet<>();
    private final Set<MessageIdentity> looked = new LinkedHashSet<>();
    private final Set<MessageIdentity> receipted = new HashSet<>();
    private final Map<MessageIdentity, Integer> effects = new HashMap<>();
    private final List<Message<?>> published = new ArrayList<>();

    Witness(NotingFormat format, OtherServices others, Bypasses bypasses) {
        this.format = format;
        this.others = others;
        this.bypasses = bypasses;
    }

    /** Returns the messages of committed transactions, in commit order. */
    List<Message<?>> published() {
        return published;
    }

    /** @return the first broken guarantee */
    Optional<String> objection(List<DeadLetter> deadLetters) {
        var dead = new HashSet<String>();
        var blocked = new HashSet<String>();
        for (var letter : deadLetters) {
            var kept = letter.message();
            dead.add(kept.queue() + " " + kept.id());
            if (letter.blocks()) blocked.add(kept.queue() + " " + kept.subject());
        }
        for (var id : others.arrived())
            if (!delivered.contains(id)) return Optional.of(named(id) + " arrived and was never delivered");
        for (var key : looked) {
            int times = effects.getOrDefault(key, 0);
            if (times > 1) return Optional.of(named(key) + " took effect " + times + " times");
            if (times == 0
                    && !receipted.contains(key)
                    && !dead.contains(key.consumer() + " " + key.id())
                    && !waitsBehind(blocked, key))
                return Optional.of(named(key) + " took no effect and is not a dead letter");
        }
        for (var message : published)
            if (!others.taken().contains(message.id()) && !delivered.contains(message.id()))
                return Optional.of(named(message.id()) + " was published in a committed transaction and never left");
        return Optional.empty();
    }

    private boolean waitsBehind(Set<String> blocked, MessageIdentity key) {
        var message = format.named(key.id());
        return message != null && blocked.contains(key.consumer() + " " + message.subject());
    }

    private String named(MessageIdentity key) {
        return named(key.id()) + " in " + key.consumer();
    }

    private String named(String id) {
        var message = format.named(id);
        return message == null ? "message " + id : message.type() + " " + message.data();
    }

    @Override
    public void published(List<PendingMessage> messages) {
        for (var each : messages) {
            // A message sent directly to a queue, such as a reply, stays within the service.
            if (!each.message().exchange().isEmpty())
                others.listenTo(each.message().exchange());
            published.add(
                    requireNonNull(format.named(each.message().properties().messageId())));
        }
    }

    @Override
    public void handled(List<InboxKey> keys) {
        for (var key : keys) effects.merge(MessageIdentity.of(key), 1, Integer::sum);
    }

    /**
     * Replaces the signal of the database, whose threads use real time. Relays also poll, so that they do not need it.
     */
    @Override
    public OutboxSignal signal(OutboxSignal sound) {
        return new OutboxSignal() {
            @Override
            public void send(long lanes) {}

            @Override
            public Listening listen(LongConsumer heard) {
                return () -> {};
            }
        };
    }

    @Override
    public Transactions transactions(Transactions sound) {
        return bypasses.watching(sound);
    }

    @Override
    public Inbox inbox(Inbox sound) {
        return new Inbox() {
            @Override
            public List<DeduplicationResult> look(List<Sought> messages) throws SQLException {
                for (var each : messages) looked.add(MessageIdentity.of(each.key()));
                return sound.look(messages);
            }

            @Override
            public boolean add(Connection transaction, List<InboxKey> keys, Map<String, Note> notes)
                    throws SQLException {
                return sound.add(transaction, keys, notes);
            }

            @Override
            public void addReceipts(Connection transaction, List<InboxKey> keys, Map<String, Note> notes)
                    throws SQLException {
                for (var each : keys) receipted.add(MessageIdentity.of(each));
                sound.addReceipts(transaction, keys, notes);
            }

            @Override
            public List<Marked> markedWith(String consumer, Collection<String> origins) throws SQLException {
                return sound.markedWith(consumer, origins);
            }

            @Override
            public boolean hasNamedRuns(String consumer) throws SQLException {
                return sound.hasNamedRuns(consumer);
            }

            @Override
            public List<Long> contentsOf(InboxKey key) throws SQLException {
                return sound.contentsOf(key);
            }

            @Override
            public void keep(Map<String, Instant> progress, Duration retention) throws SQLException {
                sound.keep(progress, retention);
            }
        };
    }

    @Override
    public Delivery delivery(Delivery sound) {
        delivered.add(requireNonNull(sound.message().properties().messageId()));
        return sound;
    }
}
