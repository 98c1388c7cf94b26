package dev.tidings.internal.consumer;

import dev.tidings.internal.codec.Codecs;
import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.consumer.concurrency.FairQueue;
import dev.tidings.internal.consumer.concurrency.Gates;
import dev.tidings.internal.consumer.concurrency.IsolationGate;
import dev.tidings.internal.consumer.concurrency.PauseGate;
import dev.tidings.internal.consumer.concurrency.RateGate;
import dev.tidings.internal.consumer.concurrency.Stopping;
import dev.tidings.internal.consumer.failure.DeadLetterQueue;
import dev.tidings.internal.consumer.failure.FailureClassifier;
import dev.tidings.internal.consumer.failure.FailureSink;
import dev.tidings.internal.consumer.failure.OwnParts;
import dev.tidings.internal.consumer.failure.RepeatedFailures;
import dev.tidings.internal.consumer.failure.RetryingSink;
import dev.tidings.internal.consumer.failure.StoreFailureSink;
import dev.tidings.internal.consumer.intake.BareMessages;
import dev.tidings.internal.consumer.intake.CodedBodies;
import dev.tidings.internal.consumer.intake.Deduplication;
import dev.tidings.internal.consumer.intake.FetchedMessages;
import dev.tidings.internal.consumer.intake.Followers;
import dev.tidings.internal.consumer.intake.ForeignRecords;
import dev.tidings.internal.consumer.intake.IdempotentReceiver;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.consumer.intake.MessageReader;
import dev.tidings.internal.consumer.intake.PeerSubjects;
import dev.tidings.internal.consumer.intake.Postponement;
import dev.tidings.internal.consumer.intake.Predecessors;
import dev.tidings.internal.consumer.intake.QueueOrder;
import dev.tidings.internal.consumer.intake.RawMessages;
import dev.tidings.internal.consumer.intake.ReturnReader;
import dev.tidings.internal.consumer.intake.StoredCopies;
import dev.tidings.internal.consumer.intake.UnhandledCopies;
import dev.tidings.internal.consumer.pipeline.AttemptReport;
import dev.tidings.internal.consumer.pipeline.HandlerCalls;
import dev.tidings.internal.consumer.pipeline.HandlerRunner;
import dev.tidings.internal.consumer.pipeline.Handlers;
import dev.tidings.internal.consumer.pipeline.Pipeline;
import dev.tidings.internal.consumer.pipeline.QueueKind;
import dev.tidings.internal.monitoring.Listeners;
import dev.tidings.internal.recurring.TickTurns;
import dev.tidings.internal.subscription.HandledTypes;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.transaction.ConnectionLimiter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the consumer of each subscription. All choices between the kinds of queue are made here. */
final class ConsumerFactory {

    private final Consumers.Parts parts;
    private final Consumers.@Nullable StorePorts store;
    private final IsolationGate isolation;
    final ConnectionLimiter limiter;
    // Of the consumers that were built so far.
    final List<ReturnReader> returnReaders = new ArrayList<>();
    final Map<String, Inlet> inlets = new HashMap<>();
    final Map<String, MessageReader> readers = new HashMap<>();
    final Map<String, FetchedMessages> fetched = new HashMap<>();

    /**
     * The choices for one queue.
     *
     * @param batch the most messages in one transaction
     * @param comesBack whether the sink takes failed messages to the store
     */
    private record Setup(
            Source source,
            QueueKind kind,
            StoredCopies copies,
            TickTurns ticks,
            int batch,
            boolean comesBack,
            RetryingSink failures) {}

    ConsumerFactory(Consumers.Parts parts, Consumers.@Nullable StorePorts store) {
        this.parts = parts;
        this.store = store;
        this.isolation = new IsolationGate(parts.environment());
        int reserved = store == null ? 1 : 2; // a store keeps one connection to listen
        this.limiter = new ConnectionLimiter(
                parts.unitOfWork().poolSize(), reserved + parts.broker().heldConnections(), parts.environment());
    }

