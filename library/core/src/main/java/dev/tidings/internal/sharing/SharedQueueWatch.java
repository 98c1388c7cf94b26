package dev.tidings.internal.sharing;

import static java.util.Objects.requireNonNull;

import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.UnavailableException;
import dev.tidings.internal.background.Chore;
import dev.tidings.internal.broker.QueueReaders;
import dev.tidings.internal.broker.ReaderTag;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.store.TroubleRecords.Lease;
import dev.tidings.internal.subscription.QueueSubscription;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spi.Broker;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the queues that an instance of another store reads too. A store has no id, because a dump would copy it.
 * Instead, an instance belongs to the store in which it renews its lease.
 */
public final class SharedQueueWatch implements Chore {
    private static final Logger log = LoggerFactory.getLogger(SharedQueueWatch.class);
    private static final Duration EVERY = Duration.ofSeconds(15);

    private final QueueReaders readers;
    private final TroubleRecords store;
    private final Map<String, Supplier<ReaderTag>> own;
    private final Map<String, Trouble> troubles = new ConcurrentSkipListMap<>();

    /** The readers that have renewed their lease here. They cost no further statement. */
    private final Set<Long> siblings = new HashSet<>();

    private Map<Long, Lease> lastLeases = Map.of();
    private Set<Long> suspects = Set.of();
    private boolean isFirst = true;

    /** @param own the tags of this instance, by queue */
    SharedQueueWatch(QueueReaders readers, TroubleRecords store, Map<String, Supplier<ReaderTag>> own) {
        this.readers = readers;
        this.store = store;
        this.own = own;
    }

    /** Tags the consumers of an instance.  */
    public static SharedQueueWatch of(
            Broker broker, TroubleRecords instances, String instance, URI source, List<Subscription> subscriptions) {

        var own = new HashMap<String, Supplier<ReaderTag>>();
        for (var each : subscriptions) {
            var subscription = QueueSubscription.from(each);
            boolean isShared = subscription.identity().isShared();
            if (!subscription.isBroadcast())
                own.put(
                        subscription.queue(),
                        () -> new ReaderTag(
                                ReaderTag.keyOf(instance), isShared, source.toString(), instances.address()));
        }
        own.forEach(broker.admin().tags()::put);
        return new SharedQueueWatch(broker.admin().readers(), instances, own);
    }

    public static String remedy(String queue) {
        return "Each message reaches only one of them. Stop one service, run tidings queues forget " + queue
                + " on its database, and start it with a new queue name. Do not use formerly: it would take the other's"
                + " queue away. The waiting messages stay with the other service. Then repair what each has missed. If"
                + " sharing is meant, add shared() to the subscription, or set tidings.subscriptions.\"" + queue
                + "\".shared=true.";
    }

    /** Thread-safe. */
    public List<Trouble> troubles() {
        return List.copyOf(troubles.values());
    }

    /** The first run does nothing, so that the start has no further statement. */
    @Override
    public Duration run() {
        try {
            if (!isFirst && !own.isEmpty()) poll();
        } catch (UnavailableException e) { // other parts report the outage, which also ends the leases of siblings
            suspects = Set.of();
        }
        isFirst = false;
        return EVERY;
    }

    /** A stranger has no lease in two polls in a row. In one, it may be starting or stopping. */
    private void poll() {
        var self = own.values().iterator().next().get();
        var byQueue = readers.of(own.keySet());
        var others = byQueue.values().stream()
                .flatMap(Set::stream)
                .map(ReaderTag::instance)
                .filter(key -> key != self.instance())
                .collect(Collectors.toSet());
        if (byQueue.size() == own.size()) siblings.retainAll(others);
        var strangers = new HashSet<>(suspects);
        suspects = siblings.containsAll(others) ? Set.of() : withoutLease(others);
        strangers.retainAll(suspects);
        if (!suspects.isEmpty()) readers.introduce(self);
        byQueue.forEach((queue, tags) -> {
            if (!requireNonNull(own.get(queue)).get().isShared()) judge(queue, tags, strangers);
        });
    }

    /** A fresh copy of a database has the leases of the original, but nobody renews them there. */
    private Set<Long> withoutLease(Set<Long> others) {
        var leases = new HashMap<Long, Lease>();
        for (var lease : store.leases()) leases.put(ReaderTag.keyOf(lease.instance()), lease);
        leases.forEach((key, lease) -> {
            if (lease.end().isAfter(lastLeases.getOrDefault(key, lease).end())) siblings.add(key);
        });
        lastLeases = leases;
        return others.stream()
                .filter(key -> !siblings.contains(key) && !leases.containsKey(key))
                .collect(Collectors.toSet());
    }

    private void judge(String queue, Set<ReaderTag> tags, Set<Long> strangers) {
        var who = tags.stream()
                .filter(tag -> strangers.contains(tag.instance()))
                .map(ReaderTag::description)
                .distinct()
                .sorted()
                .toList();
        if (!who.isEmpty()) {
            var trouble = TroubleKind.QUEUE_SHARED.at(queue, 1, "is also read by " + String.join(", and by ", who));
            if (!trouble.equals(troubles.put(queue, trouble)))
                log.error("queue {} {}. {}", queue, trouble.reason(), remedy(queue));
        } else if (tags.stream().noneMatch(tag -> suspects.contains(tag.instance())) && troubles.remove(queue) != null)
            log.info("no other store reads the queue any more, queue={}", queue);
    }
}
