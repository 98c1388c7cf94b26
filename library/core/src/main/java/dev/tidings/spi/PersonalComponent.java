package dev.tidings.spi;

import dev.tidings.AttributeRules;
import dev.tidings.ConfigurationException;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.internal.records.KotlinMetadata;
import dev.tidings.internal.records.Marks;
import dev.tidings.internal.records.Nullness;
import dev.tidings.internal.records.RecordAdvice;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A record component with {@link Personal}. Immutable. */
public final class PersonalComponent {

    private static final Set<Class<?>> IDS =
            Set.of(String.class, UUID.class, Long.class, long.class, Integer.class, int.class);

    private static final ClassValue<Boolean> PERSONAL = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isIn(type, new HashSet<>());
        }
    };

    private final String name;
    private final Method person;
    private final @Nullable String erased;

    private PersonalComponent(String name, Method person, @Nullable String erased) {
        this.name = name;
        this.person = person;
        this.erased = erased;
    }

    /**
     * Returns whether a record, or a record within it, has personal data.
     *
     * @throws ConfigurationException if a mark is invalid, such as one in a class that is no record
     */
    public static boolean isIn(Class<?> record) {
        return PERSONAL.get(record);
    }

    /** Looks at all components, even after the first match, to find invalid marks. */
    private static boolean isIn(Type type, Set<Type> seen) {
        if (!seen.add(type)) return false;
        if (type instanceof Class<?> plain && !plain.isRecord()) refuseIdleMarks(plain);
        boolean found = false;
        switch (type) {
            case Class<?> record
            when record.isRecord() -> {
                for (var component : record.getRecordComponents()) {
                    found |= of(component) != null;
                    found |= isIn(component.getGenericType(), seen);
                }
            }
            case Class<?> sealed
            when sealed.isSealed() -> {
                for (var permitted : sealed.getPermittedSubclasses()) found |= isIn(permitted, seen);
            }
            case ParameterizedType generic -> {
                found = isIn(generic.getRawType(), seen);
                for (var argument : generic.getActualTypeArguments()) found |= isIn(argument, seen);
            }
            case WildcardType wildcard -> {
                for (var bound : wildcard.getUpperBounds()) found |= isIn(bound, seen);
            }
            default -> {}
        }
        return found;
    }

    /** The compiler accepts the mark on any field. Without its component, the data would be written in plain text. */
    private static void refuseIdleMarks(Class<?> type) {
        for (var field : RecordAdvice.fieldsOf(type))
            if (field.isAnnotationPresent(Personal.class))
                throw new ConfigurationException(type.getName() + "." + field.getName()
                        + " has @Personal, but only the component of a record can be encrypted"
                        + RecordAdvice.on(type)
                        + ".");
    }

    /**
     * Returns a personal component, or null if the component is not marked.
     *
     * @throws ConfigurationException if the mark is invalid
     */
    public static @Nullable PersonalComponent of(RecordComponent component) {
        var mark = Marks.of(component, Personal.class);
        if (mark == null) return null;
        var record = component.getDeclaringRecord();
        var name = record.getSimpleName() + "." + component.getName();
        if (Marks.has(component, Subject.class))
            throw new ConfigurationException(
                    name + " is a subject, which anyone can read, so it cannot be personal itself. Remove @Personal.");
        var isText = component.getType() == String.class;
        if (!isText && !mayBeNull(component))
            throw new ConfigurationException(name + " is personal, and readers get null after an erasure. "
                    + (KotlinMetadata.isOn(record) ? "Add a ? to its type." : "Make it @Nullable or Optional."));
        var accessor = personOf(record, mark, name).getAccessor();
        accessor.setAccessible(true);
        return new PersonalComponent(name, accessor, isText ? mark.erased() : null);
    }

    private static boolean mayBeNull(RecordComponent component) {
        return Nullness.of(component).allowsNull() || component.getType() == Optional.class;
    }

    private static RecordComponent personOf(Class<?> record, Personal mark, String name) {
        var person = List.of(record.getRecordComponents()).stream()
                .filter(each -> mark.of().isEmpty()
                        ? Marks.has(each, Subject.class)
                        : each.getName().equals(mark.of()))
                .findFirst()
                .orElseThrow(() -> new ConfigurationException(name
                        + " is personal, but does not name its person. Name the component that has the person's id:"
                        + " @Personal(of = \"customerId\")."));
        if (Marks.has(person, Personal.class))
            throw new ConfigurationException(record.getSimpleName() + "." + person.getName()
                    + " identifies the person, so it cannot be personal itself. Remove @Personal there.");
        if (!IDS.contains(person.getType()))
            throw new ConfigurationException(record.getSimpleName() + "." + person.getName() + " names the person of "
                    + name + ", and must be a String, a UUID, a long or an int.");
        return person;
    }

    /** Returns a name for people, such as {@code CustomerRegistered.email}. */
    public String name() {
        return name;
    }

    /** Returns the text that readers get without the key, or null if the component is not a text. */
    public @Nullable String erased() {
        return erased;
    }

    /** Returns the id of the person that a record's data belong to. */
    public String personIn(Record owner) {
        Object id;
        try {
            id = person.invoke(owner);
        } catch (ReflectiveOperationException e) {
            throw new ConfigurationException("Cannot read the person of " + name, e);
        }
        if (id == null || !AttributeRules.isSubject(id.toString()))
            throw new IllegalArgumentException(
                    name + " is personal, but its person's id is not 1 to 255 characters without control characters");
        return id.toString();
    }
}
