package dev.tidings.torture.world;

import java.util.List;

/**
 * Queues that faults can affect.
 *
 * @param led queue whose leader is killed or moved
 * @param unbound the only queue of a command, which is unbound for a while
 * @param duplicated queue whose messages are duplicated
 * @param all names of all queues, dead-letter queues included
 */
public record Targets(BoundQueue led, BoundQueue unbound, BoundQueue duplicated, List<String> all) {

    public Targets {
        all = List.copyOf(all);
    }
}
