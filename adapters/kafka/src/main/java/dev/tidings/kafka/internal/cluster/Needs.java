package dev.tidings.kafka.internal.cluster;

import dev.tidings.kafka.internal.client.Layout;
import dev.tidings.spi.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The topics and the rights that a topology needs. */
record Needs(Topology topology, Layout layout, RegistryKeeper keeper) {

    /** Leaves out the topics that are created for their first message. */
    List<Layout.Shape> topics() {
        var shapes = new ArrayList<>(List.of(layout.registry()));
        for (var exchange : topology.exchanges()) shapes.add(layout.exchange(exchange));
        for (var queue : topology.queues()) if (isAddressed(queue)) shapes.add(layout.queue(queue, isBound(queue)));
        return shapes;
    }

    /** Without a word from the service, any queue may get messages straight to it. */
    private boolean isAddressed(String queue) {
        var service = keeper.service();
        return service == null
                || !service.queues().contains(queue)
                || service.addressed().contains(queue)
                || getsSignals(queue);
    }

    /** Returns the topics of bound queues, which work while that topic is missing. */
    List<String> optionalTopics() {
        return topology.queues().stream()
                .filter(queue -> isBound(queue) && !getsSignals(queue))
                .map(layout::topicOf)
                .toList();
    }

    /** Returns whether only a type names the topic. The service may know the type without ever publishing there. */
    boolean mayLeaveAlone(String topic) {
        return keeper.service() != null
                && topology.exchanges().contains(topic)
                && topology.bindings().stream()
                        .noneMatch(each -> each.exchange().equals(topic));
    }

    private boolean getsSignals(String queue) {
        return queue.startsWith("saga.") && topology.orderedQueues().contains(queue);
    }

    private boolean isBound(String queue) {
        return topology.bindings().stream().anyMatch(each -> each.queue().equals(queue));
    }

    String rights() {
        var own = new TreeSet<>(topology.queues().stream()
                .filter(this::isAddressed)
                .map(layout::topicOf)
                .toList());
        if (keeper.needsTopic()) own.add(layout.registry().name());
        var read = new TreeSet<>(
                topology.bindings().stream().map(Topology.Binding::exchange).toList());
        var groups = topology.queues().stream()
                .filter(queue -> !Layout.isDeadLetters(queue))
                .sorted()
                .toList();
        return "The user needs " + (own.isEmpty() ? "" : "Read and Write on the topics " + own + ", ")
                + (groups.isEmpty() ? "" : "Read on the topics " + read + " and the groups " + groups + ", ")
                + "Describe on " + new TreeSet<>(topology.exchanges())
                + ", and Write where it publishes or replies. A broadcast needs Read on its topic, and requests need Read on the topic "
                + layout.replies() + ". Alerts need DescribeConfigs on all these topics.";
    }
}
