package dev.tidings.internal.saga;

import dev.tidings.ConfigurationException;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.Place;
import dev.tidings.Subscription;
import dev.tidings.Transaction;
import dev.tidings.internal.consumer.pipeline.JointHandler;
import dev.tidings.internal.consumer.pipeline.QueueKind;
import dev.tidings.internal.handler.NothingToUndo;
import dev.tidings.internal.publish.BinaryHeaders;
import dev.tidings.internal.publish.StableIds;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.saga.Saga;
import dev.tidings.spi.MessageType;
import dev.tidings.spi.MessageTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
    private final TreeMap<Integer, SagaProcess<?>> versions = new TreeMap<>();

    SagaVersions(String name, SagaStore store, SagaContexts contexts) {
        this.name = name;
        this.store = store;
        this.contexts = contexts;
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
     * Returns the queues. Starts and replies need no inbox, because the state of a saga detects duplicates.
     *
     * @param mayShare false if interceptors or a context surround each transaction
     */
    List<SagaQueue> queues(boolean mayShare, VersionWaits.Parts waits) {
        var all = new ArrayList<SagaQueue>();
        var starts = starts(newest(), mayShare);
        all.add(new SagaQueue(fittedTo(waits.types(), starts.subscription()), starts.rules()));
        awaited(waits).ifPresent(events -> all.add(events.queue()));
        for (var process : versions.values()) all.add(replies(process, mayShare));
        return all;
    }

    Optional<AwaitedEvents> awaited(VersionWaits.Parts waits) {
        boolean awaits =
                all().stream().anyMatch(process -> !process.saga().awaited().isEmpty());
        return awaits ? Optional.of(new AwaitedEvents(List.copyOf(all()), waits)) : Optional.empty();
    }

    SagaProcess<?> newest() {
        return versions.lastEntry().getValue();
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

    private <S extends Record> SagaQueue starts(SagaProcess<S> newest, boolean mayShare) {
        return starts(newest, newest.saga().start(), mayShare);
    }

    private <E, S extends Record> SagaQueue starts(
            SagaProcess<S> newest, SagaDefinition.Start<E, S> start, boolean mayShare) {
        Function<Executor, MessageHandler<E>> begin =
                logging -> (message, tx) -> begin(newest, start, message, tx, logging);
        var subscription = QueueSubscription.of(SagaQueues.starts(name))
                .own()
                .atLeastOnce()
                .on(start.event(), begin.apply(Runnable::run));
        return queueOf(subscription, newest, mayShare, new StartBatch<>(start, begin));
    }

    /** A local step is a handler of the application. It may be slow, or lock rows, so it keeps its own transaction. */
    private static SagaQueue queueOf(
            Subscription subscription, SagaProcess<?> process, boolean mayShare, JointHandler handler) {
        return !mayShare || process.saga().steps().leaves().anyMatch(Node.LocalStep.class::isInstance)
                ? new SagaQueue(subscription, QueueKind.Rules.USUAL)
                : new SagaQueue(subscription.concurrency(BATCHES_AT_ONCE).batched(BATCH), handler);
    }

    private <E, S extends Record> void begin(
            SagaProcess<S> newest,
            SagaDefinition.Start<E, S> start,
            Message<? extends E> message,
            Transaction tx,
            Executor logging)
            throws Exception {
        if (newest.ownSubtypes().skips(message)) return;
        var id = StableIds.Origin.ofMessage("saga " + name, message)
                .idOf(List.of(String.valueOf(start.key().apply(message.data()))));
        if (!newest.ownSubtypes().marking(() -> newest.begin(id, start, message, tx))) {
            logging.execute(() -> log.info("duplicate skipped, {}; its {} began before", message, newest.saga()));
            return;
        }

        logging.execute(() -> log.info("{} {} began with {}", newest.saga(), id, message));
    }

    private SagaQueue replies(SagaProcess<?> process, boolean mayShare) {
        Set<Class<?>> replies = new HashSet<>(Set.of(SagaTimeout.class, NothingToUndo.class));
        replies.addAll(process.replies());
        var subscription =
                QueueSubscription.of(SagaQueues.replies(process.saga())).own().atLeastOnce();
        if (!process.saga().awaited().isEmpty())
            replies.addAll(Set.of(WaitSignal.Look.class, WaitSignal.TimeIsUp.class));
        var handler = new SagaReplies(process, store, contexts);
        for (var reply : replies) subscription = subscription.on(reply, handler);
        return queueOf(subscription, process, mayShare, new ReplyBatch(store, handler::replied));
    }
}
