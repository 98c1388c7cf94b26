package dev.tidings.internal.text;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds types whose {@code toString} cannot name a stream, a tag, a subject or a saga. Equal values must have the same
 * text in each process, and other values another text.
 */
public final class KeyText {

    private static final ClassValue<Optional<String>> FAULTS = new ClassValue<>() {
        @Override
        protected Optional<String> computeValue(Class<?> type) {
            return Optional.ofNullable(new KeyText(false).in(type, true));
        }
    };

    private final boolean mayCollide;
    private final Set<Type> seen = new HashSet<>();

    private KeyText(boolean mayCollide) {
        this.mayCollide = mayCollide;
    }

    /** Returns why the text of this value is no key, with a remedy; null if it is one. */
    public static @Nullable String faultOf(Object value) {
        return value instanceof String ? null : FAULTS.get(value.getClass()).orElse(null);
    }

    /**
     * Returns why the texts of a declared type are no keys, with a remedy; null if they are.
     *
     * @param mayCollide whether two values may have the same text
     */
    public static @Nullable String faultOf(Type declared, boolean mayCollide) {
        return new KeyText(mayCollide).in(declared, false);
    }

    /** @param isExact whether the value has this very class, and no subclass */
    private @Nullable String in(Type type, boolean isExact) {
        if (!seen.add(type)) return null;
        return switch (type) {
            case Class<?> plain -> inClass(plain, isExact);
            case ParameterizedType generic ->
                inAll(Stream.concat(Stream.of(generic.getRawType()), Arrays.stream(generic.getActualTypeArguments())));
            case WildcardType wildcard -> inAll(Arrays.stream(wildcard.getUpperBounds()));
            case GenericArrayType array -> withoutText(array.getTypeName());
            default -> null;
        };
    }

    private @Nullable String inClass(Class<?> type, boolean isExact) {
        if (type.isPrimitive() || type.isEnum()) return null;
        if (type.isArray()) return withoutText(type.getSimpleName());
        if (isUnordered(type)) return "the order of a Set or a Map differs between processes. Use a String";
        if (type.isSealed() && !isExact) return inAll(Arrays.stream(type.getPermittedSubclasses()));
        if (!isExact && !Modifier.isFinal(type.getModifiers())) return null;
        var toString = methodOf(type, "toString");
        // The compiler makes the toString of a record final.
        if (type.isRecord() && Modifier.isFinal(toString.getModifiers()))
            return inAll(Arrays.stream(type.getRecordComponents()).map(RecordComponent::getGenericType));
        if (toString.getDeclaringClass() != Object.class) return null;
        var hasLastingHash = methodOf(type, "hashCode").getDeclaringClass() != Object.class;
        return mayCollide && hasLastingHash ? null : withoutText(type.getSimpleName());
    }

    private @Nullable String inAll(Stream<? extends Type> types) {
        for (var type : types.toList()) {
            var fault = in(type, false);
            if (fault != null) return fault;
        }
        return null;
    }

    private static boolean isUnordered(Class<?> type) {
        return (Set.class.isAssignableFrom(type) && !SequencedSet.class.isAssignableFrom(type))
                || (Map.class.isAssignableFrom(type) && !SequencedMap.class.isAssignableFrom(type));
    }

    private static String withoutText(String type) {
        return type + " has no toString of its own, so its text is only a hash code. Give it one, or use a String";
    }

    private static Method methodOf(Class<?> type, String name) {
        try {
            return type.getMethod(name);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e); // each class has the methods of Object
        }
    }
}
