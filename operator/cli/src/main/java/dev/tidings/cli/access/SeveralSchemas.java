package dev.tidings.cli.access;

import dev.tidings.cli.text.JsonText;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The output of a verb that covers several schemas. Each part of it names its schema. Not thread-safe. */
final class SeveralSchemas {

    private final boolean isComplete;
    private @Nullable String current;
    private @Nullable String headed;
    private @Nullable ObjectNode gathered;

    /** @param isComplete false if a schema is left out */
    SeveralSchemas(boolean isComplete) {
        this.isComplete = isComplete;
    }

    boolean isComplete() {
        return isComplete;
    }

    void turnTo(String schema) {
        current = schema;
    }

    @Nullable
    String current() {
        return current;
    }

    /** Returns the heading for the next text, unless the previous text was about the same schema. */
    Optional<String> heading() {
        if (current == null || current.equals(headed)) return Optional.empty();
        var gap = headed == null ? "" : System.lineSeparator();
        headed = current;
        return Optional.of(gap + "Schema " + current);
    }

    ObjectNode labelled(ObjectNode node) {
        return current == null ? node : JsonText.object().put("schema", current).setAll(node);
    }

    void gatherJson() {
        gathered = JsonText.object();
    }

    boolean gathersJson() {
        return gathered != null;
    }

    /**
     * Adds the current schema's document. Lists are joined, and their rows name the schema. Counts are summed. Another
     * field, such as {@code next}, has no common value: it moves to {@code nextBySchema}.
     */
    void gather(ObjectNode document) {
        var all = gathered;
        if (all == null) throw new IllegalStateException("not gathering");
        document.forEachEntry((name, value) -> {
            if (value.isArray()) all.withArrayProperty(name).addAll(rows(value));
            else if (value.isIntegralNumber() && !name.equals("next"))
                all.put(name, all.path(name).asLong(0) + value.asLong());
            else all.withObjectProperty(name + "BySchema").set(current, value);
        });
    }

    private List<JsonNode> rows(JsonNode list) {
        return list.valueStream()
                .map(row -> row instanceof ObjectNode object ? labelled(object) : row)
                .toList();
    }

    /** Returns empty if the verb has printed text instead. */
    Optional<ObjectNode> gathered() {
        return Optional.ofNullable(gathered).filter(all -> !all.isEmpty());
    }
}
