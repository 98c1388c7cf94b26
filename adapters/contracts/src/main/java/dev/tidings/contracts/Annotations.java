package dev.tidings.contracts;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Jackson's annotations as texts for a contract. An annotation counts unless it is known to be modelled or harmless, so
 * new annotations of Jackson count too.
 */
final class Annotations {

    /** Annotations that never affect a reader. */
    private static final Set<String> HARMLESS =
            Set.of("JsonClassDescription", "JsonPropertyDescription", "JsonRootName", "JacksonAnnotationsInside");

    /** Annotations whose whole effect the schema shows. */
    private static final Set<String> MODELLED = Set.of(
            "JsonAlias",
            "JsonCreator",
            "JsonEnumDefaultValue",
            "JsonNaming",
            "EnumNaming",
            "JsonPropertyOrder",
            "JsonSubTypes",
            "JsonTypeName",
            "JsonValue");

    /** Annotations of which the schema shows only these elements. */
    private static final Map<String, Set<String>> MODELLED_ELEMENTS = Map.of(
            "JsonProperty", Set.of("value", "index", "defaultValue", "namespace"),
            "JsonIgnoreProperties", Set.of("ignoreUnknown"),
            "JsonTypeInfo", Set.of("use", "property", "defaultImpl"));

    private Annotations() {}

    /** Returns the annotations whose effect the schema does not show. */
    static Set<String> unmodelled(Stream<Annotation> annotations) {
        return all(annotations.filter(annotation -> !isModelled(annotation)));
    }

    /** Returns the annotations of a value that has no schema. */
    static Set<String> all(Stream<Annotation> annotations) {
        return annotations
                .filter(annotation -> isOfJackson(annotation) && !HARMLESS.contains(nameOf(annotation)))
                .map(Annotations::text)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether this inclusion leaves out nothing but nulls. Readers take a missing member for null. */
    static boolean keepsValues(JsonInclude.Include inclusion) {
        return switch (inclusion) {
            case ALWAYS, NON_NULL, NON_ABSENT, USE_DEFAULTS -> true;
            default -> false;
        };
    }

    private static boolean isOfJackson(Annotation annotation) {
        return annotation.annotationType().isAnnotationPresent(JacksonAnnotation.class);
    }

    private static boolean isModelled(Annotation annotation) {
        if (!isOfJackson(annotation) || MODELLED.contains(nameOf(annotation))) return true;
        if (annotation instanceof JsonInclude include)
            return keepsValues(include.value()) && keepsValues(include.content());
        var modelled = MODELLED_ELEMENTS.get(nameOf(annotation));
        return modelled != null
                && given(annotation).stream().map(Method::getName).allMatch(modelled::contains);
    }

    private static String nameOf(Annotation annotation) {
        return annotation.annotationType().getSimpleName();
    }

    /** Leaves out defaults, so that the text is the same with each JDK and each version of Jackson. */
    private static String text(Object value) {
        return switch (value) {
            case Annotation annotation -> {
                var elements = given(annotation).stream()
                        .map(element -> element.getName() + "=" + text(valueOf(element, annotation)))
                        .collect(Collectors.joining(", "));
                yield "@" + nameOf(annotation) + (elements.isEmpty() ? "" : "(" + elements + ")");
            }
            case Class<?> type -> type.getSimpleName();
            case Object[] values ->
                Arrays.stream(values).map(Annotations::text).collect(Collectors.joining(", ", "{", "}"));
            default -> value.toString();
        };
    }

    private static List<Method> given(Annotation annotation) {
        return Arrays.stream(annotation.annotationType().getDeclaredMethods())
                .filter(element -> !Objects.deepEquals(valueOf(element, annotation), element.getDefaultValue()))
                .sorted(Comparator.comparing(Method::getName))
                .toList();
    }

    private static Object valueOf(Method element, Annotation annotation) {
        try {
            return element.invoke(annotation);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e); // Jackson's annotations are public
        }
    }
}
