package dev.tidings;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the record component that holds the message's subject: the id of the thing that the message is about, such as
 * an order. Ordered subscriptions keep messages with the same subject in order.
 *
 * <p>The subject is the component's {@code toString}: 1 to 255 characters without control characters. Null means no
 * subject. A record has at most one such component.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD}) // Kotlin reaches the component through its field
public @interface Subject {}
