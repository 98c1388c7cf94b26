package dev.tidings.internal.consumer;

import dev.tidings.internal.consumer.concurrency.BreakerGate;
import dev.tidings.internal.consumer.concurrency.Gates;
import dev.tidings.internal.consumer.concurrency.IsolationGate;
import dev.tidings.internal.consumer.concurrency.PauseGate;
import dev.tidings.internal.consumer.concurrency.RateGate;
import dev.tidings.internal.consumer.concurrency.Stopping;
import dev.tidings.internal.consumer.failure.BrokerFailureSink;
import dev.tidings.internal.consumer.failure.DeadLetterQueue;
import dev.tidings.internal.consumer.failure.FailureClassifier;
import dev.tidings.internal.consumer.failure.FailureClassifier.Destination;
import dev.tidings.internal.consumer.failure.FailureSink;
import dev.tidings.internal.consumer.failure.OwnParts;
import dev.tidings.internal.consumer.failure.RepeatedFailures;
import dev.tidings.internal.consumer.failure.RetryingSink;
import dev.tidings.internal.consumer.failure.StoreFailureSink;
import dev.tidings.internal.consumer.intake.BareMessages;
import dev.tidings.internal.consumer.intake.ForeignRecords;
import dev.tidings.internal.consumer.intake.IdempotentReceiver;
import dev.tidings.internal.consumer.intake.LookAhead;
import dev.tidings.internal.consumer.intake.MessageReader;
import dev.tidings.internal.consumer.intake.Postponement;
import dev.tidings.internal.consumer.intake.RawMessages;
import dev.tidings.internal.consumer.intake.ReturnReader;
import dev.tidings.internal.consumer.pipeline.AttemptReport;
import dev.tidings.internal.consumer.pipeline.BatchRunner;
import dev.tidings.internal.consumer.pipeline.HandlerCalls;
import dev.tidings.internal.consumer.pipeline.HandlerRunner;
import dev.tidings.internal.consumer.pipeline.Handlers;
import dev.tidings.internal.monitoring.Listeners;
import dev.tidings.internal.monitoring.MessageCounts;
import dev.tidings.internal.recurring.TickTurns;
import dev.tidings.internal.transaction.ConnectionLimiter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the consumer of each subscription and connects its parts. */
final class ConsumerFactory {

    private final Consumers.Parts parts;
    private final IdempotentReceiver.@Nullable Memory memory;
    private final IsolationGate isolation;
    private final ConnectionLimiter limiter;
    private final List<ReturnReader> returnReaders = new ArrayList<>();

    /** @param memory null without an inbox: messages are handled at least once */
    ConsumerFactory(Consumers.Parts parts, IdempotentReceiver.@Nullable Memory memory) {
        this.parts = parts;
        this.memory = memory;
        this.isolation = new IsolationGate(parts.environment());
        int reserved = parts.inbox() == null ? 1 : 2; // a store keeps one connection to listen
        this.limiter = new ConnectionLimiter(
                parts.unitOfWork().poolSize(), reserved + parts.broker().heldConnections(), parts.environment());
    }

