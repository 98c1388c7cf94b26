package dev.tidings.kafka.internal.client;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * The replicas and the settings of a topic.
 *
 * @param values empty if the user may not read the settings
 */
public record TopicSettings(Topic topic, List<TopicPartitionInfo> partitions, Map<String, String> values) {
    private static final int WANTED_REPLICAS = 3;

    /** Leaves out topics that do not exist, or that the user may not describe. */
    public static Map<String, TopicSettings> read(Admin admin, Collection<String> names) {
        var settings = admin.describeConfigs(
                        names.stream().map(TopicSettings::resource).toList())
                .values();
        var all = new TreeMap<String, TopicSettings>();
        admin.describeTopics(names).topicNameValues().forEach((name, call) -> {
            var found = unlessRefused(call);
            if (found == null) return;
            var config = unlessRefused(requireNonNull(settings.get(resource(name))));
            var values = new HashMap<String, String>();
            if (config != null)
                for (var entry : config.entries()) if (entry.value() != null) values.put(entry.name(), entry.value());
            var topic = new Topic(
                    name, found.topicId().toString(), found.partitions().size());
            all.put(name, new TopicSettings(topic, found.partitions(), values));
        });
        return all;
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private static <T> @Nullable T unlessRefused(Future<T> call) {
        try {
            return Calls.answer(call);
        } catch (UnknownTopicOrPartitionException | AuthorizationException e) {
            return null;
        }
    }

    public boolean hasPolicy(String policy) {
        return values.getOrDefault("cleanup.policy", "").contains(policy);
    }

    /** Returns -1 if the setting is unknown. */
    public long number(String name) {
        return Long.parseLong(values.getOrDefault(name, "-1"));
    }

    /** Returns why the failure of one node could lose confirmed records, or stop the topic. */
    public List<String> weaknesses(int nodes) {
        int replicas = partitions.stream()
                .mapToInt(each -> each.replicas().size())
                .min()
                .orElse(0);
        long behind = partitions.stream()
                .filter(each -> each.isr().size() < each.replicas().size())
                .count();
        boolean isUnflushed = number("flush.messages") > 1;
        var found = new ArrayList<String>();
        if (replicas < Math.min(nodes, WANTED_REPLICAS))
            found.add("its replication factor is " + replicas + " in a cluster of " + nodes + " nodes");
        else if (replicas == 1 && isUnflushed) found.add("it has one replica, and flush.messages is not 1");
        if (replicas > 1 && isUnflushed && number("min.insync.replicas") == 1)
            found.add("min.insync.replicas is 1, so one node alone may confirm a record");
        if (behind > 0) found.add("replicas are out of sync in " + behind + " of " + partitions.size() + " partitions");
        return found;
    }
}
