package dev.tidings.torture.fault.rabbitmq;

import dev.tidings.testkit.rabbit.RabbitCluster;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** SIGKILL to nodes of the broker. */
public record KillBroker(Which which) implements RabbitFault {

    private static final Duration DOWN = Duration.ofSeconds(1);

    /** The nodes to kill: the leader of the queue, a follower, or all. */
    public enum Which {
        LEADER("kill-leader"),
        FOLLOWER("kill-follower"),
        ALL("kill-all-brokers");

        private final String kind;

        Which(String kind) {
            this.kind = kind;
        }
    }

    @Override
    public String kind() {
        return which.kind;
    }

    @Override
    public boolean fits(World world) {
        return RabbitFault.super.fits(world)
                && (which == Which.LEADER || world.brokers().nodes().size() > 1);
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var killed = chosen(world, random);
        RabbitCluster.atOnce(killed, RabbitNode::kill);
        return new ActiveFault(
                killed.stream().map(RabbitNode::name).collect(Collectors.joining(", ")),
                DOWN,
                () -> RabbitCluster.atOnce(killed, RabbitNode::restart));
    }

    private List<RabbitNode> chosen(World world, RandomGenerator random) {
        var brokers = world.brokers();
        if (which == Which.ALL) return brokers.nodes();
        var leader = brokers.leader(world.targets().led());
        if (which == Which.LEADER) return List.of(leader);
        var followers = brokers.nodes().stream().filter(node -> node != leader).toList();
        return List.of(followers.get(random.nextInt(followers.size())));
    }
}
