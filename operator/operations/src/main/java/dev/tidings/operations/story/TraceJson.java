package dev.tidings.operations.story;

import dev.tidings.operations.saga.SagaJson;
import dev.tidings.operations.story.Story.Told;
import dev.tidings.operations.story.Timeline.Happening;
import dev.tidings.operations.story.Timeline.Message;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The result of a search as JSON. A null value has no field. */
public final class TraceJson {

    private TraceJson() {}

    public static ObjectNode of(Trace trace) {
        var root = JsonNodeFactory.instance.objectNode();
        var messages = root.putArray("messages");
        for (var each : trace.timeline().messages()) message(messages.addObject(), each);
        var sagas = root.putArray("sagas");
        for (var each : trace.sagas()) add(sagas, each).setAll(SagaJson.summary(each.fact()));
        var letters = root.putArray("failedMessages");
        for (var each : trace.letters()) {
            var letter = each.fact();
            var node = add(letters, each)
                    .put("id", letter.number())
                    .put("state", letter.state())
                    .put("queue", letter.queue());
            text(node, "type", letter.type());
            text(node, "messageId", letter.messageId());
        }
        var streams = root.putArray("streams");
        for (var each : trace.streams())
            add(streams, each)
                    .put("stream", each.fact().id().toString())
                    .put("version", each.fact().version());
        var gaps = root.putArray("partlySearched");
        for (var each : trace.gaps())
            add(gaps, each)
                    .put("table", each.fact().table().name().toLowerCase(Locale.ROOT))
                    .put("timedOut", each.fact().hasTimedOut());
        trace.withoutHistory().forEach(root.putArray("servicesWithoutHistory")::add);
        return root.put("truncated", trace.isCut());
    }

    private static void message(ObjectNode node, Message message) {
        node.put("id", message.id());
        text(node, "type", message.type());
        text(node, "subject", message.subject());
        text(node, "causationId", message.cause());
        var events = node.putArray("events");
        for (var each : message.events()) event(events.addObject(), each);
        var waiting = node.putArray("waiting");
        for (var each : message.waiting()) waiting(add(waiting, each), each.fact());
    }

    private static void event(ObjectNode node, Happening event) {
        var entry = event.entry();
        node.put("service", event.service())
                .put("at", entry.at().toString())
                .put("event", entry.event().name())
                .put("place", entry.place())
                .put("attempt", entry.attempt())
                .put("replayed", event.isReplay());
        text(node, "detail", entry.detail());
    }

    private static void waiting(ObjectNode node, Waiting waiting) {
        var message = waiting.message();
        node.put("in", message.place().name())
                .put("place", message.destination())
                .put("since", message.since().toString())
                .put("attempts", message.attempts());
        if (message.due() != null) node.put("due", message.due().toString());
        text(node, "detail", message.why());
        if (waiting.number() != null) node.put("failedMessageId", waiting.number());
    }

    private static ObjectNode add(ArrayNode array, Told<?> told) {
        return array.addObject().put("service", told.schema());
    }

    private static void text(ObjectNode node, String name, @Nullable String text) {
        if (text != null) node.put(name, text);
    }
}
