package dev.tidings.internal.records;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the classes that an object can hold, as far as the declarations of its fields show them. */
public final class ClassGraph {

    private ClassGraph() {}

    /** Returns the class, its superclasses and its parts, without those of the JDK. */
    public static List<Class<?>> of(Class<?> root) {
        var seen = new LinkedHashSet<Type>();
        visit(root, seen);
        var classes = new ArrayList<Class<?>>();
        for (var each : seen) if (each instanceof Class<?> type && isOwn(type)) classes.add(type);
        return classes;
    }

    private static void visit(@Nullable Type type, Set<Type> seen) {
        if (type == null || !seen.add(type)) return;
        switch (type) {
            case Class<?> plain -> visitClass(plain, seen);
            case ParameterizedType generic -> {
                visit(generic.getRawType(), seen);
                for (var argument : generic.getActualTypeArguments()) visit(argument, seen);
            }
            case WildcardType wildcard -> visit(wildcard.getUpperBounds()[0], seen);
            case GenericArrayType array -> visit(array.getGenericComponentType(), seen);
            default -> {}
        }
    }

    private static void visitClass(Class<?> type, Set<Type> seen) {
        visit(type.getComponentType(), seen);
        if (!isOwn(type)) return;
        visit(type.getGenericSuperclass(), seen);
        if (type.isSealed()) for (var permitted : type.getPermittedSubclasses()) visit(permitted, seen);
        for (var field : RecordAdvice.fieldsOf(type))
            if (!Modifier.isTransient(field.getModifiers())) visit(field.getGenericType(), seen);
    }

    private static boolean isOwn(Class<?> type) {
        return !type.isPrimitive() && !type.isArray() && !type.getName().startsWith("java.");
    }
}
