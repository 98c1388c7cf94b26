package dev.tidings.internal.eventstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.Personal;
import dev.tidings.eventstore.Snapshots;
import dev.tidings.internal.records.Marks;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;

/** A fingerprint of a state's record: the names and types of its components, and of the records and enums in them. */
final class StateShape {

    private static final int BYTES = 12;
    private static final Set<Class<?>> NAMES = Set.of(String.class, UUID.class, Integer.class, Long.class);

    private final StringBuilder text = new StringBuilder();
    private final Set<Class<?>> seen = new HashSet<>();

    private StateShape() {}

    static String of(Snapshots<?> snapshots) {
        var shape = new StateShape();
        shape.add(snapshots.state());
        shape.text.append(snapshots.revision());
        shape.addRisks(snapshots.state(), new HashSet<>());
        return shape.fingerprint();
    }

    private void add(Type type) {
        text.append(type.getTypeName()).append(' ');
        if (type instanceof ParameterizedType parameterized)
            for (var argument : parameterized.getActualTypeArguments()) add(argument);
        if (!(type instanceof Class<?> known) || !seen.add(known)) return;
        if (known.isRecord())
            for (var component : known.getRecordComponents()) {
                text.append(component.getName()).append(':');
                add(component.getGenericType());
            }
        if (known.isEnum()) text.append(Arrays.toString(known.getEnumConstants()));
        if (known.isSealed()) for (var permitted : known.getPermittedSubclasses()) add(permitted);
    }

    /**
     * Adds the marks of personal data, so that a new mark ends the use of plain snapshots. Also adds the types that
     * release 9e1fd961 stored with a loss. Any other state keeps its snapshots from that release.
     */
    private void addRisks(Type type, Set<Type> visited) {
        if (!visited.add(type)) return;
        switch (type) {
            case ParameterizedType generic -> {
                var arguments = generic.getActualTypeArguments();
                if (generic.getRawType() instanceof Class<?> raw
                        && Map.class.isAssignableFrom(raw)
                        && !isName(arguments[0])) text.append(" keys");
                addRisks(generic.getRawType(), visited);
                for (var argument : arguments) addRisks(argument, visited);
            }
            case WildcardType wildcard -> addRisks(wildcard.getUpperBounds()[0], visited);
            case GenericArrayType array -> addRisks(array.getGenericComponentType(), visited);
            case Class<?> known -> addRisksOf(known, visited);
            default -> {}
        }
    }

    private void addRisksOf(Class<?> type, Set<Type> visited) {
        if (type.equals(ZonedDateTime.class) || type.equals(Object.class)) text.append(" checked");
        if (SortedSet.class.isAssignableFrom(type) || SortedMap.class.isAssignableFrom(type)) text.append(" sorted");
        // A generic record, and a type in an array or behind a wildcard, are not in the text yet.
        if ((type.isRecord() || type.isEnum()) && !seen.contains(type)) add(type);
        if (type.isArray()) addRisks(type.getComponentType(), visited);
        if (type.isSealed()) for (var permitted : type.getPermittedSubclasses()) addRisks(permitted, visited);
        if (!type.isRecord()) return;
        for (var component : type.getRecordComponents()) {
            var mark = Marks.of(component, Personal.class);
            if (mark != null)
                text.append(" personal ")
                        .append(type.getName())
                        .append('.')
                        .append(component.getName())
                        .append(':')
                        .append(mark.of());
            addRisks(component.getGenericType(), visited);
        }
    }

    private static boolean isName(Type key) {
        return key instanceof Class<?> known && (known.isEnum() || NAMES.contains(known));
    }

    private String fingerprint() {
        try {
            var digest =
                    MessageDigest.getInstance("SHA-256").digest(text.toString().getBytes(UTF_8));
            return HexFormat.of().formatHex(digest, 0, BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // each JDK has it
        }
    }
}
