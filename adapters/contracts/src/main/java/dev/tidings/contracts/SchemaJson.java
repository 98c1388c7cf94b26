package dev.tidings.contracts;

import dev.tidings.contracts.Shape.Choice;
import dev.tidings.contracts.Shape.Described;
import dev.tidings.contracts.Shape.Fraction;
import dev.tidings.contracts.Shape.Member;
import dev.tidings.contracts.Shape.Opaque;
import dev.tidings.contracts.Shape.Part;
import dev.tidings.contracts.Shape.Reference;
import dev.tidings.contracts.Shape.Sequence;
import dev.tidings.contracts.Shape.Structure;
import dev.tidings.contracts.Shape.Table;
import dev.tidings.contracts.Shape.Text;
import dev.tidings.contracts.Shape.Truth;
import dev.tidings.contracts.Shape.Variants;
import dev.tidings.contracts.Shape.Whole;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Conversion of shapes to <a href="https://json-schema.org/specification">JSON Schema</a> and back. Uses only keywords
 * that the drafts 07 and 2020-12 share. Other facts get keywords that begin with {@code x-}, which validators ignore.
 */
final class SchemaJson {

    private static final JsonMapper JSON = JsonMapper.shared();
    static final String DEFINITIONS = "definitions";
    static final String TO_DEFINITION = "#/" + DEFINITIONS + "/";
    private static final String OPAQUE = "x-read-by";
    private static final String DISTINCT = "x-distinct";
    private static final String KNOWN = "x-known"; // values of a reader that also accepts others
    private static final String FALLBACK = "x-fallback";
    private static final String ALIASES = "x-aliases";
    private static final String DISCRIMINATOR = "x-discriminator";
    private static final String COMPLETE = "x-complete"; // release 9e1fd961 writes none of the following
    private static final String PLAIN = "x-personal";
    private static final String GETTERS = "x-getters";
    private static final String UNMODELLED = "x-unmodelled";

    private SchemaJson() {}

    static ObjectNode write(Described described) {
        var schema = write(described.root());
        if (described.isComplete()) schema.put(COMPLETE, true);
        put(schema, UNMODELLED, described.unmodelled());
        var definitions = schema.putObject(DEFINITIONS);
        described.definitions().forEach((name, structure) -> definitions.set(name, write(structure)));
        return schema;
    }

    private static ObjectNode write(Structure structure) {
        var schema = object("object");
        var properties = schema.putObject("properties");
        var required = JSON.createArrayNode();
        structure.members().forEach((name, member) -> {
            var property = write(member.part());
            if (!member.aliases().isEmpty()) {
                var aliases = property.putArray(ALIASES);
                member.aliases().forEach(aliases::add);
            }
            var plain = member.plain();
            if (plain != null) property.set(PLAIN, write(plain));
            put(property, UNMODELLED, member.unmodelled());
            properties.set(name, property);
            if (!member.part().nullable()) required.add(name);
        });
        if (!required.isEmpty()) schema.set("required", required);
        put(schema, GETTERS, structure.getters());
        put(schema, UNMODELLED, structure.unmodelled());
        return schema;
    }

    private static void put(ObjectNode schema, String keyword, Set<String> texts) {
        if (texts.isEmpty()) return;
        var array = schema.putArray(keyword);
        new TreeSet<>(texts).forEach(array::add);
    }

    private static Set<String> texts(JsonNode schema, String keyword) {
        var texts = new TreeSet<String>();
        schema.path(keyword).forEach(text -> texts.add(text.asString()));
        return texts;
    }

    private static ObjectNode write(Part part) {
        var schema = write(part.shape());
        if (!part.nullable()) return schema;
        var either = JSON.createObjectNode();
        either.putArray("anyOf").add(schema).add(object("null"));
        return either;
    }

    private static ObjectNode write(Shape shape) {
        return switch (shape) {
            case Text(var format) ->
                format.isEmpty() ? object("string") : object("string").put("format", format);
            case Whole whole -> write(whole);
            case Fraction fraction -> object("number").put("format", lowerCase(fraction));
            case Truth truth -> object("boolean");
            case Choice(var constants, var open) -> {
                var schema = object("string");
                var values = schema.putArray(open ? KNOWN : "enum");
                new TreeSet<>(constants).forEach(values::add);
                yield schema;
            }
            case Sequence(var element, var distinct) -> {
                var schema = object("array");
                schema.set("items", write(element));
                if (distinct) schema.put(DISTINCT, true);
                yield schema;
            }
            case Table(var key, var value) -> {
                var schema = object("object");
                if (!key.equals(Text.ANY)) schema.set("propertyNames", write(key));
                schema.set("additionalProperties", write(value));
                yield schema;
            }
            case Reference(var definition) -> JSON.createObjectNode().put("$ref", TO_DEFINITION + definition);
            case Variants variants -> write(variants);
            case Opaque(var type) -> JSON.createObjectNode().put(OPAQUE, type);
        };
    }

