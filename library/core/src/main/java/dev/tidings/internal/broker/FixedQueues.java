package dev.tidings.internal.broker;

import dev.tidings.ConfigurationException;
import dev.tidings.spi.Broker;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The queues of a broker that can only count their messages. Thread-safe. */
public record FixedQueues(Broker broker) implements QueueAdmin {

    @Override
    public @Nullable QueueDepth depthOf(String queue) {
        return broker.depths(List.of(queue)).get(queue);
    }

    @Override
    public void requireMoves() {
        throw refusal();
    }

    @Override
    public boolean movesBacklog() {
        return false;
    }

    @Override
    public void rebind(Set<Topology.Binding> removed, Set<Topology.Binding> added) {
        throw refusal();
    }

    @Override
    public void delete(String queue) {
        throw refusal();
    }

    @Override
    public String claim(String queue, String owner) {
        return owner;
    }

    @Override
    public void disown(String queue, String owner) {}

    private static ConfigurationException refusal() {
        return new ConfigurationException(
                "This broker cannot move work between queues. If it wraps a broker of Tidings,"
                        + " return the admin() of that one. Otherwise keep the names of the queues.");
    }
}
