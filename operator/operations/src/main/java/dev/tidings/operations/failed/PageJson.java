package dev.tidings.operations.failed;

import static dev.tidings.operations.failed.UnhandledJson.text;
import static dev.tidings.operations.failed.UnhandledJson.time;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The answers of bounded questions as JSON: the fields of {@link UnhandledJson}, and how much they cover. */
public final class PageJson {

    private static final JsonMapper JSON = JsonMapper.shared();

    private PageJson() {}

    public static ObjectNode of(Causes causes) {
        var root = UnhandledJson.groups(causes.list());
        for (int i = 0; i < causes.list().size(); i++) {
            var cause = causes.list().get(i);
            ((ObjectNode) root.path("groups").path(i)).put("exact", cause.isExact());
        }
        return root.put("complete", causes.isComplete());
    }

    public static ObjectNode of(Letters letters) {
        return UnhandledJson.letters(letters.list(), letters.next());
    }

    public static ObjectNode of(Letter letter) {
        return UnhandledJson.of(letter.facts()).put("version", letter.version());
    }

    /** Leaves out a body that the preview does not hold completely. A part could be taken for the whole. */
    public static ObjectNode of(Letter.Content content) {
        var node = of(content.letter());
        text(node, "stack", content.stack());
        node.set("properties", JSON.valueToTree(content.properties()));
        body(node, "body", content.body());
        var edited = content.edited();
        if (edited != null) body(node, "editedBody", edited);
        return node;
    }

    private static void body(ObjectNode node, String name, BodyPreview body) {
        if (body.isWhole()) UnhandledJson.body(node, name, body.start());
        node.put(name + "Bytes", body.size());
    }

    public static ObjectNode of(WaitingMessages waiting) {
        return UnhandledJson.waiting(waiting.status(), waiting.list(), waiting.next())
                .put("complete", waiting.isComplete());
    }

    public static ObjectNode of(ScheduledMessages scheduled) {
        var root = JSON.createObjectNode().put("count", scheduled.count());
        var array = root.putArray("scheduled");
        for (var message : scheduled.list()) {
            var node = array.addObject()
                    .put("exchange", message.exchange())
                    .put("routingKey", message.routingKey())
                    .put("source", message.source())
                    .put("id", message.id())
                    .put("type", message.type());
            text(node, "subject", message.subject());
            text(node, "correlationId", message.correlationId());
            time(node, "dueAt", message.dueAt());
        }
        text(root, "next", scheduled.next());
        return root.put("complete", scheduled.count() < Rows.COUNTED);
    }

    public static ObjectNode of(HeldOutbox outbox) {
        var root = JSON.createObjectNode().put("held", outbox.held()).put("givenUp", outbox.givenUp());
        var array = root.putArray("rows");
        for (var row : outbox.list()) {
            var node = array.addObject()
                    .put("key", row.key().toString())
                    .put("exchange", row.exchange())
                    .put("routingKey", row.routingKey())
                    .put("source", row.source())
                    .put("id", row.id())
                    .put("type", row.type());
            text(node, "subject", row.subject());
            text(node, "reason", row.reason());
            node.put("attempts", row.attempts());
            time(node, "createdAt", row.createdAt());
            time(node, "dueAt", row.nextAttempt());
            time(node, "givenUpAt", row.givenUpAt());
        }
        var next = outbox.next();
        if (next != null) root.put("next", next.toString());
        return root.put("complete", outbox.isComplete());
    }
}
