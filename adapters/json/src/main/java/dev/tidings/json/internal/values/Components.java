package dev.tidings.json.internal.values;

import dev.tidings.ConfigurationException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Access to the components of the application's records. */
final class Components {

    private static final ClassValue<List<RecordComponent>> OPENED = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> record) {
            var components = List.of(record.getRecordComponents());
            for (var component : components) component.getAccessor().setAccessible(true);
            return components;
        }
    };

    private Components() {}

    /** Returns the components of a record, with accessors that may be called. */
    static List<RecordComponent> of(Class<?> record) {
        return OPENED.get(record);
    }

    static @Nullable Object valueOf(Method accessor, Object record) {
        try {
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new ConfigurationException(
                    "Cannot read " + accessor.getName() + " of "
                            + record.getClass().getName(),
                    e);
        }
    }
}
