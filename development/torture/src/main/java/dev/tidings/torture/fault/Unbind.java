package dev.tidings.torture.fault;

import dev.tidings.torture.world.Bindings;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Unbinds the only queue of a command for a while. */
record Unbind() implements Fault {

    private static final Duration UNBOUND = Duration.ofSeconds(3);

    @Override
    public String kind() {
        return "unbind";
    }

    @Override
    public boolean fits(World world) {
        return world.queues() instanceof Bindings;
    }

    @Override
    public boolean refusesMessages() {
        return true;
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var queue = world.targets().unbound();
        var bindings = (Bindings) world.queues();
        bindings.bind(queue, false);
        return new ActiveFault(queue.queue(), UNBOUND, () -> bindings.bind(queue, true));
    }
}
