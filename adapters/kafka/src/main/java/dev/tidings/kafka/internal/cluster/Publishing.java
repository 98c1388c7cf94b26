package dev.tidings.kafka.internal.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.records.Records;
import dev.tidings.kafka.internal.registry.Registry;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes each message, writes its record, and gives the verdict. Thread-safe. */
public final class Publishing {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final PublishOutcome CONFIRMED = new PublishOutcome.Confirmed();

    private final Cluster cluster;
    private final Registry registry;
    private final Map<String, Placing> known = new ConcurrentHashMap<>(); // to all instances, by the topic's id

    private record Placing(int partitions, @Nullable String keyType) {}

    public Publishing(Cluster cluster) {
        this.cluster = cluster;
        this.registry = cluster.registry();
    }

    public CompletionStage<PublishOutcome> publish(OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        if (!cluster.state().isConnected())
            return completedFuture(new PublishOutcome.NotSent(
                    "no connection to Kafka: " + cluster.state().status()));
        try {
            var name = message.exchange().isEmpty() ? topicOfQueue(message.routingKey()) : message.exchange();
            if (name == null) return unroutable(message);
            var topic = topicFor(message, name);
            if (topic == null)
                return completedFuture(new PublishOutcome.Refused(
                        "topic " + name + ": " + cluster.topics().whyAbsent(name)));
            if (mustRoute && !message.exchange().isEmpty() && !holds(() -> registry.routes(name, message.routingKey())))
                return unroutable(message);
            if (!holds(() -> registry.partitionsOf(topic) > 0)) registry.addTopics(List.of(topic));
            if (key != null && isRegistryStale()) cluster.registryLog().refresh();
            var placing = placingOf(topic);
            if (!placing.equals(known.get(topic.id()))) {
                awaitOtherInstances(topic);
                known.put(topic.id(), placing);
            }
            long began = System.nanoTime();
            var verdict = send(Records.outgoing(message, key, name, placing.partitions(), placing.keyType()));
            return key == null
                    ? verdict
                    : verdict.thenCompose(
                            it -> it.equals(CONFIRMED) ? unlessMoved(topic, placing, began) : completedFuture(it));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return completedFuture(new PublishOutcome.NotSent("interrupted"));
        } catch (KafkaException | IllegalStateException e) {
            return completedFuture(notSent(e));
        } catch (IllegalArgumentException | ArithmeticException e) {
            return completedFuture(new PublishOutcome.Refused(Calls.reasonOf(e)));
        }
    }

    private Placing placingOf(Topic topic) {
        return new Placing(registry.partitionsOf(topic), cluster.keyTypes().of(topic));
    }

    /** The others wait only so long for a stalled supervisor. A second is left for the clocks. */
    private boolean isRegistryStale() {
        return cluster.registryLog()
                .isOlderThan(Supervisor.readsRegistryWithin(cluster).minusSeconds(1));
    }

    /**
     * A record that arrives after its key has moved can be overtaken, because no consumer waits for it. Without a
     * confirm, it goes to the new partition too, before its followers. The producer's thread must not read the registry.
     */
    private CompletionStage<PublishOutcome> unlessMoved(Topic topic, Placing placing, long began) {
        var current = isRegistryStale()
                ? CompletableFuture.runAsync(cluster.registryLog()::refresh, Thread::startVirtualThread)
                : completedFuture(null);
        return current.thenApply(read -> placing.equals(placingOf(topic)))
                .exceptionally(failure -> false)
                .thenApply(hasStayed -> hasStayed ? CONFIRMED : unknownSince(began));
    }

    private static PublishOutcome unknownSince(long began) {
        return new PublishOutcome.Unknown(Duration.ofNanos(System.nanoTime() - began));
    }

    /** No key may move while another instance can still send its next message to the former partition. */
    private void awaitOtherInstances(Topic topic) throws InterruptedException {
        long changedAt = cluster.keyTypes().changedAt(topic);
        for (long grownAt : cluster.growth().formerSizes(topic).values()) changedAt = Math.max(changedAt, grownAt);
        long spreads = Supervisor.readsRegistryWithin(cluster).toMillis();
        Thread.sleep(Math.clamp(changedAt + spreads - System.currentTimeMillis(), 0, spreads));
    }

    /** Most queues never get a message straight to them, so their topics wait for the first one. */
    private @Nullable Topic topicFor(OutgoingMessage message, String name) {
        var queue = message.routingKey();
        if (message.exchange().isEmpty()
                && registry.hasQueue(queue)
                && cluster.topics().known(name) == null)
            cluster.topics()
                    .provide(List.of(cluster.layout()
                            .queue(queue, !registry.topicsOf(queue).isEmpty())));
        return cluster.topics().find(name);
    }

    private CompletionStage<PublishOutcome> unroutable(OutgoingMessage message) {
        if (!cluster.registryLog().isShared())
            return completedFuture(new PublishOutcome.Refused(
                    "the message needs a queue, and this service cannot see those of others. Provide the topic "
                            + cluster.layout().registry() + ", and grant Read and Write on it"));
        return completedFuture(new PublishOutcome.Unroutable(message.exchange(), message.routingKey()));
    }

    private @Nullable String topicOfQueue(String queue) {
        if (!holds(() -> registry.hasQueue(queue) || registry.topicOfTemporary(queue) != null)) return null;
        return registry.hasQueue(queue) ? cluster.layout().topicOf(queue) : registry.topicOfTemporary(queue);
    }

    /** Says no only after a fresh read of the registry. */
    private boolean holds(BooleanSupplier fact) {
        if (fact.getAsBoolean()) return true;
        cluster.registryLog().refresh();
        return fact.getAsBoolean();
    }

    private CompletionStage<PublishOutcome> send(ProducerRecord<byte[], byte[]> record) {
        var verdict = new CompletableFuture<PublishOutcome>();
        var caller = Thread.currentThread();
        var topic = record.topic();
        long began = System.nanoTime();
        cluster.producer().send(record, failure -> {
            if (failure == null) verdict.complete(CONFIRMED);
            else if (isRefusal(failure))
                verdict.complete(new PublishOutcome.Refused("topic " + topic + ": " + Calls.reasonOf(failure)));
            else if (caller.equals(Thread.currentThread()))
                verdict.complete(notSent(failure)); // it never reached the buffer
            else {
                log.debug("no confirm, topic={}: {}", topic, Calls.reasonOf(failure));
                verdict.complete(unknownSince(began));
            }
        });

        return verdict;
    }

    private static boolean isRefusal(Exception failure) {
        return failure instanceof AuthorizationException
                || failure instanceof InvalidTopicException
                || failure instanceof InvalidRecordException
                || failure instanceof InvalidTimestampException
                || failure instanceof RecordTooLargeException
                || failure instanceof RecordBatchTooLargeException;
    }

    /** The next messages must not wait one after another for a cluster that does not answer. */
    private PublishOutcome notSent(Exception failure) {
        var reason = Calls.reasonOf(failure);
        if (failure instanceof TimeoutException) cluster.state().disconnected(reason);
        return new PublishOutcome.NotSent(reason);
    }
}