    private static ObjectNode write(Variants shape) {
        var discriminator = shape.discriminator();
        var schema = JSON.createObjectNode().put(DISCRIMINATOR, discriminator);
        var variants = schema.putArray(shape.fallback() == null ? "oneOf" : KNOWN);
        if (shape.fallback() != null) schema.put(FALLBACK, shape.fallback().definition());
        shape.byName().forEach((name, structure) -> {
            var kind = JSON.createObjectNode();
            kind.putObject("properties").putObject(discriminator).put("const", name);
            kind.putArray("required").add(discriminator);
            variants.addObject().putArray("allOf").add(kind).add(write(structure));
        });
        return schema;
    }

    private static ObjectNode write(Whole whole) {
        var schema = object("integer");
        switch (whole) {
            case INT8 -> schema.put("minimum", (int) Byte.MIN_VALUE).put("maximum", (int) Byte.MAX_VALUE);
            case INT16 -> schema.put("minimum", (int) Short.MIN_VALUE).put("maximum", (int) Short.MAX_VALUE);
            case INT32 -> schema.put("minimum", Integer.MIN_VALUE).put("maximum", Integer.MAX_VALUE);
            case INT64 -> schema.put("minimum", Long.MIN_VALUE).put("maximum", Long.MAX_VALUE);
            case UNBOUNDED -> {}
        }
        return schema.put("format", lowerCase(whole));
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(java.util.Locale.ROOT);
    }

    private static ObjectNode object(String type) {
        return JSON.createObjectNode().put("type", type);
    }

    static Described read(JsonNode schema) {
        var definitions = new TreeMap<String, Structure>();
        for (var definition : schema.path(DEFINITIONS).properties())
            definitions.put(definition.getKey(), structure(definition.getValue()));
        return new Described(shape(schema), definitions, schema.has(COMPLETE), texts(schema, UNMODELLED));
    }

    private static Structure structure(JsonNode schema) {
        var members = new LinkedHashMap<String, Member>();
        for (var property : schema.path("properties").properties()) {
            var aliases = new LinkedHashSet<String>();
            property.getValue().path(ALIASES).forEach(alias -> aliases.add(alias.asString()));
            var value = property.getValue();
            var plain = value.has(PLAIN) ? part(value.get(PLAIN)) : null;
            members.put(property.getKey(), new Member(part(value), aliases, plain, texts(value, UNMODELLED)));
        }
        return new Structure(members, texts(schema, GETTERS), texts(schema, UNMODELLED));
    }

    private static Part part(JsonNode schema) {
        var either = schema.path("anyOf");
        return either.isArray() ? new Part(shape(either.get(0)), true) : new Part(shape(schema), false);
    }

    private static Shape shape(JsonNode schema) {
        if (schema.has("$ref"))
            return new Reference(schema.get("$ref").asString().substring(TO_DEFINITION.length()));
        if (schema.has(DISCRIMINATOR)) return variants(schema);
        if (schema.has("enum")) return choice(schema.get("enum"), false);
        if (schema.has(KNOWN)) return choice(schema.get(KNOWN), true);
        var format = schema.path("format").asString("");
        return switch (schema.path("type").asString("")) {
            case "string" -> new Text(format);
            case "integer" -> Whole.valueOf(format.toUpperCase(java.util.Locale.ROOT));
            case "number" -> Fraction.valueOf(format.toUpperCase(java.util.Locale.ROOT));
            case "boolean" -> Truth.BOOLEAN;
            case "array" ->
                new Sequence(part(schema.path("items")), schema.path(DISTINCT).asBoolean(false));
            case "object" ->
                new Table(
                        schema.has("propertyNames") ? shape(schema.get("propertyNames")) : Text.ANY,
                        part(schema.path("additionalProperties")));
            default -> new Opaque(schema.path(OPAQUE).asString("unknown schema"));
        };
    }

    private static Choice choice(JsonNode values, boolean open) {
        var constants = new LinkedHashSet<String>();
        values.forEach(constant -> constants.add(constant.asString()));
        return new Choice(constants, open);
    }

    private static Variants variants(JsonNode schema) {
        var discriminator = schema.get(DISCRIMINATOR).asString();
        var byName = new LinkedHashMap<String, Reference>();
        boolean open = schema.has(FALLBACK);
        for (var variant : schema.path(open ? KNOWN : "oneOf")) {
            var both = variant.path("allOf");
            var name = both.path(0)
                    .path("properties")
                    .path(discriminator)
                    .path("const")
                    .asString();
            byName.put(name, (Reference) shape(both.path(1)));
        }
        return new Variants(
                discriminator, byName, open ? new Reference(schema.get(FALLBACK).asString()) : null);
    }
}
