package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Choice;
import dev.tidings.contracts.Shape.Described;
import dev.tidings.contracts.Shape.Fraction;
import dev.tidings.contracts.Shape.Opaque;
import dev.tidings.contracts.Shape.Reference;
import dev.tidings.contracts.Shape.Sequence;
import dev.tidings.contracts.Shape.Structure;
import dev.tidings.contracts.Shape.Table;
import dev.tidings.contracts.Shape.Text;
import dev.tidings.contracts.Shape.Truth;
import dev.tidings.contracts.Shape.Variants;
import dev.tidings.contracts.Shape.Whole;
import dev.tidings.spi.PersonalCipher;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Sample values of a shape, for documentation and for tests of later versions. Not thread-safe. */
final class Example {

    private static final JsonMapper JSON = JsonMapper.shared();

    /** Personal data whose key is gone. */
    static final String ERASED = PersonalCipher.MARK + "AQ";

    /** Sample texts for the known formats, and for keys of maps. */
    private static final Map<String, String> TEXTS = Map.ofEntries(
            Map.entry(Text.ENCRYPTED.format(), ERASED),
            Map.entry("byte", largest(Whole.INT8)),
            Map.entry("short", largest(Whole.INT16)),
            Map.entry("integer", largest(Whole.INT32)),
            Map.entry("long", largest(Whole.INT64)),
            Map.entry("biginteger", largest(Whole.UNBOUNDED)),
            Map.entry("float", "0.5"),
            Map.entry("double", "0.5"),
            Map.entry("bigdecimal", "0.5"),
            Map.entry("boolean", "true"),
            Map.entry("year", "2026"),
            Map.entry("char", "a"),
            Map.entry("uuid", "0190a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b"),
            Map.entry("uri-reference", "https://example.org/"),
            Map.entry("currency", "EUR"),
            Map.entry("locale", "en"),
            Map.entry("date-time", "2026-01-02T03:04:05Z"),
            Map.entry("date", "2026-01-02"),
            Map.entry("local-date-time", "2026-01-02T03:04:05"),
            Map.entry("local-time", "03:04:05"),
            Map.entry("year-month", "2026-01"),
            Map.entry("duration", "PT1M30S"),
            Map.entry("period", "P1M"));

    /** Sample texts for the classes of the JDK that have no schema, by simple name. */
    private static final Map<String, String> OPAQUE_TEXTS =
            Map.of("ZoneId", "Europe/Berlin", "ZoneOffset", "+01:00", "OffsetTime", "03:04:05Z", "MonthDay", "--01-02");

    private final Described described;
    private final boolean isFull;
    private final boolean hasKey;
    private final Set<String> within = new HashSet<>();

    private Example(Described described, boolean isFull, boolean hasKey) {
        this.hasKey = hasKey;
        this.described = described;
        this.isFull = isFull;
    }

    /** Returns data with every member. */
    static JsonNode full(Described described) {
        return new Example(described, true, false).of(described.root());
    }

    /** Returns data with every member, as a reader with the keys of personal data sees it. */
    static JsonNode decrypted(Described described) {
        return new Example(described, true, true).of(described.root());
    }

    /** Returns data in which every nullable member is null. */
    static JsonNode smallest(Described described) {
        return smallest(described.root(), described);
    }

    static JsonNode smallest(Shape shape, Described described) {
        return new Example(described, false, false).of(shape);
    }

    static String of(Shape shape, Described described) {
        return smallest(shape, described).toString();
    }

    static String text(String value) {
        return JSON.writeValueAsString(value);
    }

    static String largest(Whole whole) {
        return switch (whole) {
            case INT8 -> String.valueOf(Byte.MAX_VALUE);
            case INT16 -> String.valueOf(Short.MAX_VALUE);
            case INT32 -> String.valueOf(Integer.MAX_VALUE);
            case INT64 -> String.valueOf(Long.MAX_VALUE);
            case UNBOUNDED -> "1" + "0".repeat(20);
        };
    }

    private JsonNode of(Shape shape) {
        return switch (shape) {
            case Text(var format) -> JSON.getNodeFactory().stringNode(TEXTS.getOrDefault(format, "text"));
            case Whole whole -> JSON.getNodeFactory().numberNode(1);
            case Fraction fraction -> JSON.getNodeFactory().numberNode(0.5);
            case Truth truth -> JSON.getNodeFactory().booleanNode(true);
            case Choice(var constants, var open) ->
                JSON.getNodeFactory().stringNode(constants.isEmpty() ? "" : new TreeSet<>(constants).first());
            case Sequence(var element, var distinct) -> {
                var elements = JSON.createArrayNode();
                if (isFull && !isWithin(element.shape())) elements.add(of(element.shape()));
                yield elements;
            }
            case Table(var key, var value) -> {
                var entries = JSON.createObjectNode();
                if (isFull && !isWithin(value.shape())) entries.set(of(key).asString(), of(value.shape()));
                yield entries;
            }
            case Reference reference -> of(reference, JSON.createObjectNode());
            case Variants variants -> of(variants);
            case Opaque(var type) ->
                OPAQUE_TEXTS.containsKey(type)
                        ? JSON.getNodeFactory().stringNode(OPAQUE_TEXTS.get(type))
                        : JSON.createObjectNode();
        };
    }

    /** Returns the first variant that does not contain itself, because a recursive type would never end. */
    private JsonNode of(Variants variants) {
        for (var variant : variants.byName().entrySet())
            if (!isWithin(variant.getValue()))
                return of(variant.getValue(), JSON.createObjectNode().put(variants.discriminator(), variant.getKey()));
        return JSON.nullNode();
    }

    /** Returns whether the value is part of a structure of the same type. */
    private boolean isWithin(Shape shape) {
        return shape instanceof Reference reference && within.contains(reference.definition());
    }

    private JsonNode of(Reference reference, ObjectNode object) {
        boolean isOuter = within.add(reference.definition());
        Structure structure = described.structure(reference);
        structure.members().forEach((name, member) -> {
            var plain = member.plain();
            var part = hasKey && plain != null ? plain : member.part();
            boolean isNull = part.nullable() && (!isFull || isWithin(part.shape()));
            if (isNull) object.putNull(name);
            else object.set(name, of(part.shape()));
        });
        if (isOuter) within.remove(reference.definition());
        return object;
    }
}
