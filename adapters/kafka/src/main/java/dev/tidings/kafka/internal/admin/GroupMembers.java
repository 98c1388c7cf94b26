package dev.tidings.kafka.internal.admin;

import dev.tidings.internal.broker.QueueReaders;
import dev.tidings.internal.broker.ReaderTag;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.kafka.internal.cluster.Cluster;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the tags of readers in the client ids of a group, because services with different prefixes share no registry. */
public record GroupMembers(Cluster cluster) implements QueueReaders {
    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    @Override
    public Map<String, Set<ReaderTag>> of(Set<String> queues) {
        if (!cluster.state().isConnected()) return Map.of();
        var tags = new HashMap<String, Set<ReaderTag>>();
        cluster.admin().describeConsumerGroups(queues).describedGroups().forEach((queue, call) -> {
            try {
                var group = Calls.answer(call);
                if (group.members().isEmpty() || isStable(group))
                    tags.put(
                            queue,
                            group.members().stream()
                                    .map(MemberDescription::clientId)
                                    .flatMap(id -> ReaderTag.in(id).stream())
                                    .collect(Collectors.toSet()));
            } catch (GroupIdNotFoundException e) {
                tags.put(queue, Set.of());
            } catch (KafkaException e) {
                log.debug("cannot list the members, queue={}: {}", queue, Calls.reasonOf(e));
            }
        });
        return tags;
    }

    /** A killed process stays a member until its session ends, but keeps its successor's rebalance open for that time. */
    @SuppressWarnings({"deprecation", "removal"}) // clients before 4.0 have no other way
    private static boolean isStable(ConsumerGroupDescription group) {
        return group.state().name().equals("STABLE");
    }
}
