package dev.tidings.operations.contract;

import dev.tidings.operations.flow.Flow;
import dev.tidings.operations.flow.QueueFlow;
import dev.tidings.operations.flow.ServiceFlow.Publication;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The services that publish one type of message, and the queues that read it. */
public record TypeUse(String type, List<Publisher> publishers, List<Reader> readers) {

    public record Publisher(String service, Publication publication) {}

    /**
     * @param pattern the pattern through which the queue gets the type; null if it has a handler of the type
     * @param versions empty if the subscriber announces no contract
     */
    public record Reader(
            String service, String queue, @Nullable String pattern, List<String> versions) {}

    /** Returns all types that a service publishes or reads, by name. */
    public static List<TypeUse> allOf(Flow flow) {
        var publishers = new TreeMap<String, List<Publisher>>();
        for (var service : flow.services())
            for (var each : service.publications())
                publishers
                        .computeIfAbsent(each.type(), type -> new ArrayList<>())
                        .add(new Publisher(service.name(), each));
        var readers = new TreeMap<String, List<Reader>>();
        for (var queue : flow.queues())
            readersOf(queue)
                    .forEach((type, reader) -> readers.computeIfAbsent(type, any -> new ArrayList<>())
                            .add(reader));
        var types = new TreeSet<>(publishers.keySet());
        types.addAll(readers.keySet());
        return types.stream()
                .map(type -> new TypeUse(
                        type,
                        List.copyOf(publishers.getOrDefault(type, List.of())),
                        List.copyOf(readers.getOrDefault(type, List.of()))))
                .toList();
    }

    /** The handler of a type comes before a pattern, as it does in the subscription. */
    private static TreeMap<String, Reader> readersOf(QueueFlow queue) {
        var byType = new TreeMap<String, Reader>();
        for (var binding : queue.queue().bindings())
            if (!binding.isPattern())
                byType.put(binding.type(), new Reader(queue.service(), queue.name(), null, binding.versions()));
        for (var inflow : queue.inflows())
            byType.putIfAbsent(
                    inflow.publication().type(),
                    new Reader(queue.service(), queue.name(), inflow.binding().routingKey(), List.of()));
        return byType;
    }

    /** Returns event, command or reply; null without a known publisher. */
    public @Nullable String kind() {
        return publishers.isEmpty() ? null : publishers.getFirst().publication().kind();
    }

    /** Returns the versions that its readers announce. */
    public List<String> versions() {
        return readers.stream()
                .flatMap(each -> each.versions().stream())
                .distinct()
                .sorted()
                .toList();
    }

    public static ObjectNode json(List<TypeUse> types) {
        var root = JsonNodeFactory.instance.objectNode();
        var array = root.putArray("types");
        for (var each : types) array.add(each.json());
        return root;
    }

    public ObjectNode json() {
        var node = JsonNodeFactory.instance.objectNode().put("type", type).put("kind", kind());
        var from = node.putArray("publishers");
        for (var each : publishers)
            from.addObject()
                    .put("service", each.service())
                    .put("observed", each.publication().isObserved());
        var to = node.putArray("readers");
        for (var each : readers) {
            var reader = to.addObject()
                    .put("service", each.service())
                    .put("queue", each.queue())
                    .put("pattern", each.pattern());
            each.versions().forEach(reader.putArray("versions")::add);
        }
        return node;
    }
}
