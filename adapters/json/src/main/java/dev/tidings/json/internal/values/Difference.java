package dev.tidings.json.internal.values;

import dev.tidings.internal.records.KotlinMetadata;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The first place where a value that was read differs from the value that was written. Arrays and classes without
 * {@code equals} are compared by their content. Parts in a form of the application are not compared.
 *
 * @param path without keys of maps, which may be personal
 * @param fault completes a sentence that begins with the path, and names a remedy
 */
public record Difference(String path, String fault) {

    private static final String OTHER_VALUE = "would be read back as another value. Use a type that JSON can hold, and"
            + " let each constructor keep a value that it has made before";
    private static final String OTHER_KEY =
            "has a key that would not be read back equal. Use a text, a number, a UUID, an"
                    + " enum or an Instant, or a record with one such component and no toString of its own";
    private static final String OTHER_ORDER =
            "would be read back in another order. Set the comparator in the record's constructor, or use a List";

    public static @Nullable Difference between(Object written, Object read, OwnForms ownForms) {
        return new Search(ownForms, written.getClass()).in(written, read);
    }

    private static Difference here(String fault) {
        return new Difference("", fault);
    }

    private Difference below(String step) {
        return new Difference(step + path, fault);
    }

    /** @param declared the type of the component or field that the search is in */
    private record Search(OwnForms ownForms, Type declared) {

        @Nullable
        Difference in(@Nullable Object written, @Nullable Object read) {
            if (written == null) return read == null ? null : otherClass("null", read);
            var found = read == null ? otherClass(nameOf(written), null) : inParts(written, read);
            return found == null || ownForms.includes(written.getClass()) ? null : found;
        }

        private @Nullable Difference inParts(Object written, Object read) {
            return switch (written) {
                case Map<?, ?> map when read instanceof Map<?, ?> other -> inMap(map, other);
                case Set<?> set when read instanceof Set<?> other -> inSet(set, other);
                case Set<?> set when !promisesOnlyElements(declared) -> otherClass(nameOf(set), read);
                case Collection<?> all when read instanceof Collection<?> other -> inOrder(all, other);
                case Optional<?> optional
                when read instanceof Optional<?> other && optional.isPresent() == other.isPresent() ->
                    in(optional.orElse(null), other.orElse(null));
                case Optional<?> optional
                when optional.isPresent() && read instanceof Optional ->
                    here("would be read back as empty, because JSON has only one null. Do not nest Optionals");
                case Record record when record.getClass() == read.getClass() -> inRecord(record, read);
                default -> inOther(written, read);
            };
        }

        private @Nullable Difference inOther(Object written, Object read) {
            // The equals of a URL asks the name server, and that of a tree tells an int from a long.
            if (written instanceof URL || written instanceof JsonNode)
                return written.toString().equals(read.toString()) ? null : here(OTHER_VALUE);
            if (written.equals(read)) return null;
            // A Timestamp equals no Date, although the Date equals it.
            if (read.getClass() == Date.class && read.equals(written)) return null;
            if (written instanceof Enum) return here(OTHER_VALUE);
            if (written instanceof Iterable<?> all && read instanceof List<?> other) return inOrder(all, other);
            var type = written.getClass();
            if (type != read.getClass()) return otherClass(nameOf(written), read);
            if (type.isArray()) return inOrder(elementsOf(written), elementsOf(read));
            if (KotlinMetadata.isObject(type))
                return here("would be read back as another instance. Write: data object " + type.getSimpleName());
            return declaresEquals(type) ? here(OTHER_VALUE) : inFields(written, read);
        }

        private @Nullable Difference inRecord(Record written, Object read) {
            for (var component : Components.of(written.getClass())) {
                var accessor = component.getAccessor();
                var found = new Search(ownForms, component.getGenericType())
                        .in(Components.valueOf(accessor, written), Components.valueOf(accessor, read));
                if (found == null || OwnForms.includes(component)) continue;
                var isEqualByOwnRule = declaresEquals(written.getClass()) && written.equals(read);
                return isEqualByOwnRule ? null : found.below("." + component.getName());
            }
            return null;
        }

        private @Nullable Difference inFields(Object written, Object read) {
            for (var type = written.getClass(); type != null; type = type.getSuperclass())
                for (var field : type.getDeclaredFields()) {
                    if (!isWritten(field)) continue;
                    var found = new Search(ownForms, field.getGenericType())
                            .in(valueOf(field, written), valueOf(field, read));
                    if (found != null) return found.below("." + field.getName());
                }
            return null;
        }

