package dev.tidings.kafka.internal.cluster;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.broker.HostedService;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.ClientSettings;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.registry.OwnEntries;
import dev.tidings.kafka.internal.registry.RegistryLog;
import dev.tidings.kafka.internal.registry.RegistryTable;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the registry in the shared topic if the user may write there, and otherwise in the service's database. Beside the
 * topic, the database has a copy, which takes the queues to another cluster. Thread-safe.
 */
public final class RegistryKeeper {

    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);
    private static final Duration LAST_COPY_WITHIN = Duration.ofSeconds(3);
    private static final Duration REFUSAL_HOLDS = Duration.ofMinutes(1);

    private final Cluster cluster;
    private final RegistryLog registry;
    private final String name;
    private final ReentrantLock copying = new ReentrantLock();
    private final RegistryTable withoutQueues = RegistryTable.inMemory(Map.of());
    private volatile @Nullable HostedService service;
    private volatile @Nullable OwnEntries own;
    private volatile @Nullable String topicId;
    private volatile boolean isComplete = true;
    private volatile @Nullable Long refusedAt;
    private volatile boolean hasChangedPlace;

    RegistryKeeper(Cluster cluster) {
        this.cluster = cluster;
        this.registry = cluster.registryLog();
        this.name = cluster.layout().registry().name();
    }

    public void serve(HostedService hosted) {
        service = hosted;
        cluster.hosted();
        var notes = hosted.notes();
        if (notes == null || hosted.queues().isEmpty()) return;
        own = new OwnEntries(new RegistryTable(notes), cluster.layout());
        isComplete = false;
    }

    /** Returns null if no engine has introduced itself. */
    @Nullable
    HostedService service() {
        return service;
    }

    private Set<String> queues() {
        return requireNonNull(service).queues();
    }

    boolean needsTopic() {
        var hosted = service;
        return hosted == null
                || !hosted.handlesOnlyEvents()
                || (own == null && !hosted.queues().isEmpty());
    }

    /** Returns whether the registry has all that the database remembers. Until then, nobody may choose a position. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Returns whether the service can go on without the topic. Some servers tell a right only by refusing. */
    boolean evades(KafkaException failure) {
        if (needsTopic()
                || !(failure instanceof TopicAuthorizationException refusal)
                || !refusal.unauthorizedTopics().contains(name)) return false;
        refusedAt = System.nanoTime();
        return true;
    }

    /** Chooses the place, and reads it. Returns false if there is none. Only the supervisor calls it. */
    boolean open() {
        var topic = cluster.topics().known(name);
        if (topic != null && (needsTopic() || isAllowed())) openTopic(topic);
        else if (needsTopic()) return false;
        else openTable();
        return true;
    }

    /** A service without queues may never have to write. It reads the topic to find the queues for its commands. */
    private boolean isAllowed() {
        if (cluster.topics().isUnreadable(name)) return false;
        var refused = refusedAt;
        if (cluster.topics().isUnwritable(name)) return refused == null && queues().isEmpty();
        return refused == null || System.nanoTime() - refused > REFUSAL_HOLDS.toNanos();
    }

    private void openTable() {
        var entries = own;
        boolean wasShared = registry.isShared();
        registry.use(entries == null ? withoutQueues : entries.table());
        if (entries != null) {
            hasChangedPlace |= !Collections.disjoint(entries.shared(), queues());
            entries.keepHere(queues());
        }
        isComplete = true;
        if (wasShared) log.info("working without the topic {}, which only commands, sagas and requests need", name);
    }

    private void openTopic(Topic topic) {
        if (!topic.id().equals(topicId)) {
            cluster.topics().requireCompacted(name);
            if (topicId != null) registry.topic().restore();
            topicId = topic.id();
            isComplete = own == null;
        }
        var entries = own;
        if (entries != null && (!isComplete || !registry.isShared())) complete(entries, topic);
        registry.use(registry.topic());
    }

    private void complete(OwnEntries entries, Topic topic) {
        try {
            entries.table().refresh();
            hasChangedPlace |= !Collections.disjoint(entries.unshared(), queues());
            entries.share(entries.newTo(topic.id()), registry.topic(), topic.id());
            isComplete = true;
        } catch (RegistryTable.Unavailable e) { // broadcasts and requests need no database
            if (!registry.isShared()) throw e;
        } catch (RegistryTable.Refused e) {
            log.warn("{}. Grant the rights on it before a move to another cluster", Calls.reasonOf(e));
            own = null;
            isComplete = true;
        }
    }

    /** Returns whether earlier instances had other rights. They may still run, and read the other place. */
    boolean hasChangedPlace() {
        return hasChangedPlace;
    }

    /**
     * Stores that a member has taken partitions of the queue, if it identifies records by position. On a mirror, the
     * bookmark of the former member would repeat all that this one handles.
     */
    public void copyTakeOver(String queue) {
        if (own == null || !requireNonNull(service).byPosition().contains(queue)) return;
        if (registry.isShared()) registry.topic().settle();
        alone(this::copy);
    }

    /** Brings the database up to date, without waiting for it. */
    void copyLater() {
        if (own != null && isComplete && registry.isShared() && !copying.isLocked()) inBackground(this::copy);
    }

    /** Stores the positions with which the members have left. */
    public void copyLast() throws InterruptedException {
        if (own == null || !isComplete) return;
        var byPosition = requireNonNull(service).byPosition();
        var copier = inBackground(() -> {
            if (registry.isShared()) registry.topic().settle();
            copy();
            for (var queue : byPosition) new Bookmarks(cluster, queue).set();
            if (!byPosition.isEmpty()) copy();
            // These come last, because they go on without a bookmark too.
            for (var queue : queues()) if (!byPosition.contains(queue)) new Bookmarks(cluster, queue).set();
            copy();
        });
        if (!copier.join(byPosition.isEmpty() ? LAST_COPY_WITHIN : ClientSettings.PATIENCE))
            log.debug("the last positions are not stored in time");
    }

    private void copy() {
        var entries = own;
        var id = topicId;
        if (entries == null) return;
        entries.table().refresh();
        if (id == null || !registry.isShared()) return;
        registry.refresh();
        var unshared = entries.unshared(); // by an instance with fewer rights
        unshared.retainAll(queues());
        entries.share(unshared, registry.topic(), id);
        entries.copy(queues(), registry.topic(), id);
    }

    private Thread inBackground(Runnable step) {
        return Thread.ofPlatform().daemon().name("tidings-kafka-copy").start(() -> {
            try {
                alone(step);
            } catch (KafkaException | IllegalStateException e) {
                log.debug("cannot copy the bindings now: {}", Calls.reasonOf(e));
            }
        });
    }

    private void alone(Runnable step) {
        copying.lock();
        try {
            step.run();
        } finally {
            copying.unlock();
        }
    }
}
