package dev.tidings.json;

import dev.tidings.internal.records.ClassGraph;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds annotations without an effect: each major version of Jackson ignores the other's {@code databind} package. */
enum IgnoredAnnotations {
    BY_JACKSON_2("Jackson 2", "com.fasterxml.jackson.", "tools.jackson."),
    BY_JACKSON_3("Jackson 3", "tools.jackson.", "com.fasterxml.jackson.");

    private final String jackson;
    private final String own;
    private final String other;

    IgnoredAnnotations(String jackson, String own, String other) {
        this.jackson = jackson;
        this.own = own;
        this.other = other;
    }

    /** Describes one ignored annotation for each part of an event class that has some. */
    static List<String> in(Class<?> eventClass, EventMapper mapper) {
        var all = new ArrayList<String>();
        for (var part : ClassGraph.of(eventClass))
            for (var version : values()) {
                var found = version.firstIn(part);
                if (found != null && version.reads(eventClass, mapper)) all.add(found);
            }
        return all;
    }

    /** Describes the first annotation that has no twin of this version, or returns null. */
    @Nullable
    String firstIn(Class<?> type) {
        var elements = new ArrayList<AnnotatedElement>(List.of(type));
        elements.addAll(List.of(type.getDeclaredFields()));
        elements.addAll(List.of(type.getDeclaredMethods()));
        for (var constructor : type.getDeclaredConstructors()) elements.addAll(List.of(constructor.getParameters()));
        for (var element : elements) {
            var names = Stream.of(element.getAnnotations())
                    .map(each -> each.annotationType().getName())
                    .toList();
            for (var name : names)
                if (name.startsWith(other + "databind.annotation.") && !names.contains(name.replace(other, own)))
                    return type.getName() + " has @" + name + ", which " + jackson + " ignores";
        }
        return null;
    }

    /** A mapper is only two functions. Its exception for an empty input shows the library behind them. */
    private boolean reads(Class<?> type, EventMapper mapper) {
        try {
            mapper.reader().read(new byte[0], type);
            return false;
        } catch (Exception e) {
            return isOwn(e) || isOwn(e.getCause());
        }
    }

    private boolean isOwn(@Nullable Throwable e) {
        return e != null && e.getClass().getName().startsWith(own);
    }
}
