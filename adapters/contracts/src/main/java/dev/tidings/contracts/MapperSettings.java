package dev.tidings.contracts;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.tidings.json.CloudEventsJson;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The differences between the application's mapper and the default one. A feature counts unless it is known to be
 * harmless, so new features of Jackson count too. Not thread-safe.
 */
final class MapperSettings {

    private static final JsonMapper USUAL = CloudEventsJson.dataMapper(CloudEventsJson.format());

    /** Features that change only layout, order or speed, or whose effect the schema shows. */
    private static final Set<String> HARMLESS = Set.of(
            "INDENT_OUTPUT",
            "FAIL_ON_EMPTY_BEANS",
            "FAIL_ON_SELF_REFERENCES",
            "WRAP_EXCEPTIONS",
            "CLOSE_CLOSEABLE",
            "FLUSH_AFTER_WRITE_VALUE",
            "ORDER_MAP_ENTRIES_BY_KEYS",
            "ORDER_SET_ELEMENTS",
            "EAGER_SERIALIZER_FETCH",
            "EAGER_DESERIALIZER_FETCH",
            "USE_BIG_DECIMAL_FOR_FLOATS",
            "USE_BIG_INTEGER_FOR_INTS",
            "USE_LONG_FOR_INTS",
            "USE_GETTERS_AS_SETTERS",
            "ALLOW_FINAL_FIELDS_AS_MUTATORS",
            "DETECT_PARAMETER_NAMES",
            "DEFAULT_VIEW_INCLUSION",
            "FIX_FIELD_NAME_UPPER_CASE_PREFIX",
            "SORT_PROPERTIES_ALPHABETICALLY",
            "SORT_CREATOR_PROPERTIES_FIRST",
            "ESCAPE_FORWARD_SLASHES",
            "ESCAPE_NON_ASCII",
            "WRITE_HEX_UPPER_CASE");

    /** Values with an offset and a fraction, because settings may drop them. Other formats use their example. */
    private static final Map<String, String> PROBES = Map.of(
            "date-time", "2026-01-02T03:04:05.123456789+01:00",
            "local-date-time", "2026-01-02T03:04:05.123456789",
            "local-time", "03:04:05.123456789");

    private final JsonMapper mapper;
    private final Map<JavaType, Set<String>> byType = new HashMap<>();

    MapperSettings(JsonMapper mapper) {
        this.mapper = mapper;
    }

    /** Returns the settings that may affect any value. */
    Set<String> general() {
        var facts = new TreeSet<String>();
        compare(facts, Unmodelled.WRITTEN, SerializationFeature.values(), JsonMapper::isEnabled);
        compare(facts, Unmodelled.WRITTEN, JsonWriteFeature.values(), JsonMapper::isEnabled);
        compare(facts, Unmodelled.READ, DeserializationFeature.values(), JsonMapper::isEnabled);
        compare(facts, "", MapperFeature.values(), JsonMapper::isEnabled);
        compare(facts, "format", each -> each.serializationConfig().getDefaultFormat());
        compare(facts, "view", each -> String.valueOf(each.serializationConfig().getActiveView()));
        compare(
                facts,
                "introspectors",
                each -> each.serializationConfig().getAnnotationIntrospector().allIntrospectors().stream()
                        .map(introspector -> introspector.getClass().getName())
                        .filter(name -> !name.startsWith("dev.tidings.json."))
                        .toList());
        return facts;
    }

    /** Returns the settings that affect the values of one type. */
    Set<String> of(JavaType type) {
        return byType.computeIfAbsent(type, this::compared);
    }

    private Set<String> compared(JavaType type) {
        var facts = new TreeSet<String>();
        var raw = type.getRawClass();
        var name = raw.getSimpleName();
        compare(facts, name + " format", each -> each.serializationConfig().getDefaultPropertyFormat(raw));
        compare(facts, Unmodelled.WRITTEN + name + " by", each -> writerOf(type, each));
        compare(facts, Unmodelled.READ + name + " by", each -> readerOf(type, each));
        if (type.isMapLikeType()) {
            compare(facts, Unmodelled.WRITTEN + "keys by", each -> keyWriterOf(type.getKeyType(), each));
            compare(facts, Unmodelled.READ + "keys by", each -> keyReaderOf(type.getKeyType(), each));
        }
        if (type.isEnumType()) compare(facts, "", EnumFeature.values(), (each, feature) -> each.isEnabled(feature));
        if (raw.getPackageName().equals("java.time"))
            compare(facts, "", DateTimeFeature.values(), (each, feature) -> each.isEnabled(feature));
        return facts;
    }

    /** Writes and reads one value of a class of the JDK, because a module may configure Jackson's own serializer. */
    Set<String> probed(Class<?> scalar, Shape shape) {
        var probe = shape instanceof Shape.Text(var format) && PROBES.containsKey(format)
                ? Example.text(PROBES.get(format))
                : Example.of(shape, new Shape.Described(shape, Map.of(), true, Set.of()));
        var facts = new TreeSet<String>();
        var name = scalar.getSimpleName();
        compare(facts, Unmodelled.WRITTEN + name + " as", each -> copy(probe, scalar, USUAL, each));
        compare(facts, Unmodelled.READ + name + " as", each -> copy(probe, scalar, each, USUAL));
        return facts;
    }

    private static String copy(String json, Class<?> scalar, JsonMapper reader, JsonMapper writer) {
        return writer.writerFor(scalar).writeValueAsString(reader.readValue(json, scalar));
    }

    private static String writerOf(JavaType type, JsonMapper mapper) {
        return nameOf(mapper._serializationContext().findValueSerializer(type));
    }

    private static String readerOf(JavaType type, JsonMapper mapper) {
        return nameOf(
                ShapeReader.innermost(mapper._deserializationContext().findContextualValueDeserializer(type, null)));
    }

    private static String keyWriterOf(JavaType type, JsonMapper mapper) {
        return nameOf(mapper._serializationContext().findKeySerializer(type, null));
    }

    private static String keyReaderOf(JavaType type, JsonMapper mapper) {
        return nameOf(mapper._deserializationContext().findKeyDeserializer(type, null));
    }

    /** Leaves out the package and the number of an anonymous class, because they change without a reason. */
    private static String nameOf(Object code) {
        var name = code.getClass().getSimpleName();
        return name.isEmpty() ? "an anonymous class" : name;
    }

    private <F extends Enum<F>> void compare(
            Set<String> facts, String side, F[] features, BiPredicate<JsonMapper, F> isEnabled) {
        Arrays.stream(features)
                .filter(feature -> !HARMLESS.contains(feature.name()))
                .filter(feature -> isEnabled.test(mapper, feature) != isEnabled.test(USUAL, feature))
                .forEach(feature ->
                        facts.add(side + (isEnabled.test(mapper, feature) ? "with " : "without ") + feature.name()));
    }

    private void compare(Set<String> facts, String name, Function<JsonMapper, Object> setting) {
        var ours = valueOf(setting, mapper);
        if (!ours.equals(valueOf(setting, USUAL))) facts.add(name + " " + ours);
    }

    private static String valueOf(Function<JsonMapper, Object> setting, JsonMapper mapper) {
        try {
            var value = setting.apply(mapper);
            return value instanceof JsonFormat.Value format
                    ? "'" + format.getPattern() + "' " + format.getShape()
                    : String.valueOf(value);
        } catch (JacksonException e) {
            return "(refused)"; // one of the mappers lacks a module for this type
        }
    }
}
