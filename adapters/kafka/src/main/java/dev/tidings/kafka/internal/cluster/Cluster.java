package dev.tidings.kafka.internal.cluster;

import dev.tidings.internal.background.AllSteps;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.client.ClientSettings;
import dev.tidings.kafka.internal.client.ClientState;
import dev.tidings.kafka.internal.client.Layout;
import dev.tidings.kafka.internal.client.OnDemand;
import dev.tidings.kafka.internal.client.RecordWriter;
import dev.tidings.kafka.internal.client.Topic;
import dev.tidings.kafka.internal.client.Topics;
import dev.tidings.kafka.internal.registry.Registry;
import dev.tidings.kafka.internal.registry.RegistryLog;
import dev.tidings.kafka.internal.registry.RegistryTopic;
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
public final class Cluster implements AutoCloseable {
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
    private volatile boolean isHosted;

    public Cluster(ClientSettings settings, Layout layout) {
        this.settings = settings;
        this.layout = layout;
        this.admin = new OnDemand<>(settings::newAdmin, client -> client.close(Duration.ZERO));
        this.producer = new RecordWriter(settings, state);
        this.topics = new Topics(admin, layout.createsTopics());
        this.registryLog = new RegistryLog(new RegistryTopic(layout.registry().name(), settings, producer));
        this.registry = new Registry(registryLog);
    }

    public ClientSettings settings() {
        return settings;
    }

    /** Returns whether an instance of Tidings uses this client, and no tool or test. */
    public boolean isHosted() {
        return isHosted;
    }

    void hosted() {
        isHosted = true;
    }

    public Layout layout() {
        return layout;
    }

    public Admin admin() {
        return admin.get();
    }

    /** Lets the next call begin with the bootstrap servers, because all nodes may have new addresses. */
    public void discardAdmin() {
        admin.discard();
    }

    RecordWriter producer() {
        return producer;
    }

    public Topics topics() {
        return topics;
    }

    public RegistryLog registryLog() {
        return registryLog;
    }

    public Registry registry() {
        return registry;
    }

    public Growth growth() {
        return growth;
    }

    public KeyTypes keyTypes() {
        return keyTypes;
    }

    public Compaction compaction() {
        return compaction;
    }

    public Outage outage() {
        return outage;
    }

    public ClientState state() {
        return state;
    }

    /** Returns the existing topics that a queue reads: its own, and those that any version has bound. */
    public Set<Topic> sourcesOf(String queue, BiPredicate<String, String> skips) {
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
    public Map<TopicPartition, OffsetAndMetadata> committed(String group) {
        try {
            return Calls.answer(admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        } catch (GroupIdNotFoundException e) {
            return Map.of();
        }
    }

    /** The queue's own topic stays. A later queue of the same name must not get its old records. */
    public void removeQueue(String queue, Lags.Group group) {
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
