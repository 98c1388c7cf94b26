package dev.tidings.operations.event;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.postgres.internal.inspection.EventInspection.Stream;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Events, streams and projections as JSON. */
public final class EventJson {

    private static final JsonMapper JSON = JsonMapper.shared();

    private EventJson() {}

    public static ObjectNode event(EventRecord event) {
        return withoutData(event).put("data", event.content().data());
    }

    public static ObjectNode events(List<EventRecord> events, boolean withData) {
        var root = JSON.createObjectNode();
        var array = root.putArray("events");
        for (var each : events) array.add(withData ? event(each) : withoutData(each));
        return root;
    }

    private static ObjectNode withoutData(EventRecord event) {
        var content = event.content();
        return JSON.createObjectNode()
                .put("stream", event.stream().toString())
                .put("version", event.version())
                .put("position", event.position())
                .put("id", content.id())
                .put("time", content.time().toString())
                .put("type", content.type())
                .put("dataschema", content.dataschema())
                .put("correlation", content.correlationId())
                .put("cause", content.causationId());
    }

    public static ObjectNode streams(List<Stream> streams) {
        var root = JSON.createObjectNode();
        var array = root.putArray("streams");
        for (var stream : streams)
            array.addObject().put("stream", stream.id().toString()).put("version", stream.version());
        return root;
    }

    public static ObjectNode page(Streams page) {
        var root = streams(page.streams());
        return page.next() == null ? root : root.put("next", page.next().toString());
    }

    public static ObjectNode projections(List<ProjectionStatus> all) {
        return JSON.createObjectNode().set("projections", JSON.valueToTree(all));
    }

    /** Returns the fields of {@link #projections}, with the first parked streams only, and more about each. */
    public static ObjectNode report(ProjectionReport report) {
        var root = JSON.createObjectNode();
        var array = root.putArray("projections");
        for (var each : report.projections()) {
            ObjectNode node = JSON.valueToTree(each.status());
            node.put("family", each.family()).put("lag", each.lag().toString()).put("parkedCount", each.parked());
            each.runners().forEach(node.putArray("runners")::add);
            if (report.holdUp() != null) node.set("openAppend", JSON.valueToTree(report.holdUp()));
            array.add(node);
        }
        return root;
    }

    public static ObjectNode parked(ParkedStreams page) {
        var root = JSON.createObjectNode();
        var array = root.putArray("parked");
        for (ParkedStream each : page.statuses()) array.add(JSON.<ObjectNode>valueToTree(each));
        if (page.next() != null) root.put("next", page.next());
        return root;
    }
}
