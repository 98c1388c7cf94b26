package dev.tidings;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a message type that goes out in CloudEvents' binary mode: the body is the record alone, and the attributes are
 * headers such as {@code cloudEvents_id}, or {@code ce_id} on Kafka. Programs that expect bare JSON can read it,
 * and so can Tidings.
 *
 * <p>All headers of one message together may have 32 KiB.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface BinaryMode {

    /**
     * Further headers of each message, as {@code name=value}, such as {@code __TypeId__=com.acme.Customer}. Default:
     * none.
     *
     * <p>They also work the other way: {@link Subscription#typeFrom} recognizes the type by the value of such a header.
     */
    String[] headers() default {};
}
