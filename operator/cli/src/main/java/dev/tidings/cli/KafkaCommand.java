package dev.tidings.cli;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.text.Printable;
import dev.tidings.kafka.internal.KafkaOperations;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.DatabaseAccess;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.KafkaAccess;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.spi.Topology;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "kafka",
        description = {
            "Changes queues and topics on Kafka, where only a person may decide.",
            "The doctor shows lags and bindings."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "VERB",
        footer = {
            "",
            "Environment:",
            "  TIDINGS_BROKER_KAFKA_SERVERS  host:9092, several separated by commas",
            "  TIDINGS_BROKER_KAFKA_CONFIG   a file of client properties, for TLS and SASL",
            "  TIDINGS_BROKER_KAFKA_PREFIX   the services' prefix of topics. Default: tidings",
            "  TIDINGS_DATABASE_URL          for a service without rights on tidings.bindings",
            "",
            "More: docs/operations/kafka.md"
        })
final class KafkaCommand {
    private static final String QUEUE = "Name of the queue, which is its consumer group.";
    private static final String TOPIC = "Name of the topic.";
    private static final String ABANDON = "Also if records are unread. They never take effect.";

    private final EnvironmentVariables environment;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    KafkaCommand(Map<String, String> environment) {
        this.environment = new EnvironmentVariables(environment);
    }

    @Command(
            name = "clear-lost",
            description = {"Ends the report of a queue's lost records.", "It brings no record back."},
            mixinStandardHelpOptions = true)
    int clearLost(@Parameters(paramLabel = "QUEUE", description = QUEUE) String queue) {
        return decide(kafka -> kafka.clearLost(queue));
    }

    @Command(
            name = "accept-partitions",
            description = {
                "Lets publishers use the partitions that were added to a topic.",
                "Subjects then change their partitions, so stop the publishers first.",
                "It refuses while a queue has unread records in the topic."
            },
            mixinStandardHelpOptions = true)
    int acceptPartitions(@Parameters(paramLabel = "TOPIC", description = TOPIC) String topic) {
        return decide(kafka -> kafka.acceptPartitions(topic));
    }

    @Command(
            name = "unbind",
            description = {
                "Removes a binding that no version of the subscriber needs.",
                "Pause or stop the subscriber first. An instance that still has the binding declares it again."
            },
            mixinStandardHelpOptions = true)
    int unbind(
            @Parameters(paramLabel = "QUEUE", description = QUEUE) String queue,
            @Parameters(paramLabel = "TOPIC", description = TOPIC) String topic,
            @Parameters(paramLabel = "PATTERN", description = "Routing key or pattern, as the doctor shows it.")
                    String pattern,
            @Option(names = "--abandon-unread", description = ABANDON) boolean abandonsUnread) {
        return decide(kafka -> kafka.unbind(new Topology.Binding(topic, pattern, queue), abandonsUnread));
    }

    @Command(
            name = "remove-queue",
            description = {
                "Removes a retired queue with its bindings and its consumer group.",
                "It refuses while the queue has consumers. It deletes no topic."
            },
            mixinStandardHelpOptions = true)
    int removeQueue(
            @Parameters(paramLabel = "QUEUE", description = QUEUE) String queue,
            @Option(names = "--abandon-unread", description = ABANDON) boolean abandonsUnread) {
        return decide(kafka -> kafka.removeQueue(queue, abandonsUnread));
    }

    private KafkaOperations.Outcome outcomeOf(Function<KafkaOperations, KafkaOperations.Outcome> decision)
            throws UnreachableException {
        var kafka = KafkaAccess.of(environment);
        if (environment.databaseUrl() == null) return kafka.once(decision);
        try (var access = DatabaseAccess.of(environment)) {
            return kafka.with(() -> servicesIn(access)).once(decision);
        }
    }

    /** A queue in the shared topic needs no database. */
    private List<Service> servicesIn(DatabaseAccess access) {
        try {
            var database = access.reachable();
            return StoreInspection.schemas(database).stream()
                    .map(schema -> new Service(schema, database, schema))
                    .toList();
        } catch (UnreachableException e) {
            spec.commandLine().getErr().println(Printable.of("Going on without " + e.address() + ": " + e.reason()));
            return List.of();
        }
    }

    private int decide(Function<KafkaOperations, KafkaOperations.Outcome> decision) {
        var command = spec.commandLine().getParseResult().asCommandLineList().getLast();
        if (environment.kafkaServers() == null)
            throw new ParameterException(command, "This needs Kafka: set " + EnvironmentVariables.KAFKA_SERVERS + ".");
        try {
            var outcome = outcomeOf(decision);
            (outcome.isDone() ? command.getOut() : command.getErr()).println(Printable.of(outcome.text()));
            return outcome.isDone() ? Exit.DONE : Exit.NOT_SO;
        } catch (UnreachableException e) {
            command.getErr().println(Printable.of(e.address() + ": " + e.reason()));
            command.getErr().println("→ " + e.remedy());
            return Exit.FAILED;
        }
    }
}
