package dev.tidings.spi;

import dev.tidings.BinaryMode;
import dev.tidings.CommandType;
import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.ReplyType;
import dev.tidings.ShortForm;
import dev.tidings.Subject;
import dev.tidings.internal.records.ClassGraph;
import dev.tidings.internal.records.RecordAdvice;
import java.lang.annotation.Annotation;
import java.util.List;

/** Refuses annotations of Tidings in the class of an {@link dev.tidings.EventClass}, where they would have no effect. */
final class UnmarkedClass {

    private UnmarkedClass() {}

    static void require(Class<?> type) {
        if (type.isPrimitive() || type == Object.class || type == Record.class)
            throw new ConfigurationException(
                    type.getName() + " cannot be an EventClass. Declare the class of each event.");
        for (var mark : List.of(EventType.class, CommandType.class, ReplyType.class, BinaryMode.class, ShortForm.class))
            if (type.isAnnotationPresent(mark))
                throw new ConfigurationException(
                        type.getName() + " has both @" + mark.getSimpleName() + " and an EventClass. Keep one.");
        refuse(type, Subject.class, "Remove it, and set the subject of the EventClass");
        for (var part : ClassGraph.of(type))
            refuse(part, Personal.class, "Tidings encrypts only records with @EventType");
    }

    private static void refuse(Class<?> type, Class<? extends Annotation> mark, String remedy) {
        for (var field : RecordAdvice.fieldsOf(type))
            if (field.isAnnotationPresent(mark))
                throw new ConfigurationException(type.getName() + "." + field.getName() + " has @"
                        + mark.getSimpleName() + ", which has no effect in an EventClass. " + remedy + ".");
    }
}
