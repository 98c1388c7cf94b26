package dev.tidings.testkit.rabbit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Private RabbitMQ nodes that form a cluster on loopback. A quorum queue has members on up to three nodes.
 *
 * <p>Do not kill all nodes within two seconds after creating a quorum queue. That queue would never have a leader
 * again. Thread-safe.
 */
public final class RabbitCluster implements AutoCloseable {

    private final List<RabbitNode> nodes;

    private RabbitCluster(List<RabbitNode> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /** Starts a cluster with this number of nodes. Each node takes about ten seconds. */
    public static RabbitCluster start(int size) {
        var nodes = new ArrayList<RabbitNode>();
        try {
            nodes.add(RabbitNode.start());
            while (nodes.size() < size) {
                var node = RabbitNode.builder().beside(nodes.getFirst()).start();
                nodes.add(node);
                node.ctl("stop_app");
                node.ctl("join_cluster", nodes.getFirst().name());
                node.ctl("start_app");
            }
            return new RabbitCluster(nodes);
        } catch (RuntimeException e) {
            closeAll(nodes);
            throw e;
        }
    }

    public List<RabbitNode> nodes() {
        return nodes;
    }

    /** Returns the leader of a quorum queue. The first node must be running. */
    public RabbitNode leader(String queue) {
        var name = nodes.getFirst()
                .ctl("list_queues", "name", "leader")
                .lines()
                .map(line -> line.split("\t", -1))
                .filter(words -> words[0].equals(queue))
                .map(words -> words[1])
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("there is no queue " + queue));
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(queue + " has no leader but '" + name + "'"));
    }

    /**
     * Runs a step on several nodes in parallel. Start them this way, because a starting node may wait for the others.
     */
    public static void atOnce(Collection<RabbitNode> nodes, Consumer<RabbitNode> step) {
        try (var each = Executors.newVirtualThreadPerTaskExecutor()) {
            var steps = nodes.stream()
                    .map(node -> CompletableFuture.runAsync(() -> step.accept(node), each))
                    .toList();
            steps.forEach(CompletableFuture::join);
        }
    }

    @Override
    public void close() {
        closeAll(nodes);
    }

    /** Closes the first node last, because its port mapper serves all nodes. */
    private static void closeAll(List<RabbitNode> nodes) {
        nodes.reversed().forEach(RabbitNode::close);
    }
}
