package dev.tidings.internal.records;

import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The places where a declared type allows null: those with JSpecify's {@code @Nullable}, or with Kotlin's {@code ?}.
 *
 * @param arguments one for each argument of the type, such as the element of a list
 */
public record Nullness(boolean allowsNull, List<Nullness> arguments) {

    private static final Nullness NEVER = new Nullness(false, List.of());

    public Nullness {
        arguments = List.copyOf(arguments);
    }

    public static Nullness of(RecordComponent component) {
        var record = component.getDeclaringRecord();
        var components = record.getRecordComponents();
        int index = 0;
        while (!components[index].getName().equals(component.getName())) index++;
        return of(component.getAnnotatedType(), at(KotlinMetadata.parametersOf(record), index));
    }

    /** Follows the type that Java sees. Kotlin's can have other arguments, as for an array or a value class. */
    private static Nullness of(AnnotatedType type, Nullness inKotlin) {
        var arguments = new ArrayList<Nullness>();
        if (type instanceof AnnotatedParameterizedType generic)
            for (var argument : generic.getAnnotatedActualTypeArguments())
                arguments.add(of(argument, at(inKotlin.arguments, arguments.size())));
        return new Nullness(inKotlin.allowsNull || type.isAnnotationPresent(Nullable.class), arguments);
    }

    private static Nullness at(List<Nullness> all, int index) {
        return index < all.size() ? all.get(index) : NEVER;
    }
}