        private @Nullable Difference inOrder(Iterable<?> written, Iterable<?> read) {
            Iterator<?> others = read.iterator();
            int index = 0;
            for (var each : written) {
                var found = others.hasNext() ? in(each, others.next()) : here(OTHER_VALUE);
                if (found != null) return found.below("[" + index + "]");
                index++;
            }
            return others.hasNext() ? here(OTHER_VALUE) : null;
        }

        private @Nullable Difference inSet(Set<?> written, Set<?> read) {
            var missing = without(written, read);
            var others = without(read, written);
            for (var each : missing) {
                int match = indexOf(each, others);
                if (match >= 0) {
                    others.remove(match);
                    continue;
                }
                var found = missing.size() == 1 && others.size() == 1 ? in(each, others.getFirst()) : null;
                return (found == null ? here(OTHER_VALUE) : found).below("[*]");
            }
            if (!others.isEmpty()) return here(OTHER_VALUE);
            return read instanceof SortedSet && inOrder(written, read) != null ? here(OTHER_ORDER) : null;
        }

        private @Nullable Difference inMap(Map<?, ?> written, Map<?, ?> read) {
            var values = new HashMap<Object, @Nullable Object>(read);
            var others = without(read.keySet(), written.keySet());
            for (var entry : written.entrySet()) {
                Object key = entry.getKey();
                if (!values.containsKey(key)) {
                    int match = indexOf(key, others);
                    if (match < 0) return here(entry.getValue() == null ? OTHER_VALUE : OTHER_KEY);
                    key = others.remove(match);
                }
                var found = in(entry.getValue(), values.get(key));
                if (found != null) return found.below(".*");
            }
            if (written.size() != read.size()) return here(OTHER_KEY);
            var isReordered = read instanceof SortedMap && inOrder(written.keySet(), read.keySet()) != null;
            return isReordered ? here(OTHER_ORDER) : null;
        }

        /** Finds an element that {@code equals} cannot find. */
        private int indexOf(@Nullable Object written, List<@Nullable Object> read) {
            for (int i = 0; i < read.size(); i++) if (in(written, read.get(i)) == null) return i;
            return -1;
        }
    }

    private static List<@Nullable Object> without(Set<?> all, Set<?> others) {
        var known = new HashSet<@Nullable Object>(others); // another set may refuse null, or have its own rule
        var rest = new ArrayList<@Nullable Object>(all);
        rest.removeIf(known::contains);
        return rest;
    }

    private static Difference otherClass(String written, @Nullable Object read) {
        if (read == null || written.equals("null"))
            return here("is " + written + ", but would be read back as " + (read == null ? "null" : nameOf(read))
                    + ". Use a value that the mapper writes, and Optional.empty() for an absent Optional");
        return here("has the type " + written + ", but would be read back as " + nameOf(read)
                + ". Declare its exact type, or a sealed interface with @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)");
    }

    private static String nameOf(Object value) {
        return switch (value) {
            case Map<?, ?> map -> "Map";
            case Set<?> set -> "Set";
            case List<?> list -> "List";
            default -> value.getClass().getSimpleName();
        };
    }

    /** {@code Collection} and {@code Iterable} define no equality. */
    private static boolean promisesOnlyElements(Type declared) {
        return switch (declared) {
            case Class<?> plain ->
                Iterable.class.isAssignableFrom(plain) && plain.isAssignableFrom(SequencedCollection.class);
            case ParameterizedType generic ->
                promisesOnlyElements(generic.getRawType())
                        || Arrays.stream(generic.getActualTypeArguments()).anyMatch(Difference::promisesOnlyElements);
            default -> false;
        };
    }

    private static List<@Nullable Object> elementsOf(Object array) {
        var elements = new ArrayList<@Nullable Object>();
        for (int i = 0; i < Array.getLength(array); i++) elements.add(Array.get(array, i));
        return elements;
    }

    /** The compiler makes the {@code equals} of a record final. */
    private static boolean declaresEquals(Class<?> type) {
        try {
            var method = type.getMethod("equals", Object.class);
            return type.isRecord()
                    ? !Modifier.isFinal(method.getModifiers())
                    : method.getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e); // each class has one
        }
    }

    /** Leaves out the fields of the JDK's classes, which are closed, and fields that say how they are written. */
    private static boolean isWritten(Field field) {
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                && !field.getDeclaringClass().getName().startsWith("java.")
                && OwnForms.annotationsOf(field).isEmpty()
                && field.trySetAccessible();
    }

    private static @Nullable Object valueOf(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e); // it was made accessible
        }
    }
}
