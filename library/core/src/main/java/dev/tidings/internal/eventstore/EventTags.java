package dev.tidings.internal.eventstore;

import dev.tidings.AttributeRules;
import dev.tidings.ConfigurationException;
import dev.tidings.Personal;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Tag;
import dev.tidings.eventstore.Tagged;
import dev.tidings.internal.records.Marks;
import dev.tidings.internal.text.KeyText;
import dev.tidings.spi.MessageTypes;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the {@link Tagged} components of events. */
final class EventTags {

    /** Each tag costs a lock and a row. */
    private static final int MOST = 16;

    private static final int MOST_VALUES = 1_000;

    private static final ClassValue<List<Component>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<Component> computeValue(Class<?> type) {
            return componentsOf(type);
        }
    };

    private EventTags() {}

    private record Component(String tag, Method accessor) {}

    private static List<Component> componentsOf(Class<?> type) {
        var all = new ArrayList<Component>();
        for (var component : type.getRecordComponents()) {
            var tagged = Marks.of(component, Tagged.class);
            if (tagged == null) continue;
            if (Marks.has(component, Personal.class))
                throw new ConfigurationException(type.getName() + ": the component " + component.getName()
                        + " has @Personal and @Tagged. Tags stay readable for ever: remove one of the two.");
            var fault = KeyText.faultOf(elementOf(component.getGenericType()), false);
            if (fault != null)
                throw new ConfigurationException(
                        type.getName() + ": the component " + component.getName() + " cannot be a tag: " + fault + ".");
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            all.add(new Component(tagged.value(), accessor));
        }
        if (all.size() > MOST)
            throw new ConfigurationException(type.getName() + " has " + all.size() + " tags. An event has at most "
                    + MOST + ": remove @Tagged from some components.");
        return List.copyOf(all);
    }

    private static Type elementOf(Type type) {
        if (type instanceof WildcardType wildcard) return elementOf(wildcard.getUpperBounds()[0]);
        return isA(Collection.class, type) || isA(Optional.class, type) ? elementOf(argumentOf(type)) : type;
    }

    private static boolean isA(Class<?> container, Type type) {
        return type instanceof ParameterizedType generic && container.isAssignableFrom((Class<?>) generic.getRawType());
    }

    private static Type argumentOf(Type type) {
        return ((ParameterizedType) type).getActualTypeArguments()[0];
    }

    /** Returns the marks of a type as a text; empty if it has none. */
    static String marksOf(Class<?> type) {
        return COMPONENTS.get(type).stream()
                .map(each -> each.tag() + "=" + each.accessor().getName())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    static Stream<String> namesIn(Class<?> type) {
        return COMPONENTS.get(type).stream().map(Component::tag);
    }

    /** Returns false if the store has found an event only by a tag whose mark has moved to another component. */
    static boolean isIn(Boundary<?> boundary, Record event) {
        var tags = of(event);
        return boundary.anyOf().stream()
                .anyMatch(all -> all.stream()
                        .allMatch(tag -> tags.contains(tag.toString())
                                || tags.stream().noneMatch(each -> each.startsWith(tag.name() + ":"))));
    }

    /** @throws ConfigurationException if a type has invalid or too many tags */
    static void require(MessageTypes types) {
        for (var type : types.all()) COMPONENTS.get(type.dataClass());
    }

    static List<String> of(Record event) {
        var components = COMPONENTS.get(event.getClass());
        if (components.isEmpty()) return List.of();
        var tags = new LinkedHashSet<String>();
        for (var component : components) {
            var value = valueOf(component, event);
            add(component.tag(), value, tags);
            // A boundary may name a whole list, as a key of several parts.
            if (value instanceof SequencedCollection<?> whole && AttributeRules.isSubject(String.valueOf(whole)))
                tags.add(new Tag(component.tag(), String.valueOf(whole)).toString());
        }
        if (tags.size() > MOST_VALUES)
            throw new IllegalArgumentException(event.getClass().getName() + " has " + tags.size()
                    + " tagged values. An event has at most " + MOST_VALUES + ".");
        return List.copyOf(tags);
    }

    private static void add(String name, @Nullable Object value, Set<String> tags) {
        switch (value) {
            case null -> {}
            case Optional<?> optional -> add(name, optional.orElse(null), tags);
            case Collection<?> elements -> {
                for (Object element : elements)
                    if (!"".equals(element)) add(name, element, tags); // no boundary can name ""
            }
            default -> tags.add(Tag.of(name, value).toString());
        }
    }

    private static @Nullable Object valueOf(Component component, Record event) {
        try {
            var value = component.accessor().invoke(event);
            return value instanceof Optional<?> optional ? optional.orElse(null) : value;
        } catch (ReflectiveOperationException e) {
            throw new ConfigurationException(
                    "Cannot read the tag " + component.tag() + " of "
                            + event.getClass().getName() + ".",
                    e);
        }
    }
}
