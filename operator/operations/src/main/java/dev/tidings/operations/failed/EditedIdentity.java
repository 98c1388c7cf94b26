package dev.tidings.operations.failed;

import dev.tidings.MessageProperties;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.text.OrderKey;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/**
 * The check that an edited body is still the same message. The service checks this too, but only after the replay. Only
 * the service knows which field of a bare message is its subject.
 */
public final class EditedIdentity {

    private static final Pattern SOURCE_OF_PLAIN_ENVELOPE = Pattern.compile("urn:tidings:(app|exchange):.*");

    private EditedIdentity() {}

    /**
     * Accepts any edit of a letter that was stored without an id, or whose attributes are not in its body.
     *
     * @throws IllegalArgumentException if the edit changes the id, the source, the time, or a subject that has an order
     */
    public static void requireSame(DeadLetter letter, MessageProperties properties, byte[] original, byte[] edited) {
        var id = letter.message().id();
        if (id == null || isBinaryMode(properties)) return;
        var source = String.valueOf(letter.message().source());
        var before = attributes(original, properties);
        var after = attributes(edited, properties);
        if (before.containsKey("specversion") && id.equals(before.get("id"))) {
            for (var name : List.of("id", "source", "time")) require(name, before.get(name), after.get(name));
            if (letter.blocks() && OrderKey.in(letter.message().subject()) == null)
                require("subject", before.get("subject"), after.get("subject"));
        } else if (SOURCE_OF_PLAIN_ENVELOPE.matcher(source).matches()
                || id.equals(properties.text(BinaryHeaders.BESIDE_SHORT_FORM + "id"))) {
            require("id", id, after.containsKey("id") ? after.get("id") : properties.messageId());
            require("timestamp", before.get("timestamp"), after.get("timestamp"));
        }
    }

    private static boolean isBinaryMode(MessageProperties properties) {
        var type = String.valueOf(properties.contentType()).strip().toLowerCase(Locale.ROOT);
        return BinaryHeaders.areIn(properties) && !type.startsWith("application/cloudevents");
    }

    private static void require(String name, @Nullable String before, @Nullable String after) {
        if (Objects.equals(before, after) || (name.startsWith("time") && isSameTime(before, after))) return;
        throw new IllegalArgumentException("An edit cannot change the " + name + " of a message, because "
                + (name.equals("subject")
                        ? "its queue keeps the order of each subject. "
                        : "the inbox recognizes the message by it. ")
                + (before == null ? "Remove it again" : "Set it back to \"" + before + "\"")
                + ", or discard this message and publish a new one.");
    }

    private static boolean isSameTime(@Nullable String one, @Nullable String other) {
        try {
            return one != null && other != null && OffsetDateTime.parse(one).isEqual(OffsetDateTime.parse(other));
        } catch (DateTimeException e) {
            return false;
        }
    }

    /** Returns the texts and numbers at the top of a JSON object; nothing for any other body. */
    private static Map<String, String> attributes(byte[] body, MessageProperties properties) {
        var text = Objects.toString(BodyText.of(body, properties), "");
        var attributes = new HashMap<String, String>();
        try (var parser = JsonMapper.shared().createParser(text.startsWith("\uFEFF") ? text.substring(1) : text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) return Map.of();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                var name = parser.currentName();
                var value = parser.nextToken();
                if (value == JsonToken.VALUE_STRING || value.isNumeric()) attributes.put(name, parser.getString());
                else parser.skipChildren();
            }
            return attributes;
        } catch (JacksonException e) {
            return Map.of();
        }
    }
}
