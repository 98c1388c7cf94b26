package dev.tidings;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record as an event: a fact, delivered to zero or more subscribers. Publish it with
 * {@link Publisher#publish(Record)}.
 *
 * <p>By convention, {@code user.created} goes to the exchange {@code user.events} with the routing key
 * {@code user.created}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface EventType {

    /**
     * The name on the wire: at least two lower-case segments, separated by dots. A breaking change needs a new name,
     * which ends in {@code .v2}, {@code .v3} and so on.
     */
    String value();

    /**
     * The semantic version of the contract. Default {@code 1.0.0}, or {@code 2.0.0} if the name ends in {@code .v2}.
     */
    String version() default "";

    /**
     * The exchange. Default for {@code user.created}: {@code user.events}. An empty exchange with a routing key sends
     * straight to the queue of that name; the event then requires this queue. In Spring, exchange and routing key may
     * have <code>${placeholders}</code>.
     */
    String exchange() default "(by name)";

    /**
     * Further exchanges, or topics, that carry this event. A {@linkplain PublishOptions#exchange(String) publisher} or a
     * {@linkplain Subscription#on(String, Class, MessageHandler) handler} uses one only if it names it.
     */
    String[] otherExchanges() default {};

    /**
     * The routing key. Default: the name. With a pattern such as {@code order.*}, give each message
     * {@linkplain PublishOptions#routingKey(String) its own key}. Subscribers bind the pattern, or
     * {@linkplain Subscription#routingKeys a part of it}.
     */
    String routingKey() default "";

    /** Whether the event needs a subscriber. Default: it does not. */
    Subscribers subscribers() default Subscribers.OPTIONAL;

    /** Whether an event needs a subscriber. */
    enum Subscribers {
        /** Without a subscriber, the event still counts as published. */
        OPTIONAL,
        /**
         * Without a subscriber, publishing throws an {@link UnroutableException}. In a transaction with an outbox, the
         * event waits there instead, until a queue is bound.
         */
        REQUIRED
    }
}
