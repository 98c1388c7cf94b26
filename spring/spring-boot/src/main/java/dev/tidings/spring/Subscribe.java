package dev.tidings.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a bean as the handler of one message type from a queue.
 *
 * <p>The method takes the record or the object of an {@link dev.tidings.EventClass},
 * or a {@link dev.tidings.Message} of it and, if needed, a
 * {@link dev.tidings.Transaction}, in any order. If the type is a sealed interface, the method handles each of its
 * records. Several methods may share a queue if their types or exchanges differ. The method returns nothing.
 * To reply to a command, declare a bean with {@link dev.tidings.Subscription#answer}.
 *
 * <p>A method that takes a {@code List} of records or messages gets several at a time: see
 * {@link dev.tidings.Subscription#onBatch}. Only a list of one passes its correlation on.
 *
 * <p>A method that takes a {@link dev.tidings.ForwardedEvent} and returns a {@code CompletionStage<Void>} is a
 * {@link dev.tidings.Sink}. It needs an {@link #exchange} and a {@link #pattern}. {@link dev.tidings.Subscription#forward}
 * applies to it, instead of the following rules for transactions and retries.
 *
 * <p>The method runs in a transaction, and may block. Messages that it publishes with the injected
 * {@link dev.tidings.Publisher} leave with the transaction. They inherit the correlation id and have the handled
 * message as their cause.
 *
 * <p>With an inbox, a message takes effect once in that transaction's database, though the method may run more than
 * once. Without an inbox, a message may take effect more than once.
 *
 * <p>An exception rolls everything back, unless {@code noRollbackFor} lists it or an aspect swallows it.
 * {@code tidings.subscriptions."<queue>".retry} or a
 * {@link SubscriptionCustomizer} sets the retries. After the last attempt the message is a dead letter. Without a
 * store, only immediate retries are possible, and dead letters go to {@code <queue>.dlq}. An outage of Tidings' own
 * database uses no attempt. {@code tidings.subscriptions."<queue>".timeout} limits the time of the method.
 *
 * <p>Startup fails if the method is private, static, final or {@code @Async}, has other parameters, or has a
 * {@code @Transactional} that leaves the message's transaction.
 *
 * <p>A {@code Bean} method must declare the class that has these methods, not an interface without them. Otherwise
 * startup can fail, and a lazy bean gets no messages.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Subscribe {

    /**
     * The name of the queue, which Tidings declares if it does not exist. <code>${placeholders}</code> are resolved.
     */
    String queue();

    /**
     * How many messages of the queue are handled at the same time: 1 to 32,767; 0 means the default, 32. If several
     * methods share the queue, the lowest number applies. {@code tidings.subscriptions."<queue>".concurrency} overrides
     * it.
     */
    int concurrency() default 0;

    /**
     * Whether every running instance gets each message, for state in memory such as a cache. The guarantee is
     * {@linkplain dev.tidings.Subscription#broadcast(Runnable) weaker}: listen to {@link MessagesMissed}. All methods of
     * a queue must agree.
     */
    boolean broadcast() default false;

    /**
     * The exchanges, or topics, from which the method gets its messages. Default: the exchange of its type. See
     * {@link dev.tidings.Subscription#on(String, Class, dev.tidings.MessageHandler)}. A method that takes
     * {@link dev.tidings.RawData} has no default. <code>${placeholders}</code> are resolved.
     */
    String[] exchange() default {};

    /**
     * The routing keys for a method that takes {@link dev.tidings.RawData} or forwards, such as {@code user.*}, or {@code #} for all.
     * <code>${placeholders}</code> are resolved.
     */
    String pattern() default "";

    /**
     * The keys that bind the queue for the method's type, such as {@code order.eu}. Default: the type's routing key. See
     * {@link dev.tidings.Subscription#routingKeys}. <code>${placeholders}</code> are resolved.
     */
    String[] routingKeys() default {};

    /**
     * The queues whose work this one continues, after a rename, a split or a merge. See
     * {@link dev.tidings.Subscription#formerly}. An empty text says that there is none. <code>${placeholders}</code> are
     * resolved.
     */
    String[] formerly() default {};
}
