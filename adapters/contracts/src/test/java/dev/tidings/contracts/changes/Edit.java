package dev.tidings.contracts.changes;

import dev.tidings.contracts.changes.Kind.Constants;
import dev.tidings.contracts.changes.Kind.Field;
import dev.tidings.contracts.changes.Kind.Keyed;
import dev.tidings.contracts.changes.Kind.Many;
import dev.tidings.contracts.changes.Kind.OneOf;
import dev.tidings.contracts.changes.Kind.Scalar;
import dev.tidings.contracts.changes.Kind.Struct;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** The changes that people make to a type. Each also occurs in reverse. */
enum Edit {
    REQUIRED_ADDED,
    REQUIRED_ADDED_IN_PERSONAL,
    NULLABLE_ADDED,
    MADE_REQUIRED,
    MADE_REQUIRED_IN_LIST,
    ELEMENTS_MADE_REQUIRED,
    TEXT_MARKED,
    OTHER_MARKED,
    CONSTANT_REMOVED,
    ENUM_CLOSED,
    SUBTYPE_REMOVED,
    LONG_TO_INT,
    TYPE_REPLACED,
    LIST_TO_SET,
    RENAMED,
    COMPONENT_ANNOTATED,
    CLASS_ANNOTATED;

    private static final List<String> ON_COMPONENTS = List.of(
            "@JsonFormat(shape = JsonFormat.Shape.STRING)",
            "@JsonInclude(JsonInclude.Include.NON_EMPTY)",
            "@JsonInclude(JsonInclude.Include.NON_NULL)",
            "@JsonProperty(required = true)",
            "@JsonProperty(access = JsonProperty.Access.WRITE_ONLY)",
            "@JsonIgnore",
            "@JsonRawValue");

    private static final List<String> ON_CLASSES = List.of(
            "@JsonFormat(shape = JsonFormat.Shape.ARRAY)",
            "@JsonInclude(JsonInclude.Include.NON_DEFAULT)",
            "@JsonInclude(JsonInclude.Include.NON_NULL)",
            "@JsonIgnoreProperties(\"f0\")",
            "@JsonNaming(PropertyNamingStrategies.UpperCamelCaseStrategy.class)");

    /** Returns whether a person, and not the check, must judge the change. */
    boolean isUnmodelled() {
        return this == COMPONENT_ANNOTATED || this == CLASS_ANNOTATED;
    }

    /** Returns the results of this edit, one for each place where it applies. */
    List<Struct> of(Struct type, Random random) {
        return of(type, new Around(false, false), random).stream()
                .map(Struct.class::cast)
                .toList();
    }

    private record Around(boolean isPersonal, boolean isList) {}

    private List<Kind> of(Kind kind, Around around, Random random) {
        var results = new ArrayList<Kind>();
        switch (kind) {
            case Scalar(var name) -> {
                if (this == LONG_TO_INT && name.equals("Long")) results.add(new Scalar("Integer"));
            }
            case Constants(var names, var isOpen) -> {
                if (this == CONSTANT_REMOVED && names.size() > 1 && !isOpen)
                    results.add(new Constants(names.subList(0, names.size() - 1), false));
                if (this == ENUM_CLOSED && isOpen) results.add(new Constants(names, false));
            }
            case Many(var container, var element, var hasNulls) -> {
                if (this == ELEMENTS_MADE_REQUIRED && hasNulls) results.add(new Many(container, element, false));
                if (this == LIST_TO_SET) results.add(new Many("Set", element, hasNulls));
                for (var each : of(element, new Around(around.isPersonal(), true), random))
                    results.add(new Many(container, each, hasNulls));
            }
            case Keyed(var key, var value) -> {
                for (var each : of(key, around, random)) results.add(new Keyed(each, value));
                for (var each : of(value, around, random)) results.add(new Keyed(key, each));
            }
            case OneOf(var subtypes) -> {
                if (this == SUBTYPE_REMOVED && subtypes.size() > 1) results.add(new OneOf(subtypes.subList(0, 1)));
                for (var each : replacing(subtypes, subtype -> ofStruct(subtype, around, random)))
                    results.add(new OneOf(each));
            }
            case Struct struct -> results.addAll(ofStruct(struct, around, random));
        }
        return results;
    }

    private List<Struct> ofStruct(Struct struct, Around around, Random random) {
        var results = new ArrayList<Struct>();
        if (this == CLASS_ANNOTATED) results.add(new Struct(struct.fields(), Kind.pick(ON_CLASSES, random)));
        if (this == REQUIRED_ADDED
                || this == NULLABLE_ADDED
                || (this == REQUIRED_ADDED_IN_PERSONAL && around.isPersonal())) {
            var fields = new ArrayList<>(struct.fields());
            fields.add(new Field("zip" + fields.size(), Kind.any(random, 1), this == NULLABLE_ADDED, false, ""));
            results.add(new Struct(fields, struct.annotation()));
        }
        for (var fields : replacing(struct.fields(), field -> ofField(field, around, random)))
            results.add(new Struct(fields, struct.annotation()));
        return results;
    }

    private List<Field> ofField(Field field, Around around, Random random) {
        var results = new ArrayList<Field>();
        var name = field.name();
        var kind = field.kind();
        boolean isNullable = field.isNullable();
        boolean isPersonal = field.isPersonal();
        if (this == MADE_REQUIRED || (this == MADE_REQUIRED_IN_LIST && around.isList()))
            results.add(new Field(name, kind, false, isPersonal, field.annotation()));
        if (this == (kind.equals(Scalar.TEXT) ? TEXT_MARKED : OTHER_MARKED))
            results.add(new Field(name, kind, isNullable, true, field.annotation()));
        if (this == TYPE_REPLACED) results.add(field.with(Kind.any(random, random.nextInt(2))));
        if (this == RENAMED)
            results.add(new Field(name + "x", kind, isNullable, isPersonal, "@JsonAlias(\"" + name + "\")"));
        if (this == COMPONENT_ANNOTATED)
            results.add(new Field(name, kind, isNullable, isPersonal, Kind.pick(ON_COMPONENTS, random)));
        for (var each : of(kind, new Around(around.isPersonal() || isPersonal, around.isList()), random))
            results.add(field.with(each));
        results.remove(field);
        return results;
    }

    private static <T> List<List<T>> replacing(List<T> all, Function<T, List<T>> others) {
        var results = new ArrayList<List<T>>();
        for (int i = 0; i < all.size(); i++)
            for (var other : others.apply(all.get(i))) {
                var copy = new ArrayList<>(all);
                copy.set(i, other);
                results.add(copy);
            }
        return results;
    }
}
