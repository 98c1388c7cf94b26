package dev.tidings.operations.trend;

import java.util.List;
import java.util.Objects;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Trends and instances as JSON. An unknown figure is null. */
public final class TrendJson {

    private TrendJson() {}

    public static ObjectNode of(Comparison comparison) {
        var root = JsonNodeFactory.instance
                .objectNode()
                .put("period", comparison.period().word())
                .put("bucketMinutes", comparison.period().minutes())
                .put("direction", comparison.direction().word())
                .put("answer", comparison.answer())
                .put("explanation", comparison.explanation());
        var services = root.putArray("services");
        var instances = root.putArray("instances");
        for (var each : comparison.services()) {
            put(services.addObject(), each);
            add(instances, each.service(), each.instances());
        }
        return root;
    }

    public static void add(ArrayNode list, String service, List<RunningInstance> instances) {
        for (var each : instances) {
            var node = list.addObject()
                    .put("service", service)
                    .put("name", each.name())
                    .put("host", each.host())
                    .put("tidingsVersion", each.tidingsVersion())
                    .put("applicationVersion", each.applicationVersion())
                    .put("startedAt", Objects.toString(each.startedAt(), null))
                    .put("seenAt", Objects.toString(each.seenAt(), null));
            if (each.queues() == null) node.putNull("queues");
            else each.queues().forEach(node.putArray("queues")::add);
        }
    }

    private static void put(ObjectNode node, ServiceTrend trend) {
        put(node.put("service", trend.service()), trend.total(), trend.direction());
        var queues = node.putArray("queues");
        for (var each : trend.queues()) put(queues.addObject(), each, each.direction());
        var buckets = node.putArray("buckets");
        for (var each : trend.series().points())
            put(buckets.addObject().put("since", each.since().toString()), each.counts());
    }

    private static void put(ObjectNode node, Change change, Change.Direction direction) {
        if (!change.queue().isEmpty()) node.put("queue", change.queue());
        node.put("direction", direction.word());
        put(node.putObject("now").put("reportedBuckets", change.now().reported()), change.now());
        put(node.putObject("before").put("reportedBuckets", change.before().reported()), change.before());
    }

    private static void put(ObjectNode node, Counts counts) {
        node.put("handled", Measure.HANDLED.of(counts))
                .put("failed", Measure.FAILED.of(counts))
                .put("parked", Measure.PARKED.of(counts))
                .put("oldestMillis", Measure.OLDEST.of(counts))
                .put("partial", counts.partial() > 0);
    }
}
