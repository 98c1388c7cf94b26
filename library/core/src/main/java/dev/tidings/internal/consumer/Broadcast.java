package dev.tidings.internal.consumer;

import dev.tidings.Backoff;
import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.internal.background.AllSteps;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.consumer.failure.FailureSink;
import dev.tidings.internal.consumer.intake.InboundMessage;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.subscription.RetryPolicy;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Environment;
import dev.tidings.spi.TemporaryConsumer;
import dev.tidings.spi.Topology;
import dev.tidings.spi.store.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The temporary queue of a broadcast subscription. It tells the application each time that messages may be missing:
 * when the queue is new, and when a message has failed. Thread-safe.
 */
final class Broadcast implements Source, FailureSink {

    private static final Logger log = LoggerFactory.getLogger(Subscription.class);

    private static final Duration FIRST_QUEUE = Duration.ofSeconds(5);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);
    private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

    private final String queue;
    private final Set<Topology.Binding> bindings;
    private final List<Runnable> whenMissed;
    private final Broker broker;
    private final Environment environment;
    private final BackgroundTask task;
    private final AtomicBoolean hasMissed = new AtomicBoolean();
    private final CountDownLatch firstTold = new CountDownLatch(1);
    private volatile boolean isConsumed; // not before the end of a pause

    Broadcast(QueueSubscription subscription, Broker broker, Environment environment) {
        this.queue = subscription.queue();
        this.bindings = subscription.topology().bindings();
        this.whenMissed = subscription.reach().whenMissed();
        this.broker = broker;
        this.environment = environment;
        this.task = BackgroundTask.of(
                queue + "-missed", environment, new FailurePauses(FIRST_PAUSE, LONGEST_PAUSE), this::tell);
    }

    /**
     * Call it when all settings are known, because a retry may have a delay until a later setting removes it.
     *
     * @throws ConfigurationException if a setting cannot hold for a broadcast
     */
    static void requireFit(QueueSubscription subscription) {
        if (subscription.isOrdered())
            throw unfit(subscription, "ordered", "an order needs the store. Use concurrency(1) instead");
        if (subscription.batch() > 1)
            throw unfit(
                    subscription,
                    subscription.handlers().takesLists() ? "a handler that takes a list" : "batched",
                    "a batch needs the inbox. Remove one");
        if (!subscription.answers().isEmpty())
            throw unfit(
                    subscription,
                    "answer",
                    "every instance would reply. Keep the command on this queue, and give the broadcast another name");
        if (hasDelay(subscription.retryPolicy()))
            throw unfit(
                    subscription,
                    "a retry with a delay",
                    "the message would wait in the store, where any instance takes it. Use immediate attempts:"
                            + " Backoff.none().attempts(3).immediately(2)");
    }

    /** The default is no choice of the application. Without a store, it means one attempt. */
    @SuppressWarnings("ReferenceEquality") // an equal backoff is a choice
    private static boolean hasDelay(RetryPolicy policy) {
        return (policy.usual() != RetryPolicy.DEFAULT.usual() && hasDelay(policy.usual()))
                || policy.rules().stream().anyMatch(rule -> hasDelay(rule.backoff()));
    }

    private static boolean hasDelay(Backoff backoff) {
        return backoff.attempts() - 1 > backoff.immediate();
    }

    private static ConfigurationException unfit(QueueSubscription subscription, String setting, String why) {
        return new ConfigurationException("Subscription " + subscription.queue() + ": broadcast and " + setting
                + " exclude each other, because " + why + ".");
    }

    @Override
    public Broker.Consumption consume(int prefetch, boolean isInOrder, Consumer<Delivery> receiver) {
        isConsumed = true;
        task.start();
        return broker.consumeTemporary(queue, bindings, prefetch, new TemporaryConsumer() {
            @Override
            public void created(String address) {
                log.info("broadcast begins, queue={} address={}; earlier messages are missed", queue, address);
                missed();
            }

            @Override
            public void delivered(Delivery delivery) {
                receiver.accept(delivery);
            }

            @Override
            public void lost(String address) {} // a cache that is cleared now could fill again before the next queue
        });
    }

    /** Waits up to five seconds, so that the instance usually gets each message that follows its start. */
    @Override
    public void awaitQueue() {
        try {
            if (isConsumed && broker.takesMessages()) environment.await(firstTold, FIRST_QUEUE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void stop() {
        task.stop();
    }

    /** Drops the message. Nobody could replay it, because its queue ends with this instance. */
    @Override
    public void store(InboundMessage message, Failure failure) {
        log.error("broadcast message dropped, {}: {}: {}", message, failure.reason(), failure.detail());
        missed();
        message.done();
    }

    private void missed() {
        hasMissed.set(true);
        task.wake();
    }

    /** One call covers all gaps before its beginning. After an exception, the task calls again. */
    private Duration tell() {
        if (!hasMissed.getAndSet(false)) return UNTIL_WOKEN;
        boolean isTold = false;
        try {
            AllSteps.run(whenMissed);
            isTold = true;
            return UNTIL_WOKEN;
        } finally {
            if (!isTold) hasMissed.set(true);
            firstTold.countDown();
        }
    }
}
