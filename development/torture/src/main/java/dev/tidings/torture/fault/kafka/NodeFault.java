package dev.tidings.torture.fault.kafka;

import dev.tidings.kafkaserver.KafkaNode;
import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** A signal to the nodes of Kafka that have a role. They stay away until the others have had time to replace them. */
public record NodeFault(Signal signal, Role role) implements KafkaFault {

    /** The controller gives up on a node after 9 s, and a new controller counts anew. */
    private static final Duration PAST_THE_SESSION = Duration.ofSeconds(20);

    private static final Duration WITHOUT_OTHERS = Duration.ofSeconds(1);

    public enum Signal {
        KILL,
        STOP,
        PAUSE
    }

    public enum Role {
        /** Any node. Each leads some partitions. */
        BROKER,
        LEADER,
        CONTROLLER,
        COORDINATOR,
        ALL_BROKERS
    }

    @Override
    public String kind() {
        return (signal + "_" + role).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A single node has all roles, so one of them is enough. */
    @Override
    public boolean fits(World world) {
        return KafkaFault.super.fits(world)
                && (role == Role.BROKER
                        || role == Role.LEADER
                        || world.settings().nodes() > 1);
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var nodes = chosen(world, random);
        for (var node : nodes)
            switch (signal) {
                case KILL -> node.kill();
                case STOP -> node.stop();
                case PAUSE -> node.pause();
            }
        boolean isAnyRunning = world.kafka().nodes().stream().anyMatch(KafkaNode::isRunning);
        var names = nodes.stream().map(node -> "node-" + node.id()).collect(Collectors.joining(", "));
        return new ActiveFault(names, isAnyRunning ? PAST_THE_SESSION : WITHOUT_OTHERS, () -> {
            if (signal == Signal.PAUSE) nodes.forEach(KafkaNode::goOn);
            world.kafka().recover();
        });
    }

    private List<KafkaNode> chosen(World world, RandomGenerator random) {
        var nodes = world.kafka().nodes();
        var admin = world.kafka().admin();
        var queue = world.targets().led();
        return switch (role) {
            case BROKER -> List.of(nodes.get(random.nextInt(nodes.size())));
            case LEADER -> List.of(nodes.get(admin.leaderOf(queue.exchange())));
            case CONTROLLER -> List.of(nodes.get(admin.controller()));
            case COORDINATOR -> List.of(nodes.get(admin.coordinatorOf(queue.queue())));
            case ALL_BROKERS -> nodes;
        };
    }
}
