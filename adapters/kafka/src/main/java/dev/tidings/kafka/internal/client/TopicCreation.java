package dev.tidings.kafka.internal.client;

import static java.util.Objects.requireNonNull;

import dev.tidings.kafka.KafkaBroker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates topics with safe settings. It leaves those to the server that a provider refuses. */
record TopicCreation(Admin admin, int replicas) {

    static final int WANTED_REPLICAS = 3;

    private static final Logger log = LoggerFactory.getLogger(KafkaBroker.class);

    /** Returns the reason of each refusal, by topic. */
    Map<String, String> create(List<Layout.Shape> shapes) {
        var refusals = new HashMap<String, String>();
        var open = new HashMap<Layout.Shape, Map<String, String>>();
        for (var shape : shapes) open.put(shape, wishesFor(shape));
        while (!open.isEmpty()) {
            var calls = admin.createTopics(open.entrySet().stream()
                            .map(each -> topicOf(each.getKey(), each.getValue()))
                            .toList())
                    .values();
            Map.copyOf(open).forEach((shape, wishes) -> {
                var refusal = refusalOf(shape, requireNonNull(calls.get(shape.name())), wishes);
                if (refusal != null && isAboutSettings(refusal) && !wishes.isEmpty()) {
                    if (!wishes.keySet().removeIf(Calls.reasonOf(refusal)::contains)) wishes.clear();
                    return;
                }
                open.remove(shape);
                if (refusal != null) refusals.put(shape.name(), "Kafka does not create it: " + Calls.reasonOf(refusal));
            });
        }
        return refusals;
    }

    /** A confirmed record is on two nodes, or else on a disk. */
    private Map<String, String> wishesFor(Layout.Shape shape) {
        var wishes = new TreeMap<String, String>();
        wishes.put("max.message.bytes", Integer.toString(ClientSettings.LARGEST_RECORD));
        if (replicas == WANTED_REPLICAS) wishes.put("min.insync.replicas", "2");
        else wishes.put("flush.messages", "1");
        // Kafka never compacts the newest segment, and each start reads the whole registry.
        if (shape.settings().containsValue("compact")) wishes.put("segment.ms", "14400000");
        // Kafka deletes a segment only when its newest record has expired.
        var retention = shape.settings().getOrDefault("retention.ms", "-1");
        if (!retention.equals("-1")) wishes.put("segment.ms", retention);
        return wishes;
    }

    private NewTopic topicOf(Layout.Shape shape, Map<String, String> wishes) {
        var settings = new HashMap<>(wishes);
        settings.put("cleanup.policy", "delete");
        settings.putAll(shape.settings());
        return new NewTopic(shape.name(), shape.partitions(), (short) replicas).configs(settings);
    }

    private @Nullable ApiException refusalOf(Layout.Shape shape, Future<Void> call, Map<String, String> wishes) {
        try {
            Calls.answer(call);
            var dropped = wishesFor(shape);
            dropped.keySet().removeAll(wishes.keySet());
            if (dropped.isEmpty()) log.info("created topic {}, replicas={}", shape.name(), replicas);
            else
                log.warn(
                        "created topic {}, replicas={}; Kafka refuses {}, so its own values apply",
                        shape.name(),
                        replicas,
                        dropped);
        } catch (TopicExistsException e) {
            log.debug("another instance has created topic {}", shape.name());
        } catch (ApiException e) {
            if (Calls.isOutage(e)) throw e;
            return e;
        }
        return null;
    }

    /** From client 4.1 on, a missing right is an invalid configuration too. */
    private static boolean isAboutSettings(ApiException refusal) {
        return refusal instanceof PolicyViolationException
                || refusal instanceof InvalidRequestException
                || refusal.getClass() == InvalidConfigurationException.class;
    }
}
