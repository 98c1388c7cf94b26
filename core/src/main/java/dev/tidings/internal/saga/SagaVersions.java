package dev.tidings.internal.saga;

import static java.util.Objects.requireNonNull;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Place;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.internal.consumer.QueueSubscription;
import dev.tidings.internal.consumer.pipeline.JointHandler;
import dev.tidings.internal.consumer.pipeline.KeptContext;
import dev.tidings.internal.consumer.pipeline.NothingToUndo;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.publish.UnitOfWork;
import dev.tidings.internal.saga.SagaEvent.Sent;
import dev.tidings.saga.Saga;
import dev.tidings.spi.InvalidMessageException;
import dev.tidings.spi.InvalidMessageException.Reason;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import dev.tidings.spi.store.SagaStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All versions of one saga. An instance ends under the version with which it began; the highest version begins new
 * ones. Thread-safe.
 */
final class SagaVersions {

    private static final Logger log = LoggerFactory.getLogger(Saga.class);

    /** Messages in one transaction. */
    private static final int BATCH = 16;

    /** Batches wait only for the database. More threads would make them smaller, and then wait for connections. */
    private static final int BATCHES_AT_ONCE = 4;

    private final String name;
    private final SagaStore store;
    private final SagaContexts contexts;
    private final TimeOrderedIds ids;
    private final TreeMap<Integer, SagaProcess<?>> versions = new TreeMap<>();

    SagaVersions(String name, SagaStore store, SagaContexts contexts, TimeOrderedIds ids) {
        this.name = name;
        this.store = store;
        this.contexts = contexts;
        this.ids = ids;
    }

    void add(SagaProcess<?> process) {
        if (versions.putIfAbsent(process.saga().version(), process) != null)
            throw new ConfigurationException(
                    "Two definitions of " + process.saga() + ". Give the changed definition a higher version.");
    }

    Collection<SagaProcess<?>> all() {
        return versions.values();
    }

    /** Returns null if this application does not have the version. */
    @Nullable
    SagaProcess<?> of(int version) {
        return versions.get(version);
    }

    /** Returns a version that this application must have. */
    SagaProcess<?> require(int version) {
        var process = versions.get(version);
        if (process == null) throw new IllegalStateException("saga " + name + " has no version " + version + " here");
        return process;
    }

    /**
     * Returns subscriptions without an inbox, because the state of a saga detects duplicates.
     *
     * @param mayShare false if interceptors or a context surround each transaction
     */
    List<Subscription> subscriptions(boolean mayShare, MessageTypes types) {
        var all = new ArrayList<Subscription>();
        all.add(fittedTo(types, starts(versions.lastEntry().getValue(), mayShare)));
        for (var process : versions.values()) all.add(replies(process, mayShare));
        return all;
    }

    /** The publisher of an event class may still use Spring AMQP. The saga's key detects its duplicates. */
    private Subscription fittedTo(MessageTypes types, Subscription starts) {
        var events = types.resolve(starts.handled()).all();
        for (var event : events)
            if (!event.isBound() && !event.routingKey().equals(starts.queue()))
                throw new ConfigurationException("Saga " + name + " begins with " + event.name()
                        + ", which goes straight to the queue " + event.routingKey() + ". Give the event an exchange.");
        return events.stream().anyMatch(MessageType::isEventClass)
                ? starts.typeFrom(Place.header(BinaryHeaders.TYPE_ID))
                : starts;
    }

    private <S extends Record> Subscription starts(SagaProcess<S> newest, boolean mayShare) {
        return starts(newest, newest.saga().start(), mayShare);
    }

    private <E, S extends Record> Subscription starts(
            SagaProcess<S> newest, SagaDefinition.Start<E, S> start, boolean mayShare) {
        Function<Executor, MessageHandler<E>> begin =
                logging -> (message, tx) -> begin(newest, start, message, tx, logging);
        var subscription = QueueSubscription.of(SagaQueues.starts(name))
                .atLeastOnce()
                .on(start.event(), begin.apply(Runnable::run));
        return mayShare ? batched(subscription, newest, new StartBatch<>(start, begin)) : subscription;
    }

    /** A local step is a handler of the application. It may be slow, or lock rows, so it keeps its own transaction. */
    private static Subscription batched(QueueSubscription subscription, SagaProcess<?> process, JointHandler handler) {
        if (process.saga().steps().leaves().anyMatch(Node.LocalStep.class::isInstance)) return subscription;
        return subscription.concurrency(BATCHES_AT_ONCE).batched(BATCH, handler);
    }

