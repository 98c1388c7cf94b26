package dev.tidings.operations.doctor;

import dev.tidings.internal.broker.ReaderTag;
import dev.tidings.operations.access.ManagementPlugin;
import dev.tidings.operations.access.UnreachableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Check that only one application consumes each queue. The connection names in RabbitMQ's management plug-in identify
 * the applications, and the tags of consumers their stores.
 */
final class QueueApplications implements Check {

    /** The suffix that Tidings adds to the application's name for the connection that consumes. */
    private static final String CONSUMING = " consuming";

    /** The default name of an application. It identifies none. */
    private static final String DEFAULT_NAME = "tidings";

    private final ManagementPlugin management;
    private final Set<String> queues;
    private final Map<Long, String> stores;

    QueueApplications(ManagementPlugin management, Set<String> queues) {
        this(management, queues, Map.of());
    }

    /** @param stores the schemas of the known instances, by their keys */
    QueueApplications(ManagementPlugin management, Set<String> queues, Map<Long, String> stores) {
        this.stores = Map.copyOf(stores);
        this.management = management;
        this.queues = Set.copyOf(queues);
    }

    /** The consumers of one queue: names of applications, and connections without such a name. */
    private record Consumers(Set<String> applications, Set<String> unnamed, Set<Optional<ReaderTag>> tags) {

        Consumers() {
            this(new TreeSet<>(), new TreeSet<>(), new HashSet<>());
        }

        void add(String connection, String name, String tag) {
            tags.add(ReaderTag.in(tag));
            var application = name.endsWith(CONSUMING) ? name.substring(0, name.length() - CONSUMING.length()) : name;
            if (application.isEmpty() || application.equals(DEFAULT_NAME)) unnamed.add(connection);
            else applications.add(application);
        }
    }

    @Override
    public String about() {
        return management.toString();
    }

    @Override
    public List<Finding> look() {
        try {
            return management.hasStatistics() ? judge() : List.of(unchecked());
        } catch (UnreachableException e) {
            return List.of(Finding.error("management-unreachable", about(), e.reason(), e.remedy()));
        }
    }

    private Finding unchecked() {
        return Finding.warning(
                "consumers-unchecked",
                about(),
                "the statistics are off, so the doctor cannot see whether applications share a queue",
                "Set management.disable_stats and management_agent.disable_metrics_collector to false, or see"
                        + " rabbitmqctl list_consumers.");
    }

    private List<Finding> judge() throws UnreachableException {
        var names = new HashMap<String, String>();
        for (var connection : management.connections())
            names.put(
                    connection.path("name").asString(""),
                    connection.path("client_properties").path("connection_name").asString(""));
        var consumers = new TreeMap<String, Consumers>();
        for (var consumer : management.consumers()) {
            var queue = consumer.path("queue").path("name").asString("");
            var connection =
                    consumer.path("channel_details").path("connection_name").asString("");
            var name = names.get(connection); // null while the connection is so new that it is not listed
            if (name != null && queues.contains(queue))
                consumers
                        .computeIfAbsent(queue, unknown -> new Consumers())
                        .add(connection, name, consumer.path("consumer_tag").asString(""));
        }
        return findings(consumers);
    }

    private List<Finding> findings(Map<String, Consumers> consumers) {
        var findings = new ArrayList<Finding>();
        consumers.forEach((queue, all) -> finding(queue, all).ifPresent(findings::add));
        if (findings.isEmpty())
            findings.add(Finding.note("queue-shared", about(), "no queue is consumed by more than one application"));
        return findings;
    }

    private Optional<Finding> finding(String queue, Consumers all) {
        var tags = all.tags().stream().flatMap(Optional::stream).toList();
        if (!tags.isEmpty() && tags.stream().allMatch(ReaderTag::isShared)) return Optional.empty();
        var schemas = tags.stream()
                .map(tag -> stores.getOrDefault(tag.instance(), ""))
                .collect(Collectors.toSet());
        if (schemas.size() > 1)
            return Optional.of(SharedQueues.shared(
                    queue,
                    tags.stream()
                            .map(ReaderTag::description)
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining(", "))));
        boolean isOneStore = tags.size() == all.tags().size() && !schemas.contains("");
        return isOneStore ? Optional.empty() : byNames(queue, all);
    }

    private static Optional<Finding> byNames(String queue, Consumers all) {
        var applications = new ArrayList<>(all.applications());
        if (!applications.isEmpty() && !all.unnamed().isEmpty()) applications.add("an application without a name");
        if (applications.size() > 1) return Optional.of(SharedQueues.shared(queue, String.join(", ", applications)));
        return all.unnamed().size() > 1
                ? Optional.of(unnamed(queue, all.unnamed().size()))
                : Optional.empty();
    }

    private static Finding unnamed(String queue, int connections) {
        return Finding.warning(
                "applications-unnamed",
                "queue " + queue,
                "is consumed by " + connections + " connections without a name, perhaps of several applications",
                "Name each application, so that the doctor can tell: set spring.application.name, or in plain Java"
                        + " RabbitBroker.builder(uri).connectionName(…).");
    }
}