    QueueConsumer consumerOf(QueueSubscription subscription) {
        var queue = subscription.queue();
        var environment = parts.environment();
        var handled = subscription.handledTypes(parts.exchanges());
        var gates = gatesOf(subscription);
        var bare = BareMessages.of(subscription, handled, parts.types(), parts.format(), environment);
        var raw = RawMessages.of(queue, subscription.patterns(), parts.format());
        var records = new ForeignRecords(subscription.isOrdered());
        var subjects = PeerSubjects.of(subscription);
        var coded = CodedBodies.of(subscription, new Codecs(parts.limits(), environment));
        var reader = new MessageReader(parts.format(), handled, parts.limits(), bare, raw, records, subjects, coded);
        readers.put(queue, reader);

        var waiting = new FairQueue<InboundMessage>(
                ConsumerFactory::isRetry, subscription.concurrency(), environment::nanoTime);
        var setup = store == null || subscription.isBroadcast()
                ? withoutStore(subscription, gates)
                : withStore(subscription, store, reader, waiting, gates);
        var kind = setup.kind();
        var order = setup.copies() instanceof UnhandledCopies stored ? stored.order() : QueueOrder.NONE;
        var pipeline = pipelineOf(subscription, handled, kind.deduplication());
        var processor = new MessageProcessor(
                gates,
                type -> raw != null || handled.types().named(type) != null,
                new HandlerRunner(pipeline, kind.rules(), setup.copies(), setup.ticks()),
                pipeline.report(),
                classifierOf(subscription, setup.comesBack(), gates),
                setup.failures(),
                new Postponement(setup.copies(), kind.deduplication()));
        var batches = kind.rules().batchesOf(setup.batch(), pipeline);
        return new QueueConsumer(
                subscription,
                parts.broker(),
                new QueueConsumer.Parts(
                        setup.source(),
                        setup.copies(),
                        reader,
                        waiting,
                        kind,
                        gates,
                        batches,
                        processor,
                        new QueueConsumer.OrderParts(
                                order,
                                new QueueTurn(queue, order, parts.broker(), environment),
                                setup.copies() instanceof UnhandledCopies stored ? stored.followers() : null)),
                environment);
    }

    /** A follower has not failed, so it shares the places of fresh messages. */
    private static boolean isRetry(InboundMessage message) {
        var claim = message.claim();
        return claim != null && !claim.isFollower();
    }

    /** Each message is handled at least once, and alone. A broadcast has no dead letters. */
    private Setup withoutStore(QueueSubscription subscription, Gates gates) {
        var kind = new QueueKind(StoredCopies.NONE::begin, QueueKind.Rules.USUAL);
        var ticks = new TickTurns(null, false, parts.unitOfWork(), parts.environment());
        if (subscription.isBroadcast()) {
            var broadcast = new Broadcast(subscription, parts.broker(), parts.environment());
            var failures = new RetryingSink(broadcast, gates.stopping(), Listeners.NONE);
            return new Setup(broadcast, kind, StoredCopies.NONE, ticks, 1, false, failures);
        }
        var failures = reporting(sinkAtBroker(subscription), subscription, gates);
        return new Setup(inletOf(subscription), kind, StoredCopies.NONE, ticks, 1, false, failures);
    }

