package dev.tidings;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record as a reply to a command. A {@link CommandHandler} returns it, and Tidings sends it to the sender of
 * the command.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface ReplyType {

    /** The name on the wire. It follows the rules of {@link EventType#value()}. */
    String value();

    /**
     * The semantic version of the contract. Default {@code 1.0.0}, or {@code 2.0.0} if the name ends in {@code .v2}.
     */
    String version() default "";
}
