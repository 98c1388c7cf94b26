package dev.tidings.internal.text;

import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the texts and numbers in the data of a message, whatever format has brought it. */
public final class DataValues {

    private static final int MOST_OBJECTS = 100_000;

    private final Set<String> found = new HashSet<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> open = new ArrayDeque<>();

    private boolean hasList;

    private DataValues() {}

    /** Returns each value as an exception would print it. A text with JSON also gives the values within. */
    public static Set<String> in(Object data) {
        return of(data).found;
    }

    /** Returns whether the data has a list or an array of several elements, whose order can matter. */
    public static boolean hasList(Object data) {
        return of(data).hasList;
    }

    @SuppressWarnings("CatchingUnchecked") // a lazy collection may throw
    private static DataValues of(Object data) {
        var values = new DataValues();
        values.add(data);
        while (!values.open.isEmpty()) {
            try {
                values.read(values.open.pop());
            } catch (RuntimeException | IllegalAccessException e) {
                // The other values still count.
            }
        }
        return values;
    }

    private void add(@Nullable Object value) {
        if (value != null && seen.size() < MOST_OBJECTS && seen.add(value)) open.add(value);
    }

    private void read(Object value) throws IllegalAccessException {
        hasList |= (value instanceof List<?> list && list.size() > 1)
                || (value.getClass().isArray() && !(value instanceof byte[]) && Array.getLength(value) > 1);
        switch (value) {
            case CharSequence text -> readText(text.toString());
            case byte[] bytes -> readText(new String(bytes, StandardCharsets.UTF_8));
            case Enum<?> _, Boolean _, Class<?> _ -> {}
            case Object[] all -> Arrays.asList(all).forEach(this::add);
            case Optional<?> optional -> add(optional.orElse(null));
            case Collection<?> all -> all.forEach(this::add);
            case Map<?, ?> map -> {
                map.keySet().forEach(this::add);
                map.values().forEach(this::add);
            }
            default -> {
                if (isOfJdk(value.getClass())) found.add(value.toString());
                else readFields(value);
            }
        }
    }

    private void readText(String text) {
        found.add(text);
        if (!text.startsWith("{") && !text.startsWith("[")) return;
        for (var each : JsonValue.allIn(text)) {
            found.add(each.text());
            hasList |= each.member().equals("[1]");
        }
    }

    private void readFields(Object value) throws IllegalAccessException {
        for (var type = value.getClass(); type != null && !isOfJdk(type); type = type.getSuperclass())
            for (var field : type.getDeclaredFields())
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible())
                    add(field.get(value));
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }
}
