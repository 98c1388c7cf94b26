package dev.tidings.torture.fault.rabbitmq;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** SIGSTOP to a node of the broker: connections stay open, but no confirms arrive. */
public record PauseBroker() implements RabbitFault {

    private static final Duration STOPPED = Duration.ofSeconds(7);

    @Override
    public String kind() {
        return "pause-broker";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var nodes = world.brokers().nodes();
        var node = nodes.get(random.nextInt(nodes.size()));
        node.pause();
        return new ActiveFault(node.name(), STOPPED, node::goOn);
    }
}
