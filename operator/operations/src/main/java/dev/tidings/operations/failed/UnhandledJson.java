package dev.tidings.operations.failed;

import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.KeptMessage;
import dev.tidings.deadletter.LastFailure;
import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.operations.cause.Cause;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Messages as JSON, for the command line and the API. A null value has no field. */
public final class UnhandledJson {

    private static final JsonMapper JSON = JsonMapper.shared();

    private UnhandledJson() {}

    public static ObjectNode letters(List<DeadLetter> letters, @Nullable Long next) {
        var root = JSON.createObjectNode();
        var array = root.putArray("deadLetters");
        for (var letter : letters) array.add(of(letter));
        if (next != null) root.put("next", next);
        return root;
    }

    public static ObjectNode groups(List<Cause> groups) {
        var root = JSON.createObjectNode();
        var array = root.putArray("groups");
        for (var group : groups) {
            var node = array.addObject();
            node.put("count", group.count()).put("queue", group.queue());
            text(node, "type", group.type());
            node.put("reason", group.reason());
            text(node, "exception", group.exception());
            node.put("oldest", group.oldest().toString());
            node.put("newest", group.newest().toString());
            node.put("cause", group.code()).put("mixed", group.isMixed()).put("sample", group.sample());
        }
        return root;
    }

    public static ObjectNode waiting(Retries.Status status, List<WaitingMessage> messages, @Nullable Long next) {
        var root = JSON.createObjectNode();
        root.put("waiting", status.waiting())
                .put("underWay", status.underWay())
                .put("behind", status.behind())
                .put("stuck", status.stuck())
                .put("suspect", status.suspect());
        var array = root.putArray("retries");
        for (var message : messages) {
            var node = of(message.id(), message.message(), message.failure());
            node.put("state", message.state().name()).put("attempts", message.attempts());
            time(node, "dueAt", message.dueAt());
            array.add(node);
        }
        if (next != null) root.put("next", next);
        return root;
    }

    public static ObjectNode of(DeadLetter letter) {
        var node = of(letter.id(), letter.message(), letter.failure());
        node.put("attempts", letter.attempts()).put("replays", letter.replays()).put("blocks", letter.blocks());
        var discarded = letter.discarded();
        if (discarded != null)
            node.putObject("discarded")
                    .put("reason", discarded.reason())
                    .put("at", discarded.at().toString());
        return node;
    }

    /** Includes headers and bodies. Binary bodies are in base64. */
    public static ObjectNode of(DeadLetter.Content content) {
        var node = of(content.letter());
        text(node, "stack", content.stack());
        node.set("properties", JSON.valueToTree(content.properties()));
        body(node, "body", content.body());
        var edited = content.edited();
        if (edited != null) body(node, "editedBody", edited);
        return node;
    }

    private static ObjectNode of(long id, KeptMessage message, @Nullable LastFailure failure) {
        var node = JSON.createObjectNode()
                .put("number", id)
                .put("queue", message.queue())
                .put("exchange", message.exchange())
                .put("routingKey", message.routingKey());
        text(node, "source", message.source());
        text(node, "id", message.id());
        text(node, "type", message.type());
        text(node, "subject", message.subject());
        text(node, "correlationId", message.correlationId());
        if (failure != null) {
            var last = node.putObject("failure").put("reason", failure.reason()).put("detail", failure.detail());
            text(last, "exception", failure.exception());
            last.put("first", failure.first().toString())
                    .put("last", failure.last().toString());
        }
        return node;
    }

    static void body(ObjectNode node, String name, byte[] body) {
        var text = BodyText.utf8(body);
        if (text == null) node.put(name + "Base64", Base64.getEncoder().encodeToString(body));
        else node.put(name, text);
    }

    static void text(ObjectNode node, String name, @Nullable String text) {
        if (text != null) node.put(name, text);
    }

    static void time(ObjectNode node, String name, @Nullable Instant time) {
        if (time != null) node.put(name, time.toString());
    }
}
