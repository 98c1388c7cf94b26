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
 *
 * <p>An id must mean the same person in all records of a service. A record whose constructor refuses erased values is
 * unreadable after an erasure; Tidings warns of it. If you mark a component of a snapshot later, empty the table
 * {@code event_state}, which still has its plain text.
 *
 * <p>Other services have no key, and park a message whose class has such a component, unless they
 * {@linkplain Tidings.Builder#expectErased expect that}. They then need this mark only on components that are no text, and
 * with a store a master key of their own. An upcaster sees decrypted values. Without the key it sees a text that begins with
 * {@code tidings:personal:}, which it may move but not change.
 *
 * <p>In the texts of exceptions, Tidings hides each decrypted value of three or more characters. It misses changed
 * values, such as a name in capitals.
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
