package dev.tidings.internal.archive;

import dev.tidings.BrokerStatus;
import dev.tidings.Ordering;
import dev.tidings.Subscription;
import dev.tidings.internal.monitoring.ConsumerState;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveRecords.Evidence;
import dev.tidings.internal.store.ArchiveRecords.Progress;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Environment;
import dev.tidings.spi.QueueDepth;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells how far an instance has read its queues, so that an audit can tell a missing message from a waiting one. In
 * doubt it tells nothing.
 *
 * @param isSettled false while a queue waits for a move
 */
public record QueueProgress(
        List<Subscription> subscriptions,
        Broker broker,
        Supplier<List<ConsumerState>> consumers,
        Predicate<String> isSettled,
        Environment environment) {

    List<ArchiveRecords.Queue> now() {
        var lasting = subscriptions.stream()
                .map(QueueSubscription::from)
                .filter(each -> !each.isBroadcast())
                .toList();
        var progress = progressOf(
                lasting.stream().map(QueueSubscription::queue).filter(isSettled).toList());
        return lasting.stream()
                .map(each -> new ArchiveRecords.Queue(
                        each.queue(),
                        evidenceOf(each),
                        each.isOrdered() ? each.ordering() : Ordering.NONE,
                        each.takesLists(),
                        progress.getOrDefault(each.queue(), Progress.UNKNOWN)))
                .toList();
    }

    private static Evidence evidenceOf(QueueSubscription subscription) {
        if (subscription.identity().isShared() || subscription.bareRules().isAlways()) return Evidence.NONE;
        if (subscription.isOnce()) return Evidence.INBOX;
        return subscription.isOwn() ? Evidence.RECEIPTS : Evidence.NONE;
    }

    /** Asks the broker before the consumers, because messages move in that direction. */
    private Map<String, Progress> progressOf(List<String> queues) {
        if (queues.isEmpty() || broker.status() instanceof BrokerStatus.Disconnected) return Map.of();
        var depths = broker.depths(queues);
        var ages = depths.values().stream().anyMatch(each -> each.waiting() > 0)
                ? broker.ages(queues)
                : Map.<String, Duration>of();
        boolean hidesDeliveries = broker.capabilities().contains(Broker.Capability.SHARED_MESSAGES);
        var all = new HashMap<String, Progress>();
        for (var consumer : consumers.get()) {
            var depth = depths.get(consumer.queue());
            if (depth != null)
                all.put(
                        consumer.queue(),
                        new Progress(
                                broker.conditions().isEmpty(),
                                behind(consumer, depth, ages.get(consumer.queue())),
                                hidesDeliveries ? depth.consumers() : 0));
        }
        return all;
    }

    /** A queue without a leader looks empty, and has no consumers. */
    private @Nullable Duration behind(ConsumerState consumer, QueueDepth depth, @Nullable Duration oldestWaiting) {
        var now = environment.now();
        if (consumer.isShut()
                || depth.consumers() == 0
                || consumer.held().stream().anyMatch(each -> each.published(now) == null)) return null;
        var held = consumer.longestWait(now);
        if (oldestWaiting != null) return Collections.max(List.of(held, oldestWaiting));
        boolean holdsOldest =
                !consumer.held().isEmpty() && broker.capabilities().contains(Broker.Capability.QUEUE_ORDER);
        return depth.waiting() == 0 || holdsOldest ? held : null;
    }
}
