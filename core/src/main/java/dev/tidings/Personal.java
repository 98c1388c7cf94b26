package dev.tidings;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record component as personal data. Tidings encrypts it wherever it writes the record, with a key for each
 * person. {@link dev.tidings.eventstore.EventStore#erasePerson} deletes a person's key, and then nobody can read the
 * data.
 *
 * <p>Without the key, a text reads as {@link #erased}. Any other component reads as null, so it must be
 * {@code @Nullable} or {@code Optional}. Needs a store and a master key: {@code Tidings.builder().masterKeys(…)}.
 * Publish such a record in a transaction; {@link Tidings#publisher()} refuses it.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD}) // Kotlin reaches the component through its field
public @interface Personal {

    /** The default text for erased data. */
    String ERASED = "(erased)";

    /**
     * The name of the component that holds the person's id: a text, a UUID or a whole number in the same record.
     * Default: the component with {@link Subject}.
     */
    String of() default "";

    /** The text that readers get without the key. Must be valid for the record. */
    String erased() default ERASED;
}
