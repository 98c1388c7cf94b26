package dev.tidings.kafka;

import dev.tidings.internal.background.AllSteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** The clients and the knowledge of a Kafka cluster that all parts of one broker share. Thread-safe. */
final class Cluster implements AutoCloseable {
    private final ClientSettings settings;
    private final Layout layout;
    private final OnDemand<Admin> admin;
    private final RecordWriter producer;
    private final Topics topics;
    private final RegistryLog registryLog;
    private final Registry registry;
    private final Outage outage = new Outage(this);
    private final ClientState state = new ClientState();
    private final Growth growth = new Growth(this);
    private final KeyTypes keyTypes = new KeyTypes(this);
    private final Compaction compaction = new Compaction(this);

    Cluster(ClientSettings settings, Layout layout) {
        this.settings = settings;
        this.layout = layout;
        this.admin = new OnDemand<>(settings::newAdmin, client -> client.close(Duration.ZERO));
        this.producer = new RecordWriter(settings, state);
        this.topics = new Topics(admin, layout.createsTopics());
        this.registryLog = new RegistryLog(new RegistryTopic(layout.registry().name(), settings, producer));
        this.registry = new Registry(registryLog);
    }

    ClientSettings settings() {
        return settings;
    }

    Layout layout() {
        return layout;
    }

    Admin admin() {
        return admin.get();
    }

    /** Lets the next call begin with the bootstrap servers, because all nodes may have new addresses. */
    void discardAdmin() {
        admin.discard();
    }

    RecordWriter producer() {
        return producer;
    }

    Topics topics() {
        return topics;
    }

    RegistryLog registryLog() {
        return registryLog;
    }

    Registry registry() {
        return registry;
    }

    Growth growth() {
        return growth;
    }

    KeyTypes keyTypes() {
        return keyTypes;
    }

    Compaction compaction() {
        return compaction;
    }

    Outage outage() {
        return outage;
    }

    ClientState state() {
        return state;
    }

    /** Returns the existing topics that a queue reads: its own, and those that any version has bound. */
    Set<Topic> sourcesOf(String queue, BiPredicate<String, String> skips) {
        var names = new ArrayList<>(registry.topicsOf(queue));
        topics.lookUpOnce(names);
        names.removeIf(topic -> skips.test(queue, topic));
        var own = layout.topicOf(queue);
        topics.lookUpOnce(List.of(own));
        // A queue that gets only events needs no right on a topic of its own.
        if (!topics.isUnreadable(own) || (registryLog.isShared() && registry.hasTopic(own))) names.add(own);
        return topics.existing(names);
    }

    /** Returns the offsets that a group has committed. */
    Map<TopicPartition, OffsetAndMetadata> committed(String group) {
        try {
            return Calls.answer(admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        } catch (GroupIdNotFoundException e) {
            return Map.of();
        }
    }

    /** The queue's own topic stays. A later queue of the same name must not get its old records. */
    void removeQueue(String queue, Lags.Group group) {
        if (!Layout.isDeadLetters(queue))
            Calls.awaitDeletion(admin().deleteConsumerGroups(List.of(queue)).all());
        var own = layout.topicOf(queue);
        for (var lag : group.lags())
            if (lag.topic().name().equals(own))
                registry.moveCopy(queue, lag.topic(), lag.partition().partition(), lag.end());
        registry.removeQueue(queue, own);
    }

    @Override
    public void close() {
        AllSteps.run(List.of(admin::close, registryLog::close, producer::close));
    }
}
