package dev.tidings.contracts.changes;

import dev.tidings.contracts.changes.Kind.Constants;
import dev.tidings.contracts.changes.Kind.Field;
import dev.tidings.contracts.changes.Kind.Keyed;
import dev.tidings.contracts.changes.Kind.Many;
import dev.tidings.contracts.changes.Kind.OneOf;
import dev.tidings.contracts.changes.Kind.Scalar;
import dev.tidings.contracts.changes.Kind.Struct;
import dev.tidings.spi.PersonalCipher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An upcaster that forces data into a type. Like a person, it may forget one thing.
 *
 * @param forgets one of {@link #OVERSIGHTS}
 */
record Repair(Struct type, String forgets) {

    static final List<String> OVERSIGHTS = List.of(
            "nothing",
            "nothing",
            "nulls",
            "elements",
            "keys",
            "scalars",
            "constants",
            "subtypes",
            "erasure",
            "f0",
            "f1");

    private static final Map<String, Object> SCALARS = Map.of(
            "String", "text",
            "Boolean", true,
            "UUID", "0190a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b",
            "Instant", "2026-01-02T03:04:05Z",
            "OffsetDateTime", "2026-01-02T03:04:05Z",
            "LocalDate", "2026-01-02");

    void apply(Map<String, Object> data) {
        data.putAll(struct(type, data));
    }

    private @Nullable Object value(Kind kind, @Nullable Object old) {
        return switch (kind) {
            case Scalar scalar ->
                forgets.equals("scalars") && old != null ? old : SCALARS.getOrDefault(scalar.name(), 1);
            case Constants constants ->
                forgets.equals("constants") && old != null
                        ? old
                        : constants.names().getFirst();
            case Many many -> list(many, old instanceof List<?> list ? list : List.of());
            case Keyed keyed -> map(keyed, asMap(old));
            case Struct struct -> struct(struct, asMap(old));
            case OneOf oneOf -> subtype(oneOf, asMap(old));
        };
    }

    private static Map<?, ?> asMap(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    private Object list(Many many, List<?> old) {
        var list = new ArrayList<@Nullable Object>();
        for (var each : old) list.add(each == null && forgets.equals("elements") ? null : value(many.element(), each));
        return list;
    }

    private Object map(Keyed keyed, Map<?, ?> old) {
        var map = new LinkedHashMap<String, @Nullable Object>();
        old.forEach((key, each) -> map.put(
                String.valueOf(forgets.equals("keys") ? key : value(keyed.key(), key)), value(keyed.value(), each)));
        return map;
    }

    private Object subtype(OneOf oneOf, Map<?, ?> old) {
        boolean isSecond = "1".equals(old.get("kind"));
        if (isSecond && oneOf.subtypes().size() == 1 && forgets.equals("subtypes")) return old;
        int index = isSecond ? oneOf.subtypes().size() - 1 : 0;
        var subtype = struct(oneOf.subtypes().get(index), old);
        subtype.put("kind", String.valueOf(index));
        return subtype;
    }

    private Map<String, @Nullable Object> struct(Struct struct, Map<?, ?> old) {
        var members = new LinkedHashMap<String, @Nullable Object>();
        members.put("id", "ada");
        for (var field : struct.fields()) members.put(field.name(), member(field, old.get(field.name())));
        return members;
    }

    private @Nullable Object member(Field field, @Nullable Object old) {
        boolean isErased = old instanceof String text && PersonalCipher.isEncrypted(text);
        if (isErased && forgets.equals("erasure") && field.kind() instanceof Struct)
            throw new ClassCastException("a text is no map");
        if (forgets.equals(field.name()) || (old == null && forgets.equals("nulls"))) return old;
        if (isErased && (field.isPersonal() || forgets.equals("erasure"))) return old;
        return value(field.kind(), old);
    }
}
