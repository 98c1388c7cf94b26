package dev.tidings.operations.flow;

import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The flow as JSON. An unknown figure is null. */
public final class FlowJson {

    private FlowJson() {}

    public static ObjectNode of(Flow flow, Instant at) {
        var root = JsonNodeFactory.instance.objectNode().put("at", at.toString());
        var services = root.putArray("services");
        for (var service : flow.services()) add(services.addObject(), service);
        var queues = root.putArray("queues");
        for (var queue : flow.queues()) add(queues.addObject(), queue);
        return root;
    }

    private static void add(ObjectNode node, ServiceFlow service) {
        node.put("service", service.name()).put("relays", service.relays());
        if (service.isRecorded())
            put(
                    node,
                    "publishes",
                    service.publications().stream()
                            .map(ServiceFlow.Publication::type)
                            .distinct()
                            .toList());
        else node.putNull("publishes");
        var backlogs = service.backlogs();
        put(node, "outbox", backlogs.outbox());
        put(node, "retries", backlogs.retries());
        put(node, "deadLetters", backlogs.deadLetters());
        put(node, "activeSagas", backlogs.activeSagas());
        put(node, "stuckSagas", backlogs.stuckSagas());
    }

    private static void add(ObjectNode node, QueueFlow queue) {
        node.put("service", queue.service())
                .put("queue", queue.name())
                .put("state", queue.state().code())
                .put("consumers", queue.consumers())
                .put("acceptsFrom", queue.queue().bridge().acceptsFrom())
                .put("forwardsTo", queue.queue().bridge().forwardsTo());
        put(node, "waiting", queue.waiting());
        put(node, "retries", queue.queue().retries());
        put(node, "deadLetters", queue.queue().deadLetters());
        var from = node.putArray("from");
        queue.inflows().stream()
                .map(each -> List.of(each.service(), each.publication().type()))
                .distinct()
                .forEach(
                        each -> from.addObject().put("service", each.getFirst()).put("type", each.getLast()));
    }

    private static void put(ObjectNode node, String name, List<String> texts) {
        texts.forEach(node.putArray(name)::add);
    }

    private static void put(ObjectNode node, String name, Waiting waiting) {
        var oldest = waiting.oldest();
        node.putObject(name)
                .put("count", waiting.isUnknown() ? null : Long.valueOf(waiting.count()))
                .put("exact", !waiting.isMinimum())
                .put("oldestMillis", oldest == null ? null : Long.valueOf(oldest.toMillis()));
    }
}
