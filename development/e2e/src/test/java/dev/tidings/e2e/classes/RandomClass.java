package dev.tidings.e2e.classes;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * The source of a class, with the members that Lombok, Kotlin or a programmer would give it.
 *
 * @param jackson the package of the Jackson whose annotations the class has
 */
record RandomClass(long seed, Shape shape, Mark mark, String jackson, Nesting nesting, List<Property> properties) {

    enum Shape {
        PUBLIC_FIELDS,
        GETTERS_ONLY,
        RECORD,
        LOMBOK_DATA,
        LOMBOK_FLUENT,
        LOMBOK_VALUE,
        LOMBOK_VALUE_WITH_NO_ARGS,
        LOMBOK_JACKSONIZED,
        KOTLIN_VAR,
        KOTLIN_VAL_WITH_DEFAULTS
    }

    enum Mark {
        NONE,
        SNAKE_CASE,
        KEBAB_CASE,
        PROPERTY_NAMES,
        CONVERTER
    }

    enum Nesting {
        NONE,
        FIELD,
        LIST,
        MAP
    }

    record Property(String type, String name, String empty, String value) {}

    private static final List<Property> PROPERTIES = List.of(
            new Property("String", "orderId", "null", "\"o-1\""),
            new Property("String", "eTag", "null", "\"v7\""),
            new Property("String", "shopURL", "null", "\"shop\""),
            new Property("long", "totalCents", "0", "1990"),
            new Property("boolean", "isPaid", "false", "true"),
            new Property("Integer", "count", "null", "3"),
            new Property("UUID", "eventId", "UUID.randomUUID()", "new UUID(1, 2)"),
            new Property("BigDecimal", "taxRate", "null", "new BigDecimal(\"0.190\")"),
            new Property("Instant", "placedAt", "null", "Instant.ofEpochMilli(1767323045678L)"),
            new Property("Date", "paidAt", "null", "new Date(1767323045678L)"),
            new Property("DayOfWeek", "deliveryDay", "DayOfWeek.MONDAY", "DayOfWeek.FRIDAY"),
            new Property("List<String>", "giftCodes", "new ArrayList<>()", "List.of(\"a\", \"b\")"));

    static final String IMPORTS = "import java.math.*; import java.time.*; import java.util.*;";

    static RandomClass of(long seed) {
        var random = new SplittableRandom(seed);
        var properties = new ArrayList<>(PROPERTIES);
        Collections.shuffle(properties, random);
        return new RandomClass(
                seed,
                Shape.values()[Math.floorMod(seed, Shape.values().length)],
                Mark.values()[random.nextInt(Mark.values().length)],
                random.nextBoolean() ? "com.fasterxml.jackson.databind" : "tools.jackson.databind",
                Nesting.values()[random.nextInt(Nesting.values().length)],
                properties.subList(0, random.nextInt(2, 5)));
    }

    /** Returns a class {@code S<seed>}, whose method {@code value()} returns an event. */
    String source() {
        var part = "new C(" + each(Property::value, ", ") + ")";
        var event = switch (nesting) {
            case NONE -> "public static Object value() { return " + part + "; }";
            case FIELD -> holding("C", part);
            case LIST -> holding("List<C>", "List.of(" + part + ")");
            case MAP -> holding("Map<String, C>", "Map.of(\"key\", " + part + ")");
        };
        var converter = "public static class Reverse extends " + jackson + ".util.StdConverter<String, String> {"
                + " public String convert(String text) { return new StringBuilder(text).reverse().toString(); } }";
        return "public static class S" + seed + " {" + event + converter + naming() + declaration() + "}";
    }

    private String holding(String type, String value) {
        return "public %s part; public static Object value() { var all = new S%d(); all.part = %s; return all; }"
                .formatted(type, seed, value);
    }

    private String declaration() {
        var parameters = each(it -> marks(it) + it.type + " " + it.name, ", ");
        var all = " C(" + parameters + ") {" + each(it -> "this." + it.name + " = " + it.name + ";", "") + "}";
        var none = "public C() { this(" + each(Property::empty, ", ") + "); }";
        var bean = "private" + all.replace(parameters, each(it -> it.type + " " + it.name, ", ")) + none;
        var getters = each(it -> "public " + it.type + " " + getter(it) + "() { return " + it.name + "; }", "");
        var setters = each(it -> "public void " + setter(it) + "(" + it.type + " v) { " + it.name + " = v; }", "");
        return switch (shape) {
            case RECORD -> "public record C(" + parameters + ") {}";
            case PUBLIC_FIELDS -> withFields("public", bean);
            case GETTERS_ONLY -> withFields("private", bean + getters);
            case LOMBOK_DATA, LOMBOK_FLUENT, KOTLIN_VAR -> withFields("private", bean + getters + setters);
            case LOMBOK_VALUE -> withFields("private final", "public" + all + getters);
            case LOMBOK_VALUE_WITH_NO_ARGS -> withFields("private final", bean + getters);
            case KOTLIN_VAL_WITH_DEFAULTS -> withFields("private final", "public" + all + none + getters);
            case LOMBOK_JACKSONIZED ->
                annotation("JsonDeserialize(builder = C.Builder.class)")
                        + withFields("private final", all + getters + builder());
        };
    }

    private String withFields(String modifiers, String rest) {
        return "public static class C {" + each(it -> marks(it) + modifiers + " " + it.type + " " + it.name + ";", "")
                + rest + "}";
    }

    private String builder() {
        return naming() + annotation("JsonPOJOBuilder(withPrefix = \"\")") + "public static class Builder {"
                + each(
                        it -> "private %1$s %2$s; %3$s public Builder %2$s(%1$s v) { %2$s = v; return this; }"
                                .formatted(it.type, it.name, marks(it)),
                        "")
                + "public C build() { return new C(" + each(Property::name, ", ") + "); } }";
    }

    private String getter(Property it) {
        return shape == Shape.LOMBOK_FLUENT || it.name.startsWith("is") ? it.name : "get" + capital(it.name);
    }

    private String setter(Property it) {
        return shape == Shape.LOMBOK_FLUENT ? it.name : "set" + capital(it.name.replaceFirst("^is", ""));
    }

    private static String capital(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private String naming() {
        if (mark != Mark.SNAKE_CASE && mark != Mark.KEBAB_CASE) return "";
        return annotation("JsonNaming(" + jackson + ".PropertyNamingStrategies."
                + (mark == Mark.SNAKE_CASE ? "Snake" : "Kebab") + "CaseStrategy.class)");
    }

    private String marks(Property it) {
        if (mark == Mark.PROPERTY_NAMES)
            return "@com.fasterxml.jackson.annotation.JsonProperty(\"the_" + it.name + "\") ";
        if (mark != Mark.CONVERTER || !it.type.equals("String")) return "";
        return annotation("JsonSerialize(converter = Reverse.class)")
                + annotation("JsonDeserialize(converter = Reverse.class)");
    }

    private String annotation(String text) {
        return "@" + jackson + ".annotation." + text + " ";
    }

    private String each(Function<Property, String> source, String between) {
        return properties.stream().map(source).collect(joining(between));
    }

    @Override
    public String toString() {
        return "seed " + seed + " " + shape + " " + mark + " of " + jackson + " in " + nesting;
    }
}
