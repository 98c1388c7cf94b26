package dev.tidings.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** Objects that have a member in {@link BothSpellings}, such as {@code userId} and {@code user_id}. Jackson takes the last. */
final class TwinNames {

    private static final Pattern NAME = Pattern.compile("\"(\\w++)\"\\s*+:");

    private TwinNames() {}

    /** Tells most bodies from those with twins, without parsing them. */
    static boolean mayBeIn(Utf8 body) {
        var text = new String(body.bytes(), body.offset(), body.length(), UTF_8);
        if (text.indexOf('_') < 0) return false;
        var names = new HashSet<String>();
        for (var found = NAME.matcher(text); found.find(); ) names.add(found.group(1));
        return !twinsAmong(names).isEmpty();
    }

    /** Returns the body with the mapper's own spelling behind its twin. A malformed body stays as it is. */
    static Utf8 withOwnLast(Utf8 body, JsonParser parser, JsonMapper mapper) {
        var strategy = mapper.deserializationConfig().getPropertyNamingStrategy();
        try (parser) {
            var value = Upcasting.JSON.readValue(parser, Object.class);
            if (parser.nextToken() != null) return body;
            var sorted = withOwnLast(value, strategy instanceof PropertyNamingStrategies.SnakeCaseStrategy);
            return new Utf8(Upcasting.JSON.writeValueAsBytes(sorted), 0);
        } catch (JacksonException e) {
            return body;
        }
    }

    private static @Nullable Object withOwnLast(@Nullable Object value, boolean isSnake) {
        if (value instanceof List<?> list)
            return list.stream().map(each -> withOwnLast(each, isSnake)).toList();
        if (!(value instanceof Map<?, ?> object)) return value;
        var sorted = new LinkedHashMap<String, @Nullable Object>();
        object.forEach((name, member) -> sorted.put(String.valueOf(name), withOwnLast(member, isSnake)));
        for (var twins : twinsAmong(sorted.keySet()))
            for (var name : twins) if (name.contains("_") == isSnake) sorted.putLast(name, sorted.get(name));
        return sorted;
    }

    /** Counts the twins with different values, at any depth. */
    static int conflictsIn(@Nullable Object value) {
        if (value instanceof Collection<?> all)
            return all.stream().mapToInt(TwinNames::conflictsIn).sum();
        if (!(value instanceof Map<?, ?> object)) return 0;
        var names = new HashSet<String>();
        for (var name : object.keySet()) names.add(String.valueOf(name));
        int conflicts = conflictsIn(object.values());
        for (var twins : twinsAmong(names))
            if (!Objects.equals(object.get(twins.getFirst()), object.get(twins.getLast()))) conflicts++;
        return conflicts;
    }

    private static List<List<String>> twinsAmong(Set<String> names) {
        var byLetters = new HashMap<String, List<String>>();
        for (var name : names)
            byLetters
                    .computeIfAbsent(name.replace("_", "").toLowerCase(Locale.ROOT), any -> new ArrayList<>())
                    .add(name);
        return byLetters.values().stream()
                .filter(group -> group.size() > 1 && group.stream().anyMatch(name -> name.indexOf('_') > 0))
                .toList();
    }
}
