package dev.tidings;

import dev.tidings.internal.subscription.QueueSubscription;
import java.net.URI;
import java.time.Duration;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A queue, and a handler for each type of message that it delivers. Immutable: every setter returns a new subscription.
 *
 * <p>Instances that subscribe to the same queue share its messages. {@link #of} makes the only implementation;
 * applications do not write their own.
 */
public interface Subscription {

    /** The default number of messages that one instance handles at the same time. */
    int DEFAULT_CONCURRENCY = 32;

    /**
     * Returns a subscription without handlers.
     *
     * @param queue up to 240 visible ASCII characters that do not begin with {@code amq.}. Tidings declares the queue,
     *     and {@code <queue>.dlq} beside it. Kafka allows only letters, digits, dots, dashes and underscores
     * @throws ConfigurationException if the name is invalid
     */
    static Subscription of(String queue) {
        return QueueSubscription.of(queue);
    }

    /**
     * Adds a handler for a type of message.
     *
     * @param type a record with {@link dev.tidings.EventType}, the class of an {@link EventClass}, or a sealed interface
     *     of such types, which all go to this handler. An event class, or an interface or abstract class above one, also
     *     covers the events below it that this application declares. On one queue, only the nearest handler runs
     * @throws ConfigurationException if the type already has a handler here
     */
    <T> Subscription on(Class<T> type, MessageHandler<? super T> handler);

    /**
     * Adds a handler for the messages of a type from one exchange, which on Kafka is a topic. Each exchange can have its
     * own handler. From an exchange without one, the type counts as unknown.
     *
     * <p>The store tells versions without this handler to leave its messages alone. Without a store, their handler must
     * name its exchange too.
     *
     * <p>The exchanges share the queue's order and inbox. Of two CloudEvents with the same source and id, only one takes
     * effect. The ids of {@linkplain #idFrom bare messages} count for each exchange.
     *
     * @param exchange the type's exchange, or one of its {@linkplain EventType#otherExchanges() others}
     */
    <T> Subscription on(String exchange, Class<T> type, MessageHandler<? super T> handler);

    /**
     * Adds a handler that takes a list of waiting messages. Otherwise as {@link #on}. The subscription is then
     * {@link #batched}, by default with 50 messages. If it also has handlers for single messages, you must set the number.
     *
     * <p>A list ends before a message for another handler, and its messages have equal propagated extensions.
     * Retries and redeliveries come alone.
     * So does each message without a store, and if a {@link MessageInterceptor} or {@link #around} surrounds
     * the handler; the log then warns at the start. The {@link #timeout} is for the whole list.
     */
    <T> Subscription onBatch(Class<T> type, BatchHandler<T> handler);

    /** Adds a handler that takes a list from one exchange. See {@link #on(String, Class, MessageHandler)}. */
    <T> Subscription onBatch(String exchange, Class<T> type, BatchHandler<T> handler);

    /**
     * Binds the queue with these keys or patterns for a type, instead of the type's own routing key. For a type whose
     * messages have {@linkplain PublishOptions#routingKey(String) different keys}. An earlier binding stays until
     * you remove it with {@code tidings queues unbind}.
     *
     * @param type has a handler here. The keys also select among the subclasses that this handler gets
     * @param keys each must be able to match the type's pattern, as {@code order.eu} matches {@code order.*}
     */
    Subscription routingKeys(Class<?> type, String... keys);

    /**
     * Adds a handler for all messages of an exchange whose routing key matches a pattern, as for an audit log. It gets
     * their attributes and their undecoded data. Inbox, retries and order apply as to any handler.
     *
     * <p>If the type of a message has a handler here, only that one runs.
     *
     * <p>A message that matches no pattern is an unknown type. If exchanges are bound to each other, name the one to
     * which it was published. If it was sent straight to the queue, the pattern is compared with its type. Data that is
     * not JSON makes a dead letter, and so does bare JSON without {@link #typeFrom}. After you add a pattern, replay
     * earlier dead letters yourself.
     *
     * @param exchange such as {@code user.events}
     * @param pattern words with dots between them; {@code *} matches one word, and {@code #} any number of words
     * @throws ConfigurationException if the pattern is invalid, or if a message could match two patterns here
     */
    Subscription onPattern(String exchange, String pattern, MessageHandler<RawData> handler);

    /**
     * Hands each event of an exchange whose routing key matches a pattern to a sink, such as the client of another broker.
     * The event counts as handled when the sink has confirmed it. The other side gets it at least once. Needs a store.
     *
     * <p>The subscription becomes {@link #ordered()}, so each subject has one open send. Up to {@link #concurrency}
     * subjects are sent at once, and no send holds a connection of the database. After a failed send, a duplicate can
     * still arrive behind later events.
     *
     * <p>A failure uses no attempt, and raises the trouble {@code sink-fails}. If several events fail, the queue pauses
     * and tests the sink with one event at a time. Only {@link EventRefusedException} and {@link #deadLetterOn} make a
     * dead letter. {@link #retry} sets the delays, and {@link #timeout} the time for a send: default 30 s.
     *
     * <p>The queue can forward several patterns, but can have no other handler, batch or circuit breaker. No
     * {@link MessageInterceptor} and no {@linkplain #around wrapper} surrounds a sink.
     *
     * @param exchange such as {@code order.events}
     * @param pattern as for {@link #onPattern}; {@code #} matches all
     * @throws ConfigurationException if the pattern is invalid, or if an event could match two patterns here
     */
    Subscription forward(String exchange, String pattern, Sink sink);

    /**
     * Adds a handler for a command. Its reply goes to the sender when the handler's transaction commits. Needs a store.
     *
     * <p>If a saga sends the command, the handler runs once for each step: Tidings stores the reply, and sends it again
     * when the command comes again. If the command that undoes the step comes first, Tidings replies to it without the
     * handler. The step's own command is then ignored when it comes.
     *
     * <p>It also replies to a {@link Requester}, and to an AMQP {@linkplain #allowReplyTo reply-to}. Such a reply is not
     * stored: a duplicate of the command gets none. It is dropped if the requester has gone.
     *
     * @param command a record with {@link dev.tidings.CommandType}; its replies have {@link dev.tidings.ReplyType}
     * @throws ConfigurationException if the command already has a handler here, or does not declare its reply
     */
    <R, C extends Record & Command<R>> Subscription answer(
            Class<C> command, CommandHandler<? super C, ? extends R> handler);

    /**
     * Adds a handler for a command with an effect outside the database, such as a charge by a payment gateway.
     * Otherwise as {@link #answer}.
     *
     * <p>The intent runs first, in a transaction of its own, once for each step of a saga. It has committed when the
     * handler runs. From then on, a command that undoes the step always runs its handler. This handler must check
     * whether there is something to undo. The handlers of a step and of its compensation never run at the same time.
     *
     * <p>Each handler holds a database connection while it runs, so the concurrency must be lower than the size of the
     * connection pool. Cannot be {@link #batched}.
     *
     * @param intent stores the request under a key that identifies repeated requests. If it throws an exception, the
     *     attempt has failed and the handler does not run. If the sender expects no reply, the intent runs at each
     *     attempt
     */
    <R, C extends Record & Command<R>> Subscription answerWithIntent(
            Class<C> command, MessageHandler<? super C> intent, CommandHandler<? super C, ? extends R> handler);

    /**
     * Sets how many messages this instance handles at the same time: 1 to 32,767, default 32. With 1, messages are
     * handled in the queue's order.
     */
    Subscription concurrency(int concurrency);

    /**
     * Limits how many messages this instance begins to handle each second, retries included. For handlers that call a
     * service with a quota. Other messages wait on the broker and in the store. Default: no limit.
     *
     * @param messages 1 to 1,000,000
     */
    Subscription maxPerSecond(int messages);

    /**
     * Sets how old a message may become before it takes effect. While an older message waits, the log, the
     * application's health and an alert report it. Dead letters do not count. Default: no budget.
     *
     * @param age the time since the message was published; must be positive
     */
    Subscription ageBudget(Duration age);

    /**
     * Sets how long a handler may run. After this time, Tidings rolls back its transaction, interrupts it, and counts
     * the attempt as failed with a {@link java.util.concurrent.TimeoutException}. The transaction never commits, even
     * if the handler continues. Default: no limit.
     *
     * <p>The wait for the transaction's connection and the commit do not count. Each call of a handler runs on a new
     * platform thread.
     *
     * <p>The wait for a second connection counts. If a handler ignores the interrupt, Tidings reports it as stuck and
     * starts the next message, until the queue has 100 such handlers. The pool logs the closed connection as broken,
     * and replaces it.
     *
     * @param timeout for each message, also in a batch; positive, and at most a day
     */
    Subscription timeout(Duration timeout);

    /**
     * Runs each call of a handler on a new platform thread. For handlers that compute for long, or block in native code.
     * Default: a new virtual thread, which costs less. If such handlers occupy all carriers of virtual threads, other work
     * waits for a moment, until Tidings lets the JVM start more.
     */
    Subscription platformThreads();

    /**
     * Handles messages without the inbox: faster, but a message that comes twice is handled twice. For handlers without
     * an effect, or with the same effect each time. Cannot be {@link #batched} or {@link #ordered()}.
     */
    Subscription atLeastOnce();

    /**
     * Handles several waiting messages in one transaction. For handlers whose only effect is in the database. Cannot
     * be combined with {@link #atLeastOnce}, {@link #answerWithIntent} or {@link #circuitBreaker}. A batch
     * has one event of each subject, unless the order is {@link Ordering#NONE}.
     *
     * <p>If one message fails, the batch rolls back. The others are handled without it, and it is handled again alone.
     * If the commit fails, all its messages are handled again, one by one. A failure in a batch counts as no attempt.
     *
     * <p>Each message sees what it would see alone. So a handler's {@code SET} ends the batch. So does a callback for
     * Spring's commit, as from MyBatis or a {@code TransactionalEventListener}, and an optimistic lock mode of JPA.
     *
     * @param messages the largest number in one transaction: 1 to 50, default 1
     */
    Subscription batched(int messages);

    /**
     * Reads bare messages too: those of other programs, whose body is the data alone. Each message that is no
     * CloudEvent then counts as bare. Needs {@link #idFrom} or {@link #atLeastOnce}.
     *
     * <p>The time of a bare message is its AMQP or Kafka timestamp. Without one, a duplicate that comes after the
     * inbox's retention takes effect again. A saga reads a bare message only if its header {@code __TypeId__} names the
     * {@link EventClass} that starts the saga, or one that it waits for.
     *
     * @param place holds the name of a type, or the value that the type declares for this place: its routing key, or a
     *     header of {@link BinaryMode} with the name of the header or field. Any other value is an unknown type
     */
    Subscription typeFrom(Place place);

    /**
     * Lets {@link #typeFrom} and {@link #idFrom} win over {@code cloudEvents_*} headers. For a publisher that copies the
     * headers of a received message to its own, as a {@code Function} of Spring Cloud Stream does. The subscription then
     * ignores these headers in all messages, also in those of Tidings.
     */
    Subscription alwaysBare();

    /**
     * Sets where a bare message has its id. Of the messages with the same type and id, only one takes effect. So the id
     * of an entity fits only a type that occurs once for each entity.
     *
     * <p>A message without a value there is a dead letter. With {@link #atLeastOnce}, it gets a random id.
     *
     * @param place a field, a header or the message id
     */
    Subscription idFrom(Place place);

    /**
     * Says that other programs send only one message of each type for each subject, so that its subject may be its id.
     * Without it, a subscription cannot take both from one place.
     */
    Subscription idIsSubject();

    /**
     * Sets where a bare message has its subject. Default: no subject.
     *
     * <p>Without a value there, a subscription with an order takes the {@link Subject} of the data. If that is missing
     * too, the message has no order.
     */
    Subscription subjectFrom(Place place);

    /**
     * Sets the source of bare messages. Default: {@code urn:tidings:bare:<type>}, followed by {@code :<exchange>} on
     * each {@linkplain EventType#otherExchanges() exchange} but the queue's first. Give the source that the publisher
     * will have with Tidings: a bare message and a CloudEvent with the same id are then one message. Ids must be unique
     * among all types with this source.
     *
     * @param types records, event classes or sealed interfaces; none means all types without a source of their own
     */
    Subscription assumeSource(URI source, Class<?>... types);

    /** Delivers each message to every instance, without notice of missed ones. See {@link #broadcast(Runnable)}. */
    Subscription broadcast();

    /**
     * Delivers each message to every running instance, for state in memory such as a cache. Each instance has a queue
     * of its own, which ends with its connection. Nothing is stored, and there is no {@code .dlq}.
     *
     * <p>The guarantee is weaker: an instance may get a message twice, and misses messages while it is not connected
     * or is paused. If a handler fails, its message is dropped. Cannot be combined with {@link #ordered()},
     * {@link #batched}, {@link #answer} or retries with a delay.
     *
     * <p>A handler has one attempt, unless you set immediate ones. In Spring it runs in a transaction, so it waits
     * during an outage of the database. Tidings cannot notice messages that a policy of the broker drops.
     *
     * @param whenMissed runs after each time in which messages may have been missed: at the start, after a lost
     *     connection or a pause, and after a dropped message. Clear the whole cache here. It runs beside the handlers,
     *     without a transaction, and again if it throws an exception
     */
    Subscription broadcast(Runnable whenMissed);

    /**
     * Lets {@link #answer} reply to further AMQP {@code reply-to} addresses. By default it replies only to temporary
     * queues and direct reply-to, so that a forged command cannot reach other queues. A command with another address is
     * handled without a reply, and logged.
     *
     * <p>Temporary queues begin with {@code amq.gen-}, {@code spring.gen-}, {@code tmp_} or
     * {@code tidings.replies.tmp-}. A reply has the request's correlation-id, or else its message-id. It is a
     * CloudEvent if the request was one, and otherwise the record alone. For Spring's {@code convertSendAndReceive},
     * give it a {@code __TypeId__} with {@link BinaryMode}.
     *
     * <p>A direct reply is sent at most once. If its address is malformed, RabbitMQ 3.10 closes the connection, and
     * other direct replies are lost. Any reply is dropped after the broker has refused it three times.
     *
     * @param addresses names of queues, which may end in {@code *} for any rest, or {@code exchange/routingKey}
     */
    Subscription allowReplyTo(String... addresses);

    /**
     * Continues the work of other queues of this service, for the types that they no longer handle: waiting messages,
     * offsets, duplicate detection, retries, dead letters and order. Use it to rename, split or merge queues. The work
     * moves when the last instance that reads them has stopped, and moves back after a rollback. It needs a store.
     *
     * <p>To split a handler, give each part a queue with a new name, and let each name the old queue. Each part then gets
     * the waiting messages. So does any other new queue of that version that gets the same messages.
     *
     * @param queues none says that this queue does new work, although it looks like a rename
     */
    Subscription formerly(String... queues);

    /**
     * Says that services with other stores read this queue on purpose, so that this service does not report
     * {@code queue-shared}. Each message reaches only one of them, and a store detects only its own duplicates. The
     * instances of one store do not need it.
     */
    Subscription shared();

    /**
     * Gives up the messages that the broker drops, as for a queue with a deliberate time to live. By default, a queue
     * fetches them from the archives of their publishers.
     */
    Subscription withoutHealing();

    /**
     * Skips each message whose id is known, as for a sender that repeats a message with a new timestamp in its data. By
     * default, a message with another type or other data becomes a dead letter.
     */
    Subscription skipReusedIds();

    /**
     * Takes the queue over from another application, which then cannot start with it any more. Without this, the start fails
     * if the queue has another {@linkplain Tidings.Builder#owner owner}.
     */
    Subscription takenFrom(String owner);

    /** Wraps the handlers that were added so far, for frameworks that bind a context to the thread. */
    Subscription around(UnaryOperator<MessageHandler<?>> wrapping);

    /**
     * Sets when a message is tried again after its handler has thrown an exception. Default:
     * {@link Backoff#exponential}, beginning with one second.
     *
     * <p>Between two attempts the message waits in the store, no longer on the broker. Without a store, only
     * {@linkplain Backoff#immediately immediate} attempts are possible.
     */
    Subscription retry(Backoff backoff);

    /**
     * Sets when a message is tried again after a certain exception. The rule also applies to subclasses, and to
     * exceptions with such a cause. If several rules match, the nearest class wins.
     */
    Subscription retryOn(Class<? extends Throwable> failure, Backoff backoff);

    /**
     * Makes a message a dead letter after a certain exception, without another attempt. Otherwise as {@link #retryOn}.
     */
    default Subscription deadLetterOn(Class<? extends Throwable> failure) {
        return retryOn(failure, Backoff.none());
    }

    /** Keeps the order of all messages, with {@link Ordering#BLOCK}. See {@link #ordered(Ordering)}. */
    default Subscription ordered() {
        return ordered(Ordering.BLOCK);
    }

    /**
     * Sets the order of messages with the same subject. Messages with different subjects are handled at the same time.
     *
     * <p>Without this call, the events of one subject and publisher are handled in the order of their commits, and a
     * failed one holds up the later ones. All instances read the queue, unless programs without Tidings send to it. There
     * is no order by default without a store, and for a subscription that is {@link #atLeastOnce}, {@link #shared}, a
     * {@link #broadcast()}, or has an {@link #answer} handler.
     *
     * <p>{@link Ordering#BLOCK} and {@link Ordering#SKIP} also order commands, and need a store. The queue, or each of its
     * partitions, then has one reader at a time. Messages without a subject keep their order within the transaction that
     * published them, while nothing fails or stops.
     *
     * <p>A message with unfit data or an unknown type counts as failed. A message with an unreadable envelope blocks its
     * subject only if Tidings has published it, or if it is the Kafka record of another program. With
     * {@link Ordering#SKIP}, a message also counts as failed when it has lost its instance three times.
     */
    Subscription ordered(Ordering ordering);

    /**
     * Stops handling while the circuit breaker is open. Messages then wait on the broker and in the store, and no
     * attempt is counted. Tidings reports the result of each handler to the circuit breaker. While it is half open,
     * each subscription tries one message at a time.
     *
     * <p>When it closes, messages that failed during the outage, or up to a minute before it, come back at once. Those
     * with a {@link RetryAfter} keep their time.
     *
     * <p>The last attempt of a message is repeated while the circuit breaker {@linkplain CircuitBreaker#suspectsOutage
     * suspects an outage}, unless the retries allow only one attempt.
     */
    Subscription circuitBreaker(CircuitBreaker breaker);

    /**
     * Merges two subscriptions to the same queue. The stricter setting applies: the lower concurrency, rate, timeout
     * and age budget, the smaller batch, and the stricter order. Duplicates are handled again only if both are
     * {@link #atLeastOnce}.
     *
     * @throws ConfigurationException if both handle the same type, or set different retries or circuit breakers
     * @throws IllegalArgumentException if the queues differ
     */
    Subscription and(Subscription other);

    /** Returns the name of the queue. */
    String queue();

    /** Returns the types that have a handler here: records, event classes, and their parent types. */
    Set<Class<?>> handled();

    /** Returns how many messages this instance handles at the same time. */
    int concurrency();

    /** Returns the largest number of messages in one transaction. */
    int batch();

    /** Returns whether duplicates are detected, if there is a store. */
    boolean isOnce();

    /** Returns the order of messages with the same subject. */
    Ordering ordering();

    /** Returns the retries for exceptions without a rule of their own. */
    Backoff backoff();
}
