package dev.tidings.spring.test;

import static java.util.Objects.requireNonNull;

import dev.tidings.Command;
import dev.tidings.EventClass;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.internal.publish.ReplyAddress;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PersonalComponent;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The other services of a test with {@link AutoConfigureTidings}: it delivers their messages, and shows what the
 * application has published. Thread-safe.
 *
 * <p>A wait ends after Awaitility's default timeout, 10 s unless you set another. It then throws an
 * {@link AssertionError} that lists the remaining work.
 *
 * <p>Inside a transaction, such as that of a {@code @DataJpaTest}, only the methods {@code published…} work. The others
 * throw an {@link IllegalStateException}.
 */
public final class TestMessages {

    private final Tidings tidings;
    private final RecordingBroker broker;
    private final @Nullable TestTables tables;
    private final Settling settling;
    private final MessageTypes eventClasses;
    private final Semaphore turn = new Semaphore(1, true);

    TestMessages(
            Tidings tidings,
            RecordingBroker broker,
            @Nullable TestTables tables,
            Settling settling,
            MessageTypes eventClasses) {
        this.tidings = tidings;
        this.broker = broker;
        this.tables = tables;
        this.settling = settling;
        this.eventClasses = eventClasses;
    }

    /**
     * Delivers an event or a command to the application's queues, and returns before it is handled. The application's
     * format writes it, with the application's source. It does not count as published; the reply to a command does.
     *
     * @return the message, for {@link #deliverAgain}
     * @throws IllegalStateException if no queue takes it
     */
    public <T extends Record> Message<T> deliver(T data) {
        return deliver(data, PublishOptions.none());
    }

    /** Delivers as {@link #deliver(Record)} does, with an id, a correlation or extensions of your choice. */
    public <T extends Record> Message<T> deliver(T data, PublishOptions options) {
        OpenTransaction.refuse("deliver()");
        var addressed = data instanceof Command<?> ? withReturnAddress(options) : options;
        if (tables != null && PersonalComponent.isIn(data.getClass())) return deliverThroughOutbox(data, addressed);
        return broker.asAnotherService(() -> tidings.immediatePublisher().publish(data, addressed));
    }

    /** Delivers an object of an {@link EventClass}, as {@link #deliver(Record)} does. */
    public <T> Message<T> deliver(T event) {
        return deliver(event, PublishOptions.none());
    }

    /** Delivers an object of an {@link EventClass} with options. */
    public <T> Message<T> deliver(T event, PublishOptions options) {
        return deliver(EventClass.Carrier.wrap(event), options).withData(event);
    }

    /** Only a transaction can create the key of a person. */
    private <T extends Record> Message<T> deliverThroughOutbox(T data, PublishOptions options) {
        var message = tidings.callInTransaction(tx -> {
            var stored = tx.publish(data, options);
            broker.expectOfTest(stored);
            return stored;
        });
        settling.awaitFound(
                () -> Optional.ofNullable(broker.sentWithId(message.id())), () -> message + " is in the outbox");
        return message;
    }

    /** A handler sends its reply only to somebody who waits for it. */
    private PublishOptions withReturnAddress(PublishOptions options) {
        if (tables == null || options.extensions().containsKey(ReturnAddress.QUEUE)) return options;
        return options.extension(ReturnAddress.QUEUE, "saga.tidings-test.1.replies")
                .extension(ReturnAddress.SAGA, UUID.randomUUID().toString())
                .extension(ReturnAddress.STEP, "test")
                .extension(ReturnAddress.ATTEMPT, "1");
    }

    /**
     * Delivers a message again, byte for byte, as a broker does after a lost ack.
     *
     * @throws IllegalArgumentException if this test has neither delivered nor published it
     */
    public void deliverAgain(Message<?> message) {
        OpenTransaction.refuse("deliverAgain()");
        var sent = broker.sentWithId(message.id());
        if (sent == null)
            throw new IllegalArgumentException("This test has neither delivered nor published " + message + ".");
        broker.deliver(sent);
    }

    /**
     * Delivers any bytes with any properties, such as the message of a service without Tidings.
     *
     * @throws IllegalStateException if no queue takes it
     */
    public void deliverRaw(OutgoingMessage message) {
        OpenTransaction.refuse("deliverRaw()");
        broker.deliver(message);
    }

