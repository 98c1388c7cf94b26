package dev.tidings.json;

import dev.tidings.internal.records.Nullness;
import dev.tidings.json.internal.values.DeclaredNulls;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each place once at which a message has a null that its record does not declare. Thread-safe. */
final class NullLog {

    private static final Logger log = LoggerFactory.getLogger(CloudEventsJson.class);

    private final Map<Class<?>, List<Part>> parts = new ConcurrentHashMap<>();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    private record Part(Method accessor, boolean allowsNull, boolean allowsNullElements) {

        static Part of(RecordComponent component) {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            return new Part(
                    accessor, Nullness.of(component).allowsNull(), !DeclaredNulls.refusesNullElements(component));
        }

        @Nullable
        Object in(Record record) {
            try {
                return accessor.invoke(record);
            } catch (ReflectiveOperationException e) {
                return null; // an accessor that copies its value has met the null
            }
        }
    }

    void search(String type, Record data) {
        search(type, data, "$.data");
    }

    private void search(String type, Record record, String path) {
        for (var part : parts.computeIfAbsent(record.getClass(), NullLog::partsOf))
            search(type, part.in(record), path + "." + part.accessor().getName(), part, part.allowsNull());
    }

    private void search(String type, @Nullable Object value, String path, Part part, boolean mayBeNull) {
        switch (value) {
            case null -> {
                if (!mayBeNull) report(type, path, part);
            }
            case Record inner -> search(type, inner, path);
            case Optional<?> optional -> search(type, optional.orElse(null), path, part, true);
            case Map<?, ?> map -> search(type, map.values(), path, part, true);
            case Collection<?> all -> {
                for (var each : all) search(type, each, path + "[*]", part, part.allowsNullElements());
            }
            default -> {}
        }
    }

    /** Remembers the component, because a record that contains itself has endless paths. */
    private void report(String type, String path, Part part) {
        if (logged.add(type + part.accessor() + path.endsWith("]")))
            log.warn(
                    "undeclared null, type={} path={} record={}; mark it with @Nullable{}",
                    type,
                    path,
                    part.accessor().getDeclaringClass().getName(),
                    DeclaredNulls.IMPORT);
    }

    private static List<Part> partsOf(Class<?> record) {
        return Stream.of(record.getRecordComponents()).map(Part::of).toList();
    }
}
