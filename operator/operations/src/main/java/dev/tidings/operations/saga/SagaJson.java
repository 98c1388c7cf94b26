package dev.tidings.operations.saga;

import dev.tidings.saga.Sagas.SagaTransition;
import dev.tidings.saga.Sagas.SagaView;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Sagas as JSON. A null value has no field. */
public final class SagaJson {

    /** Keeps the digits of the numbers in a state. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private SagaJson() {}

    public static ObjectNode list(List<SagaView> sagas) {
        var root = JSON.createObjectNode();
        var array = root.putArray("sagas");
        for (var saga : sagas) array.add(of(SagaSummary.of(saga, List.of()), saga.state()));
        return root;
    }

    public static ObjectNode withLog(SagaView saga, List<StepWait> waits, List<SagaTransition> log) {
        return withLog(of(SagaSummary.of(saga, waits), saga.state()), log);
    }

    /** Returns the fields of {@link #list}, with the open waits and without the states. */
    public static ObjectNode page(SagaList page) {
        var root = JSON.createObjectNode();
        var array = root.putArray("sagas");
        for (var saga : page.sagas()) array.add(summary(saga));
        if (page.next() != null) root.put("next", page.next().toString());
        return root;
    }

    public static ObjectNode asked(boolean asked) {
        return JSON.createObjectNode().put("asked", asked);
    }

    public static ObjectNode summary(SagaSummary saga) {
        return of(saga, null);
    }

    /** Returns the fields of {@link #withLog}, and those that a request needs. The report must hold whole values. */
    public static ObjectNode report(SagaReport report) {
        var root = withLog(of(report.saga(), report.state()), report.log());
        root.put("logIsComplete", report.isLogComplete()).put("stamp", report.stamp());
        var allowed = root.putArray("allowedRequests");
        for (var offer : SagaRequests.offers(report.saga())) allowed.add(offer.verb());
        return root;
    }

    public static ObjectNode counts(SagaCounts counts) {
        var root = JSON.createObjectNode();
        var array = root.putArray("counts");
        for (var each : counts.names()) {
            var node = array.addObject()
                    .put("name", each.name())
                    .put("stuck", each.stuck())
                    .put("failing", each.failing())
                    .put("running", each.running())
                    .put("compensating", each.compensating())
                    .put("activeAreComplete", !each.hasMoreActive())
                    .put("completed", each.completed())
                    .put("compensated", each.compensated())
                    .put("cancelled", each.cancelled())
                    .put("endedAreComplete", !counts.hasOlder());
            if (each.oldest() != null) node.put("oldestBegun", each.oldest().toString());
        }
        return root;
    }

    private static ObjectNode withLog(ObjectNode root, List<? extends SagaTransition> log) {
        var array = root.putArray("log");
        for (var each : log) {
            var node = array.addObject();
            node.put("at", each.at().toString()).put("cause", each.cause());
            text(node, "causeId", each.causeId());
            if (each.from() != null) node.put("from", each.from().name());
            node.put("to", each.to().name()).put("steps", each.steps());
            if (each.changed() != null) node.set("changed", JSON.readTree(each.changed()));
        }
        return root;
    }

    private static ObjectNode of(SagaSummary saga, @Nullable String state) {
        var node = JSON.createObjectNode();
        node.put("id", saga.id().toString())
                .put("name", saga.name())
                .put("version", saga.version())
                .put("key", saga.key())
                .put("status", saga.status().name());
        text(node, "reason", saga.reason());
        node.put("correlationId", saga.correlationId())
                .put("begun", saga.begun().toString())
                .put("changed", saga.changed().toString());
        if (saga.due() != null) node.put("due", saga.due().toString());
        var failing = saga.failing();
        if (failing != null)
            node.putObject("failing")
                    .put("times", failing.times())
                    .put("last", failing.last().toString())
                    .put("reason", failing.why());
        var pending = saga.pending();
        if (pending != null)
            node.putObject("pendingRequest")
                    .put("request", SagaRequests.verb(pending.request()))
                    .put("reason", pending.why());
        if (state != null) node.set("state", JSON.readTree(state));
        var steps = node.putArray("steps");
        for (var step : saga.steps())
            steps.addObject()
                    .put("name", step.name())
                    .put("phase", step.phase())
                    .put("commands", step.commands());
        for (var wait : saga.openWaits()) put(node.withArrayProperty("waits").addObject(), wait);
        return node;
    }

    private static void put(ObjectNode node, StepWait wait) {
        node.put("step", wait.step());
        var types = node.putArray("types");
        for (var type : wait.types()) types.add(type);
        text(node, "key", wait.key());
        node.put("since", wait.since().toString());
        if (wait.until() != null) node.put("until", wait.until().toString());
    }

    private static void text(ObjectNode node, String name, @Nullable String text) {
        if (text != null) node.put(name, text);
    }
}