    QueueConsumer consumerOf(QueueSubscription subscription) {
        var queue = subscription.queue();
        var environment = parts.environment();
        var broadcast = subscription.isBroadcast() ? new Broadcast(subscription, parts.broker(), environment) : null;
        var unhandled = broadcast == null ? parts.unhandled() : null;
        var handled = subscription.handledTypes(parts.exchanges());
        var gates = gatesOf(subscription);

        // intake
        var bare = BareMessages.of(subscription, handled, subscription.bareRules(), parts.format(), environment);
        var raw = RawMessages.of(queue, subscription.patterns(), parts.format());
        var records = new ForeignRecords(subscription.isOrdered());
        var reader = new MessageReader(parts.format(), handled, parts.limits(), bare, raw, records);
        var returns = unhandled == null
                ? null
                : new ReturnReader(subscription, unhandled.returns(), reader, gates, environment);
        if (returns != null) returnReaders.add(returns);
        var once = subscription.isOnce() ? memory : null;
        var receiver = new IdempotentReceiver(queue, subscription.ordering(), parts.unitOfWork(), once, unhandled);
        if (memory != null
                && once == null
                && subscription.isOfSaga()
                && parts.unitOfWork().hasStableIds()) receiver.keepReceipts(memory);
        var postponement = unhandled == null || (subscription.isOrdered() && !subscription.isBlocking())
                ? null
                : new Postponement(subscription.isBlocking(), once, unhandled.messages());

        // pipeline
        var handlers = Handlers.of(handled, subscription.handlings(), parts.answers(), parts.format())
                .and(subscription.handlers().byPattern(), parts.format());
        var calls = callsOf(queue, subscription.timeout()).limitedBy(limiter, once != null || subscription.isOfSaga());
        var counts = parts.counts().of(queue);
        var report = new AttemptReport(queue, parts.listeners(), counts, environment);
        var batching = new BatchRunner.Parts(receiver, handlers, calls, parts.tracing(), report);
        var joint = subscription.jointHandler();
        var ticks = new TickTurns(
                broadcast == null ? parts.recurrences() : null, once != null, parts.unitOfWork(), environment);
        var runner = new HandlerRunner(queue, batching, ticks, joint);
        var batches = (once == null && joint == null) || subscription.batch() == 1
                ? null
                : new BatchRunner(queue, batching, joint, FailureClassifier::isOwnOutage);

        // failure
        var own = new OwnParts(parts.broker(), parts.inbox(), callsOf(queue, OwnParts.ANSWERS_WITHIN), environment);
        var repeated = new RepeatedFailures(own, subscription.concurrency());
        var withoutStore = broadcast == null ? Destination.DEAD_LETTER_QUEUE : Destination.LOG;
        var classifier = new FailureClassifier(
                subscription.retryPolicy(),
                returns != null ? Destination.STORE : withoutStore,
                repeated,
                gates.stopping(),
                environment);
        var failures = broadcast == null
                ? new RetryingSink(counting(sinkOf(subscription, returns), counts), gates.stopping(), parts.listeners())
                : new RetryingSink(broadcast, gates.stopping(), Listeners.NONE); // there is no dead letter to report

        var processor = new MessageProcessor(
                gates,
                type -> raw != null || handled.types().named(type) != null,
                runner,
                report,
                classifier,
                failures,
                returns,
                postponement);
        var consumer = new QueueConsumer(
                subscription,
                parts.broker(),
                new QueueConsumer.Parts(gates, reader, returns, processor, batches, broadcast),
                environment);
        if (once != null && batches == null && !subscription.isOrdered())
            receiver.lookAhead(new LookAhead(queue, once, consumer::waiting, environment));
        return consumer;
    }

    /** Returns those of the consumers that were built so far. */
    List<ReturnReader> returnReaders() {
        return List.copyOf(returnReaders);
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
        var pause = new PauseGate(stopping, parts.pauses() != null);
        var rate = new RateGate(subscription.maxPerSecond(), stopping, parts.environment());
        return new Gates(stopping, pause, rate, breaker, isolation);
    }

    private static FailureSink counting(FailureSink sink, MessageCounts.OfQueue counts) {
        return (message, failure) -> {
            sink.store(message, failure);
            if (failure.retryAfter() == null) counts.parked();
        };
    }

    private FailureSink sinkOf(QueueSubscription subscription, @Nullable ReturnReader returns) {
        var deadLetters = new DeadLetterQueue(parts.broker(), subscription.deadLetterQueue(), parts.environment());
        var atBroker = new BrokerFailureSink(deadLetters, parts.environment());
        var unhandled = parts.unhandled();
        return unhandled == null || returns == null
                ? atBroker
                : new StoreFailureSink(unhandled.messages(), returns, atBroker, subscription.isBlocking());
    }
}
