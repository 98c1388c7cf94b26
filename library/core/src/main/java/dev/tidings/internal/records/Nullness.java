package dev.tidings.internal.records;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The places where a declared type allows null: those with Kotlin's {@code ?}, or with any annotation that is named
 * {@code Nullable} and is visible at run time.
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
        var ofType = of(component.getAnnotatedType(), at(KotlinMetadata.parametersOf(record), index));
        return isDeclaredNullable(component) ? new Nullness(true, ofType.arguments) : ofType;
    }

    /** The compiler copies a component's annotation only to the places that its targets allow. */
    private static boolean isDeclaredNullable(RecordComponent component) {
        if (component.getType().isPrimitive()) return false;
        return isMarked(component)
                || isMarked(component.getAccessor())
                || Arrays.stream(component.getDeclaringRecord().getDeclaredFields())
                        .anyMatch(field -> field.getName().equals(component.getName()) && isMarked(field));
    }

    private static boolean isMarked(AnnotatedElement element) {
        return Arrays.stream(element.getAnnotations())
                .anyMatch(mark -> mark.annotationType().getSimpleName().equals("Nullable"));
    }

    /** Follows the type that Java sees. Kotlin's can have other arguments, as for an array or a value class. */
    private static Nullness of(AnnotatedType type, Nullness inKotlin) {
        var arguments = new ArrayList<Nullness>();
        if (type instanceof AnnotatedParameterizedType generic)
            for (var argument : generic.getAnnotatedActualTypeArguments())
                arguments.add(of(argument, at(inKotlin.arguments, arguments.size())));
        return new Nullness(inKotlin.allowsNull || isMarked(type), arguments);
    }

    private static Nullness at(List<Nullness> all, int index) {
        return index < all.size() ? all.get(index) : NEVER;
    }
}