    private Setup withStore(
            QueueSubscription subscription,
            Consumers.StorePorts store,
            MessageReader reader,
            FairQueue<InboundMessage> waiting,
            Gates gates) {
        var unhandled = store.unhandled();
        var returns = new ReturnReader(subscription, unhandled.returns(), reader, gates, parts.environment());
        returns.holdWhile(() -> store.cursors().holdsStored(subscription.queue()));
        returnReaders.add(returns);
        var predecessors = subscription.followsLinks()
                ? new Predecessors(
                        subscription, store.order(), parts.broker().admin().routing(), store.memory(), store.cursors())
                : null;
        var order =
                new QueueOrder(subscription.ordering(), subscription.isOrdered(), subscription.types(), predecessors);
        var followers = new Followers(order, store.followers(), returns, gates.stopping(), parts.environment());
        var copies = new UnhandledCopies(order, unhandled, returns, followers, parts.unitOfWork());
        fetched.put(subscription.queue(), new FetchedMessages(reader, copies, store.followers()));
        boolean looksAhead = subscription.batch() == 1 && !subscription.isOrdered();
        Deduplication usual = subscription.isOnce()
                ? new IdempotentReceiver(
                        subscription,
                        store.memory(),
                        copies,
                        parts.unitOfWork(),
                        most -> looksAhead ? waiting.peekFresh(most) : List.of())
                : copies::begin;
        var kind = subscription.isOwn()
                ? store.ownKinds().apply(subscription.queue(), usual)
                : new QueueKind(usual, QueueKind.Rules.USUAL);
        var sink = new StoreFailureSink(unhandled.messages(), returns, sinkAtBroker(subscription), order, followers);
        return new Setup(
                inletOf(subscription),
                kind,
                copies,
                new TickTurns(store.recurrences(), subscription.isOnce(), parts.unitOfWork(), parts.environment()),
                subscription.batch(),
                true,
                reporting(sink, subscription, gates));
    }

    private Inlet inletOf(QueueSubscription subscription) {
        var inlet = new Inlet(subscription, parts.broker());
        inlets.put(subscription.queue(), inlet);
        return inlet;
    }

    private Pipeline pipelineOf(QueueSubscription subscription, HandledTypes handled, Deduplication deduplication) {
        var queue = subscription.queue();
        var handlers = new Handlers(
                handled, subscription, store == null ? null : store.answers(), parts.format(), parts.types());
        boolean isOnce = store != null && (subscription.isOnce() || subscription.isOwn());
        var calls = callsOf(queue, subscription.timeout()).limitedBy(limiter, isOnce);
        if (subscription.isOnPlatformThreads()) calls = calls.onPlatformThreads();
        var report = new AttemptReport(queue, parts.listeners(), parts.counts().of(queue), parts.environment());
        return new Pipeline(
                queue, deduplication, handlers, calls, parts.tracing(), report, FailureClassifier::isOwnOutage);
    }

    private FailureClassifier classifierOf(QueueSubscription subscription, boolean comesBack, Gates gates) {
        var check = callsOf(subscription.queue(), OwnParts.ANSWERS_WITHIN);
        var own = new OwnParts(
                parts.broker(), store == null ? null : store.memory().inbox(), check, parts.environment());
        var repeated = new RepeatedFailures(own, subscription.concurrency());
        return new FailureClassifier(
                subscription.retryPolicy(), comesBack, repeated, gates.stopping(), parts.environment());
    }

    private HandlerCalls callsOf(String queue, @Nullable Duration timeout) {
        return new HandlerCalls(queue, parts.unitOfWork(), parts.watch(), timeout, parts.environment());
    }

    private Gates gatesOf(QueueSubscription subscription) {
        var stopping = new Stopping(parts.environment());
        var breaker = new BreakerGate(
                subscription.queue(),
                subscription.circuitBreaker(),
                FailureClassifier::isOwnOutage,
                stopping,
                parts.environment());
        var pause = new PauseGate(stopping, store != null);
        var rate = new RateGate(subscription.maxPerSecond(), stopping, parts.environment());
        return new Gates(stopping, pause, rate, breaker, isolation);
    }

    private RetryingSink reporting(FailureSink sink, QueueSubscription subscription, Gates gates) {
        var counts = parts.counts().of(subscription.queue());
        FailureSink counting = (message, failure) -> {
            sink.store(message, failure);
            if (failure.retryAfter() == null) counts.parked();
        };
        return new RetryingSink(counting, gates.stopping(), parts.listeners());
    }

    private FailureSink sinkAtBroker(QueueSubscription subscription) {
        return new DeadLetterQueue(parts.broker(), subscription.deadLetterQueue(), parts.environment());
    }
}
