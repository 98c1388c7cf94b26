package dev.tidings.contracts;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The order of keys in a contract's file, restored after a formatter has sorted them. The checksum covers that order,
 * and released versions of Tidings check it, so it cannot ignore the order.
 *
 * <p>Keywords have a fixed order. Members have the order of their record: {@code required} lists it for the required
 * ones, and {@code order} for records with optional ones. For a file without {@code order}, a bounded search places the
 * optional members. Only a matching checksum accepts a result. Not thread-safe.
 */
final class KeyOrder {

    private static final String ORDER = "order";
    private static final String PROPERTIES = "properties";
    private static final String DATA = "data";

    /** Bounds the search: each trial costs the length of the file. */
    private static final long MOST_CHARACTERS = 20_000_000;

    private final ObjectNode file;
    private final List<Members> structures = new ArrayList<>();
    private long trialsLeft;

    /** The members of a structure: those whose order is known, and those that may stand anywhere among them. */
    private record Members(ObjectNode properties, List<String> placed, List<String> unplaced) {}

    private KeyOrder(ObjectNode file) {
        this.file = file;
        this.trialsLeft = 1 + MOST_CHARACTERS / file.toString().length();
    }

    /** Adds the order of members to a file, where {@code required} does not show it. */
    static void note(ObjectNode file) {
        for (var definition : file.path(DATA).path(SchemaJson.DEFINITIONS).properties()) {
            var members = definition.getValue().path(PROPERTIES).propertyNames();
            if (members.size()
                    > Math.max(1, definition.getValue().path("required").size()))
                members.forEach(file.withObjectProperty(ORDER).putArray(definition.getKey())::add);
        }
    }

    /** @throws IllegalArgumentException unless {@code required} lists members of its structure, in their order */
    static void requireRestorable(JsonNode data) {
        for (var structure : data.path(SchemaJson.DEFINITIONS)) {
            var members = structure.path(PROPERTIES).propertyNames();
            var required = structure
                    .path("required")
                    .valueStream()
                    .map(JsonNode::stringValue)
                    .toList();
            if (!members.stream().filter(required::contains).toList().equals(required))
                throw new IllegalArgumentException("required does not fit the members");
        }
    }

    /**
     * @param file is changed
     * @return null if no order fits the checksum
     */
    static @Nullable Contract restored(ObjectNode file) {
        var data = file.path(DATA);
        JsonNode model;
        try {
            model = SchemaJson.write(SchemaJson.read(data));
        } catch (RuntimeException e) {
            return null; // an edit has broken the schema, in any way
        }
        arrange(data, model);
        var order = new KeyOrder(file);
        data.path(SchemaJson.DEFINITIONS).properties().forEach(each -> order.add(each.getKey(), each.getValue()));
        return order.search(0, 0);
    }

    private static void arrange(JsonNode node, JsonNode model) {
        if (node instanceof ObjectNode object) {
            arrange(object, List.copyOf(model.propertyNames()));
            object.properties().forEach(each -> arrange(each.getValue(), model.path(each.getKey())));
        } else {
            for (int i = 0; i < node.size(); i++) arrange(node.path(i), model.path(i));
        }
    }

    private static void arrange(ObjectNode object, List<String> names) {
        for (var name : names) if (object.has(name)) object.set(name, object.remove(name));
    }

    private void add(String name, JsonNode structure) {
        if (!(structure.path(PROPERTIES) instanceof ObjectNode properties)) return;
        var known = file.path(ORDER).has(name) ? file.path(ORDER).path(name) : structure.path("required");
        var placed = new ArrayList<String>();
        for (var member : known) if (member.isString()) placed.add(member.asString());
        var unplaced = new ArrayList<>(properties.propertyNames());
        unplaced.removeAll(placed);
        arrange(properties, placed);
        if (!unplaced.isEmpty()) structures.add(new Members(properties, placed, unplaced));
    }

    /** Tries each place for one member of one structure, the last place first, and then for the following ones. */
    private @Nullable Contract search(int structure, int member) {
        if (structure == structures.size()) {
            trialsLeft--;
            return Contract.announced(file.toString());
        }
        var members = structures.get(structure);
        if (member == members.unplaced().size()) {
            arrange(members.properties(), members.placed());
            return search(structure + 1, 0);
        }
        for (int place = members.placed().size(); place >= 0 && trialsLeft > 0; place--) {
            members.placed().add(place, members.unplaced().get(member));
            var found = search(structure, member + 1);
            if (found != null) return found;
            members.placed().remove(place);
        }
        return null;
    }
}
