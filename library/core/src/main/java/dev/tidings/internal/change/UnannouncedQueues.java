package dev.tidings.internal.change;

import dev.tidings.TidingsException;
import dev.tidings.internal.consumer.Announcer;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Topology;
import java.util.HashSet;
import java.util.Set;

/**
 * The queues that an instance does not declare yet, because it has started without its store. A new binding of such a
 * queue would bring events that its other readers pass. Used by one thread at a time.
 */
final class UnannouncedQueues {

    private final Announcer announcer;
    private final Broker broker;
    private volatile Set<String> queues = Set.of();

    UnannouncedQueues(Announcer announcer, Broker broker) {
        this.announcer = announcer;
        this.broker = broker;
    }

    void holdAll() {
        queues = announcer.linkedQueues();
        announcer.awaitBindingsOf(queues);
    }

    /** Announces the bindings, and lets all queues go. */
    void announce() {
        announcer.announce();
        queues = Set.of();
    }

    boolean areNone() {
        return queues.isEmpty();
    }

    /** For an instance that can announce nothing. */
    void releaseAll() {
        queues = Set.of();
    }

    /** Lets the queues go that nobody reads, so that they collect their events. Returns whether there were any. */
    boolean releaseUnread() {
        var left = new HashSet<>(queues);
        boolean hadAny = left.removeIf(this::isUnread);
        queues = Set.copyOf(left);
        return hadAny;
    }

    private boolean isUnread(String queue) {
        try {
            return !broker.admin().queues().hasConsumers(queue);
        } catch (TidingsException unknown) {
            return false;
        }
    }

    Topology leaveOutOf(Topology topology) {
        var held = queues;
        if (held.isEmpty()) return topology;
        var names = new HashSet<>(topology.queues());
        names.removeAll(held);
        var bindings = new HashSet<>(topology.bindings());
        bindings.removeIf(each -> held.contains(each.queue()));
        return new Topology(topology.exchanges(), names, topology.orderedQueues(), bindings);
    }

    /** Reports that the broker has answered a declaration. Any thread may call this. */
    void declared() {
        announcer.awaitBindingsOf(queues);
    }
}