    private <E, S extends Record> void begin(
            SagaProcess<S> newest,
            SagaDefinition.Start<E, S> start,
            Message<? extends E> message,
            Transaction tx,
            Executor logging)
            throws Exception {
        var id = ids.next();
        if (!newest.begin(id, start, message, tx)) {
            logging.execute(() -> log.info("duplicate skipped, {}; its {} began before", message, newest.saga()));
            return;
        }
        contexts.keep(id, message, tx);
        logging.execute(() -> log.info("{} {} began with {}", newest.saga(), id, message));
    }

    private Subscription replies(SagaProcess<?> process, boolean mayShare) {
        Set<Class<?>> replies = new HashSet<>(Set.of(SagaTimeout.class, NothingToUndo.class));
        replies.addAll(process.replies());
        var subscription =
                QueueSubscription.of(SagaQueues.replies(process.saga())).atLeastOnce();
        for (var reply : replies) subscription = subscription.on(reply, new Replies(process));
        var batch = new ReplyBatch(store, (locked, reply, tx, logging) -> replied(process, locked, reply, tx, logging));
        return mayShare ? batched(subscription, process, batch) : subscription;
    }

    /** Handles the replies to one version, each in the context of its saga. */
    private final class Replies implements MessageHandler<Object>, KeptContext {

        private final SagaProcess<?> process;

        Replies(SagaProcess<?> process) {
            this.process = process;
        }

        @Override
        public <T> Message<T> restored(Message<T> reply, UnitOfWork unitOfWork) throws Exception {
            var address = ReturnAddress.of(reply);
            return address == null ? reply : contexts.restored(reply, id(address), unitOfWork);
        }

        @Override
        public void on(Message<Object> reply, Transaction tx) throws Exception {
            replied(process, reply, tx);
        }
    }

    private void replied(SagaProcess<?> process, Message<?> message, Transaction tx) throws Exception {
        var address = ReturnAddress.of(message);
        if (address == null) throw invalid("the reply does not name its saga");
        replied(process, store.lock(tx.connection(), id(address)), message, tx, Runnable::run);
    }

    private void replied(
            SagaProcess<?> process,
            SagaStore.@Nullable Locked locked,
            Message<?> message,
            Transaction tx,
            Executor logging)
            throws Exception {
        var address = requireNonNull(ReturnAddress.of(message));
        if (locked == null || !process.isOf(locked.saga())) {
            logging.execute(() -> log.info("reply ignored, {}; there is no saga {}", message, address.saga()));
            return;
        }
        process.requireSteps(locked.saga()); // first, or the reply to a missing step would look invalid
        if (message.data() instanceof SagaTimeout timeout
                && process.defersDeadline(locked.saga(), address, timeout, tx)) {
            log.info(
                    "deadline deferred, {}; earlier replies to {} {} come first", message, process.saga(), id(address));
            return;
        }
        var after = process.advance(
                locked.saga(), cause(process, address, message), cause(message, address), message.id(), tx);
        if (after == null)
            logging.execute(() -> log.info(
                    "reply ignored, {}; it is late or a duplicate for {} {}", message, process.saga(), address.saga()));
        else logging.execute(() -> SagaLog.moved(locked.saga(), after, message));
    }

    private static SagaEvent cause(SagaProcess<?> process, ReturnAddress address, Message<?> message) {
        var sent = new Sent(address.step(), address.attempt(), address.undoes());
        if (message.data() instanceof SagaTimeout(var wholeSaga, var ranOutAt))
            return wholeSaga ? new SagaEvent.DeadlinePassed() : new SagaEvent.TimedOut(sent, ranOutAt);
        var reply = (Record) requireNonNull(message.data());
        if (!process.isAnswer(sent, reply))
            throw invalid(message.type() + " does not answer step " + sent.step() + " of " + process.saga());
        return new SagaEvent.Replied(sent, reply);
    }

    private static String cause(Message<?> message, ReturnAddress address) {
        if (!(message.data() instanceof SagaTimeout timeout)) return message.type();
        return timeout.wholeSaga()
                ? "the deadline"
                : "no answer to command " + address.attempt() + " of " + address.step();
    }

    private static UUID id(ReturnAddress address) {
        try {
            return UUID.fromString(address.saga());
        } catch (IllegalArgumentException e) {
            throw new InvalidMessageException(Reason.INVALID_ENVELOPE, "the id of its saga is not a UUID", e);
        }
    }

    private static InvalidMessageException invalid(String why) {
        return new InvalidMessageException(Reason.INVALID_ENVELOPE, why);
    }
}
