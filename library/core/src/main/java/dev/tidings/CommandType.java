package dev.tidings;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record as a command: a request to one owner. Send it with {@link Publisher#send}.
 *
 * <p>By convention, {@code inventory.reserve} goes to the exchange {@code inventory.commands} with the routing key
 * {@code inventory.reserve}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface CommandType {

    /** The name on the wire. It follows the rules of {@link EventType#value()}. */
    String value();

    /**
     * The semantic version of the contract. Default {@code 1.0.0}, or {@code 2.0.0} if the name ends in {@code .v2}.
     */
    String version() default "";

    /** The exchange, as in {@link EventType#exchange()}. Default for {@code inventory.reserve}: {@code inventory.commands}. */
    String exchange() default "(by name)";

    /** The routing key. Default: the name. */
    String routingKey() default "";
}
