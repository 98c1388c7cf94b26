package dev.tidings;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the record component that holds the message's subject: the id of the thing that the message is about, such as
 * an order. Subscribers handle the events of one subject and publisher in the order of their commits. For that, the
 * transactions that publish about one subject commit one after the other.
 *
 * <p>The subject is the component's {@code toString}: 1 to 255 characters without control characters. Null means no
 * subject. A record has at most one such component.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD}) // Kotlin reaches the component through its field
public @interface Subject {

    /**
     * Set it to false for a coarse subject, such as a tenant. Its events then take no lock, and wait for each other only
     * in a subscription that calls {@link Subscription#ordered()}.
     */
    boolean ordered() default true;
}
