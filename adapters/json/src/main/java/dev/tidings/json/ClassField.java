package dev.tidings.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tidings.internal.records.RecordAdvice;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A field of an event class, or of one of its parts, whose value should arrive.
 *
 * @param spellings the names that mappers and their naming strategies give it
 */
record ClassField(Field field, List<String> spellings) {

    private static final ClassValue<Map<String, ClassField>> BY_SPELLING = new ClassValue<>() {
        @Override
        protected Map<String, ClassField> computeValue(Class<?> type) {
            var all = new LinkedHashMap<String, ClassField>();
            if (Enum.class.isAssignableFrom(type)) return all;
            try {
                for (var field : RecordAdvice.fieldsOf(type)) {
                    var found = new ClassField(field, spellingsOf(field, type));
                    for (var name : found.spellings())
                        if (name.equals(field.getName()) || !all.containsKey(name)) all.put(name, found);
                }
            } catch (NoClassDefFoundError optionalDependency) {
                return Map.of();
            }
            return all;
        }
    };

    /** Returns the fields by each of their spellings. A class of the JDK has none. */
    static Map<String, ClassField> of(Class<?> type) {
        return BY_SPELLING.get(type);
    }

    /** Returns none if the class leaves the field out on purpose. */
    private static List<String> spellingsOf(Field field, Class<?> owner) {
        if (Modifier.isTransient(field.getModifiers()) || !field.trySetAccessible()) return List.of();
        var all = spellingsOf(field.getName());
        for (var element : withAccessors(field, owner)) {
            var ignore = element.getAnnotation(JsonIgnore.class);
            if (ignore != null && ignore.value()) return List.of();
            var property = element.getAnnotation(JsonProperty.class);
            if (property == null) continue;
            if (property.access() == JsonProperty.Access.READ_ONLY
                    || property.access() == JsonProperty.Access.WRITE_ONLY) return List.of();
            if (!property.value().isEmpty()) all = spellingsOf(property.value());
        }
        return all.stream().anyMatch(ignoredBy(owner)::contains) ? List.of() : all;
    }

    /** Java's accessors drop the prefix of {@code isPaid}, and Kotlin keeps it. */
    private static List<String> spellingsOf(String given) {
        var all = new LinkedHashSet<String>();
        for (var name : List.of(given, withoutIs(given))) {
            var rest = name.substring(1);
            all.addAll(List.of(
                    name, Character.toLowerCase(name.charAt(0)) + rest, Character.toUpperCase(name.charAt(0)) + rest));
            for (var separator : List.of("_", "-", ".", "")) {
                var words = name.replaceAll("(?<=[\\p{Ll}\\d])(?=\\p{Lu})", separator);
                all.addAll(List.of(words.toLowerCase(Locale.ROOT), words.toUpperCase(Locale.ROOT)));
            }
            // Jackson 2 turns getETagValue() into etagValue.
            var tail = rest.replaceFirst("^\\p{Lu}+", "");
            all.add(name.substring(0, name.length() - tail.length()).toLowerCase(Locale.ROOT) + tail);
        }
        return List.copyOf(all);
    }

    private static String withoutIs(String name) {
        return name.replaceFirst("^is(?=\\p{Lu})", "");
    }

    private static List<AnnotatedElement> withAccessors(Field field, Class<?> owner) {
        var all = new ArrayList<AnnotatedElement>(List.of(field));
        for (var method : owner.getMethods())
            for (var prefix : List.of("", "get", "set", "is"))
                if (method.getName().equalsIgnoreCase(prefix + withoutIs(field.getName()))) all.add(method);
        return all;
    }

    static Set<String> ignoredBy(Class<?> type) {
        var names = new HashSet<String>();
        for (var each = type; each != null; each = each.getSuperclass()) {
            var ignored = each.getAnnotation(JsonIgnoreProperties.class);
            if (ignored != null) names.addAll(List.of(ignored.value()));
        }
        return names;
    }

    /** Returns whether code of the application may accept any JSON for this field, and leave it empty on purpose. */
    boolean mayBeConverted() {
        var owner = field.getDeclaringClass();
        var places = withAccessors(field, owner);
        if (places.stream()
                .anyMatch(each ->
                        each instanceof Method method && method.getName().startsWith("set"))) return true;
        for (var constructor : owner.getDeclaredConstructors())
            for (var parameter : constructor.getParameters())
                if (parameter.getType() == field.getType()) places.add(parameter);
        places.add(field.getType());
        return owner.isRecord()
                || field.getType().isEnum()
                || places.stream()
                        .flatMap(each -> Stream.of(each.getAnnotations()))
                        .anyMatch(each -> each.annotationType().getSimpleName().equals("JsonDeserialize"));
    }

    /** Returns whether a field could have this value without anyone setting it. */
    static boolean isEmpty(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case Boolean flag -> !flag;
            case Number number -> number.doubleValue() == 0;
            case String text -> text.isBlank();
            case Collection<?> all -> all.isEmpty();
            case Map<?, ?> all -> all.isEmpty();
            default -> false;
        };
    }

    /** Returns the value without its {@code Optional}; null if the owner lacks the field. */
    @Nullable
    Object in(@Nullable Object owner) {
        try {
            var value = field.getDeclaringClass().isInstance(owner) ? field.get(owner) : null;
            return value instanceof Optional<?> optional ? optional.orElse(null) : value;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(this + " was accessible", e);
        }
    }

    @Override
    public String toString() {
        return field.getDeclaringClass().getName() + "." + field.getName();
    }
}
