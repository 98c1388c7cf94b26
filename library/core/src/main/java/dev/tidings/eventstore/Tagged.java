package dev.tidings.eventstore;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record component as a {@link Tag} of the event. The tag's value is the component's {@code toString}; null
 * means no tag. In a collection, each element is a tag. An event has at most 16 such components, and 1,000 tags. If you
 * add a mark, the next start tags the stored events.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD}) // Kotlin reaches the component through its field
public @interface Tagged {

    /** The name of the tag, such as {@code course}. */
    String value();
}
