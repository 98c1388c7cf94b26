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
 * programs may read the JSON with other classes. A value is refused if a subscription of this service would refuse it.
 * Thread-safe.
 */
final class ClassReadBack {

    private static final int FIRST_VALUES = 16;

    private final EventMapper mapper;
    private final LostValues lost;
    private final Set<Class<?>> handled = ConcurrentHashMap.newKeySet();
    private final Map<Class<?>, Integer> passed = new ConcurrentHashMap<>();

    ClassReadBack(EventMapper mapper, LostValues lost) {
        this.mapper = mapper;
        this.lost = lost;
    }

    void markHandled(Class<?> declared) {
        handled.add(declared);
    }

    /** Returns why the event must be refused, or null. */
    @Nullable
    String faultOf(Object event, byte[] json, Class<?> declared) {
        if (passed.getOrDefault(event.getClass(), 0) >= FIRST_VALUES) return null;
        var fault = compared(event, json, declared);
        if (fault == null) passed.merge(event.getClass(), 1, Integer::sum);
        return fault;
    }

    private @Nullable String compared(Object event, byte[] json, Class<?> declared) {
        try {
            var read = mapper.reader().read(json, declared);
            var loss = read != null && isHandledByName(declared) ? lost.in(read, json) : null;
            if (loss == null) differs(event, read, Collections.newSetFromMap(new IdentityHashMap<>()));
            return loss;
        } catch (Exception e) {
            return null; // the class is only written, or its subscriber fails with this exception too
        }
    }

    /** A subclass may reach only its parent's handler, and be meant for other programs. They must still get it. */
    private boolean isHandledByName(Class<?> declared) {
        return handled.contains(declared)
                && handled.stream().noneMatch(each -> each != declared && each.isAssignableFrom(declared));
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
