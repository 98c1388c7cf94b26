package dev.tidings.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Finds an event that has got none of the values of its message. Thread-safe. */
record EmptyEvents(EventMapper mapper, JsonMapper plain, LostValues values) {

    /** Returns why the message must be refused, or null. */
    @Nullable
    String refusalOf(Object event, @Nullable Object json) {
        var type = event.getClass();
        var names = ClassField.of(type).keySet();
        if (names.isEmpty()
                || !(json instanceof Map<?, ?> members)
                || !Collections.disjoint(members.keySet(), names)
                || members.values().stream().allMatch(Objects::isNull)) return null;
        boolean isEnvelope = members.values().stream().anyMatch(each -> hasAnyOf(names, each));
        if ((!isEnvelope && expectsUnknown(type)) || readsAnyOf(members, event)) return null;
        return type.getName() + " would be empty, because "
                + (isEnvelope
                        ? "its data is inside an envelope, such as that of SNS or Debezium. Unwrap it"
                        : "the message has none of its fields. If all are optional, add"
                                + " @JsonIgnoreProperties(ignoreUnknown = true)");
    }

    private static boolean hasAnyOf(Set<String> names, @Nullable Object json) {
        if (json instanceof String text) return names.stream().anyMatch(name -> text.contains('"' + name + '"'));
        return json instanceof Map<?, ?> members
                && (!Collections.disjoint(members.keySet(), names)
                        || members.values().stream().anyMatch(each -> hasAnyOf(names, each)));
    }

    private static boolean expectsUnknown(Class<?> type) {
        for (var each = type; each != null; each = each.getSuperclass()) {
            var ignored = each.getAnnotation(JsonIgnoreProperties.class);
            if (ignored != null && ignored.ignoreUnknown()) return true;
        }
        return false;
    }

    /** The mapper may have other names for the fields. A value may also equal the default, but one of the wrong kind fails. */
    private boolean readsAnyOf(Map<?, ?> members, Object event) {
        try {
            var blank = read(Map.of(), event);
            var other = read(Map.of(), event);
            for (var field : ClassField.of(event.getClass()).values())
                if (values.areSame(field.in(blank), field.in(other))
                        && !values.areSame(field.in(blank), field.in(event))) return true;
            var unfit = new HashMap<Object, Object>();
            for (var name : members.keySet()) unfit.put(name, List.of(List.of(List.of())));
            read(unfit, event);
            return false;
        } catch (Exception e) {
            return true;
        }
    }

    private @Nullable Object read(Map<?, ?> members, Object like) throws Exception {
        return mapper.reader().read(plain.writeValueAsBytes(members), like.getClass());
    }
}
