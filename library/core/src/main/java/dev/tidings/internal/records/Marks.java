package dev.tidings.internal.records;

import java.lang.annotation.Annotation;
import java.lang.reflect.RecordComponent;
import org.jspecify.annotations.Nullable;

/** Finds the annotations of a record's component. Kotlin 1.9 puts them only on the component's field. */
public final class Marks {

    private Marks() {}

    /** Returns null if the component has no such annotation. */
    public static <A extends Annotation> @Nullable A of(RecordComponent component, Class<A> mark) {
        var found = component.getAnnotation(mark);
        if (found != null) return found;
        for (var field : component.getDeclaringRecord().getDeclaredFields())
            if (field.getName().equals(component.getName())) return field.getAnnotation(mark);
        return null;
    }

    public static boolean has(RecordComponent component, Class<? extends Annotation> mark) {
        return of(component, mark) != null;
    }
}
