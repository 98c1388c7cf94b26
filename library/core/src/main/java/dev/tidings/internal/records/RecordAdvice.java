package dev.tidings.internal.records;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Tells the author of a class how to declare it as a record. */
public final class RecordAdvice {

    private RecordAdvice() {}

    /**
     * Returns a sentence without its full stop, to follow the sentence of an error. It begins with {@code ". "}. Returns
     * an empty text for a type that cannot become a record, such as an enum or a class of the JDK.
     */
    public static String on(Class<?> type) {
        if (type.isRecord() || type.isEnum() || type.isArray() || isOfJdk(type)) return "";
        var name = type.getSimpleName();
        if (type.isInterface() || Modifier.isAbstract(type.getModifiers()))
            return ". For several types, write: sealed interface " + name + ", and let records implement it";
        var fields = fieldsOf(type);
        if (!KotlinMetadata.isOn(type))
            return ". Write: record " + name
                    + fields.stream().map(RecordAdvice::inJava).collect(joining(", ", "(", ") {}"));
        if (fields.isEmpty())
            return ". In Kotlin, a record needs a property. Write: @JvmRecord data class " + name + "(val id: String)";
        return ". Write: @JvmRecord data class " + name
                + fields.stream().map(field -> "val " + field.getName() + ": …").collect(joining(", ", "(", ")"));
    }

    /** Returns the other remedy for the class of an event, in the form of {@link #on}. */
    public static String orEventClass(Class<?> type) {
        if (type.isEnum() || type.isArray() || isOfJdk(type)) return "";
        return ". Or declare it as an event without annotations: EventClass.of(" + type.getSimpleName()
                + ".class, name)";
    }

    /** Returns the fields of an instance, the inherited ones first. Leaves out those of the JDK's classes. */
    public static List<Field> fieldsOf(Class<?> type) {
        var fields = new ArrayList<Field>();
        if (isOfJdk(type)) return fields;
        if (type.getSuperclass() != null) fields.addAll(fieldsOf(type.getSuperclass()));
        Stream.of(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                .forEach(fields::add);
        return fields;
    }

    private static String inJava(Field field) {
        var withoutPackages = field.getGenericType().getTypeName().replaceAll("[\\p{L}\\p{N}_]+[.$]", "");
        return withoutPackages + " " + field.getName();
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.isPrimitive() || type.getName().startsWith("java.");
    }
}