    /**
     * Delivers the reply to the last published command that equals this one: that of a saga, or of a
     * {@link dev.tidings.Requester} that waits on another thread. Waits first as {@link #awaitHandled()} does, and then
     * for the command.
     *
     * @throws AssertionError if the application does not publish the command
     */
    public <R> void reply(Command<R> command, R reply) {
        OpenTransaction.refuse("reply()");
        settling.awaitSuccess();
        var sent = settling.awaitFound(
                () -> broker.published(List.of()).reversed().stream()
                        .filter(message -> command.equals(message.data()))
                        .findFirst(),
                () -> command + " is not among the published messages "
                        + broker.published(List.of()).stream()
                                .map(Message::data)
                                .toList());
        var options = PublishOptions.none().correlation(sent.correlation());
        for (var extension : sent.extensions().entrySet())
            options = options.extension(extension.getKey(), extension.getValue());
        var requester =
                ReplyAddress.of(requireNonNull(broker.sentWithId(sent.id())).properties(), sent);
        deliver((Record) reply, requester == null ? options : requester.onto(options));
    }

    /**
     * Waits until the outbox and the queues are empty, no handler runs, and all projections are up to date.
     *
     * @throws AssertionError if a message has failed or is a dead letter, a saga is stuck, a projection has parked a
     *     stream, or messages wait behind a pause or an open circuit breaker. Its cause is the handler's exception. Each
     *     failure is thrown once, so a test can expect it and continue
     */
    public void awaitHandled() {
        OpenTransaction.refuse("awaitHandled()");
        settling.awaitSuccess();
    }

    /**
     * Lets time pass, once: each retry has its next attempt, all scheduled messages leave in the order of their times,
     * and each saga reaches its next timer. A timer is a step's timeout, the end of a sleep, the pause before a command
     * is repeated, or the deadline. A wait without a timeout has no timer. Returns when this work has ended;
     * {@link #awaitHandled()} then reports its failures.
     *
     * @throws IllegalStateException if the application has no store
     */
    public void makeDue() {
        OpenTransaction.refuse("makeDue()");
        if (tables == null)
            throw new IllegalStateException(
                    "makeDue() has nothing to do: without a store, no work waits for its time.");
        settling.awaitRest();
        tables.startTimeouts();
        settling.awaitRest();
        broker.beginRound();
        tables.makeDue();
        settling.awaitRest();
    }

    /**
     * Returns the data of all messages that the application has published, as {@link #published(Class)} does. An event
     * that is no record is in an {@link EventClass.Carrier}; {@code published(Object.class)} returns the event itself.
     */
    public List<Record> published() {
        return published(Object.class).stream().map(EventClass.Carrier::wrap).toList();
    }

    /**
     * Returns the data of the events, commands or replies that the application has published during this test, in the
     * order of its calls. Waits and fails first as {@link #awaitHandled()} does, so an empty list is final.
     *
     * <p>Inside a transaction, the list includes the messages that a commit would publish. No handler gets those.
     *
     * @param type a record or an event class of the application, or a sealed interface of these
     */
    public <T> List<T> published(Class<T> type) {
        return publishedMessages(type).stream().map(Message::data).toList();
    }

    /** Returns the messages of {@link #published(Class)} with their attributes, such as id and correlation. */
    @SuppressWarnings("unchecked") // the filter checks the data
    public <T> List<Message<T>> publishedMessages(Class<T> type) {
        boolean hasNoName = type.isAssignableFrom(Record.class)
                || eventClasses.all().stream().anyMatch(each -> each.javaClass().isAssignableFrom(type));
        var wanted = hasNoName ? MessageTypes.of() : eventClasses.resolve(List.of(type));
        var uncommitted = OpenTransaction.messageIds(tables);
        settling.awaitSuccess();
        var all = broker.published(uncommitted);
        for (var message : all)
            if (wanted.named(message.type()) != null && !type.isInstance(message.data()))
                throw new IllegalArgumentException("The application publishes " + message.type() + " as "
                        + message.data().getClass().getName() + ". Ask for that class, not for " + type.getName()
                        + ".");
        return all.stream()
                .filter(message -> type.isInstance(message.data()))
                .map(message -> (Message<T>) message)
                .toList();
    }

    /** Parallel tests of one context take turns, because they share its queues and tables. */
    void beginTest() {
        turn.acquireUninterruptibly();
        settling.clear();
    }

    void endTest() {
        try {
            settling.clear();
        } finally {
            turn.release();
        }
    }
}
