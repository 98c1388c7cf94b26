package dev.tidings.operations.doctor;

import dev.tidings.internal.broker.ReaderTag;
import dev.tidings.internal.sharing.SharedQueueWatch;
import dev.tidings.operations.Service;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Check that only one schema of a database has consumed each queue. Two applications would share its messages, and each
 * would miss some. Not thread-safe.
 */
final class SharedQueues implements Check {

    private static final String CODE = "queue-shared";

    /** On RabbitMQ, only the management plug-in shows the tags of consumers. */
    private static final String JUDGED_BY_TAGS = """
        select from {schema}.service_running() where ? = any(queues) and transport <> '' and (? or transport <> 'rabbitmq')""";

    /** An instance reports once a minute, also while a blocked broker keeps it from relaying. */
    private static final String INSTANCES = """
        select owner from {schema}.outbox_relay where expires_at > now()
        union select name from {schema}.service_instance where seen_at > now() - interval '90 seconds'""";

    private final Map<String, List<Service>> services = new LinkedHashMap<>();
    private boolean hasManagement;

    /** Records that the inbox of a service knows this queue. */
    void consumed(String queue, Service service) {
        services.computeIfAbsent(queue, unknown -> new ArrayList<>()).add(service);
    }

    /** Says that {@link QueueApplications} runs too. */
    void expectManagement() {
        hasManagement = true;
    }

    @Override
    public String about() {
        return "queues";
    }

    @Override
    public List<Finding> look() {
        var findings = new ArrayList<Finding>();
        services.forEach((queue, all) -> {
            if (all.size() > 1 && !all.stream().allMatch(service -> isJudgedByTags(queue, service)))
                findings.add(shared(
                        queue,
                        all.stream()
                                .map(each -> each.store().schema())
                                .collect(Collectors.joining(", ", "schemas ", ""))));
        });
        return findings;
    }

    /** Only the tags of running instances tell whether sharing is meant. */
    private boolean isJudgedByTags(String queue, Service service) {
        try {
            return !service.query(JUDGED_BY_TAGS, row -> true, queue, hasManagement)
                    .isEmpty();
        } catch (SQLException e) { // without the right, the finding stays
            return false;
        }
    }

    /** Returns the schemas of the instances that run or have just stopped, by their keys. */
    Map<Long, String> storesOfInstances() {
        var stores = new HashMap<Long, String>();
        try {
            for (var service :
                    services.values().stream().flatMap(List::stream).distinct().toList())
                for (var name : service.query(INSTANCES, row -> row.getString(1)))
                    stores.put(ReaderTag.keyOf(name), service.store().schema());
            return stores;
        } catch (SQLException e) { // the names of the connections still tell applications apart
            return Map.of();
        }
    }

    /** @param who the known applications */
    static Finding shared(String queue, String who) {
        return Finding.error(
                CODE,
                "queue " + queue,
                "is consumed by more than one application: " + who,
                remedy(queue)
                        + " The doctor sees that setting while the services run, and on RabbitMQ only with --management.");
    }

    static String remedy(String queue) {
        return Tool.withOwnCommand(SharedQueueWatch.remedy(queue));
    }
}
