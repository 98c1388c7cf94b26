package dev.tidings.json;

import static dev.tidings.json.ClassField.isEmpty;

import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the first published values of each event class again. A changed property is only reported, because other
 * programs may read the JSON with other classes. Thread-safe.
 */
final class ClassReadBack {

    private static final int FIRST_VALUES = 16;

    private final EventMapper mapper;
    private final LostValues lost;
    private final Map<Class<?>, Integer> passed = new ConcurrentHashMap<>();

    ClassReadBack(EventMapper mapper, LostValues lost) {
        this.mapper = mapper;
        this.lost = lost;
    }

    void check(Object event, byte[] json, Class<?> declared) {
        if (passed.getOrDefault(event.getClass(), 0) >= FIRST_VALUES) return;
        passed.merge(event.getClass(), 1, Integer::sum);
        try {
            differs(event, mapper.reader().read(json, declared), Collections.newSetFromMap(new IdentityHashMap<>()));
        } catch (Exception e) {
            // The class is only written, or its subscriber fails with this exception too.
        }
    }

    /** Reports the innermost fields that differ. Returns true for a difference that the caller must report. */
    private boolean differs(@Nullable Object sent, @Nullable Object read, Set<Object> seen) throws Exception {
        if (sent == null) return false;
        if (read == null) return !isEmpty(sent);
        if (sent instanceof List<?> some && read instanceof List<?> others && some.size() == others.size()) {
            var other = others.iterator();
            for (var each : some) if (differs(each, other.next(), seen)) return true;
            return false;
        }
        if (sent instanceof Collection<?> some && read instanceof Collection<?> others)
            return some.size() != others.size();
        if (sent instanceof Map<?, ?> some && read instanceof Map<?, ?> others) {
            for (var each : some.entrySet()) if (differs(each.getValue(), others.get(each.getKey()), seen)) return true;
            return false;
        }
        if (!read.getClass().isInstance(sent)) return true;
        var fields = new LinkedHashSet<>(ClassField.of(sent.getClass()).values());
        if (fields.isEmpty()) return !lost.areSame(sent, read);
        if (seen.add(sent))
            for (var field : fields) if (differs(field.in(sent), field.in(read), seen)) lost.report(field);
        return false;
    }
}
