package dev.tidings.internal.eventstore;

import dev.tidings.ConfigurationException;
import dev.tidings.Personal;
import dev.tidings.eventstore.Tag;
import dev.tidings.eventstore.Tagged;
import dev.tidings.internal.records.Marks;
import dev.tidings.internal.text.KeyText;
import dev.tidings.spi.MessageTypes;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the {@link Tagged} components of events. */
final class EventTags {

    /** Each tag costs a lock and a row. */
    private static final int MOST = 16;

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
            var fault = KeyText.faultOf(component.getGenericType(), false);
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

    /** @throws ConfigurationException if a type has invalid or too many tags */
    static void require(MessageTypes types) {
        for (var type : types.all()) COMPONENTS.get(type.dataClass());
    }

    static List<String> of(Record event) {
        var components = COMPONENTS.get(event.getClass());
        if (components.isEmpty()) return List.of();
        var tags = new ArrayList<String>();
        for (var component : components) {
            var value = valueOf(component, event);
            if (value != null) tags.add(Tag.of(component.tag(), value).toString());
        }
        return tags;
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
