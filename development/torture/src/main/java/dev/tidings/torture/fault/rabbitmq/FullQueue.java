package dev.tidings.torture.fault.rabbitmq;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Limits a queue to a few messages. The broker refuses some messages of a burst and accepts later ones. */
public record FullQueue() implements RabbitFault {

    private static final Duration FULL = Duration.ofSeconds(4);

    @Override
    public String kind() {
        return "full-queue";
    }

    @Override
    public boolean refusesMessages() {
        return true;
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var queue = world.targets().led();
        world.brokers().setPolicy(queue, "{\"max-length\":2,\"overflow\":\"reject-publish\"}");
        return new ActiveFault(queue.queue(), FULL, () -> world.brokers().clearPolicy(queue));
    }
}
