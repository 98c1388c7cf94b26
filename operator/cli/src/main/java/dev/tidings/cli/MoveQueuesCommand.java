package dev.tidings.cli;

import dev.tidings.TidingsException;
import dev.tidings.cli.access.Exit;
import dev.tidings.internal.text.LogText;
import dev.tidings.operations.access.DatabaseAccess;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.rabbitmq.RabbitAddress;
import dev.tidings.rabbitmq.RabbitBroker;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
        name = "move-queues",
        description = {
            "Moves queues, bindings and waiting messages from PostgreSQL to RabbitMQ.",
            "Stop all services first. After a failure, run it again."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "It reads from TIDINGS_DATABASE_URL, and writes to TIDINGS_BROKER_URI.",
            "More: docs/guide/transports.md"
        })
final class MoveQueuesCommand implements Callable<Integer> {

    private final EnvironmentVariables environment;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(names = "--schema", paramLabel = "NAME", description = "Schema of the queues. Default: ${DEFAULT-VALUE}.")
    private String schema = PostgresBroker.DEFAULT_SCHEMA;

    MoveQueuesCommand(Map<String, String> environment) {
        this.environment = new EnvironmentVariables(environment);
    }

    @Override
    public Integer call() {
        var uri = environment.brokerUri();
        if (uri == null && environment.kafkaServers() != null)
            throw new ParameterException(
                    spec.commandLine(),
                    "This does not work on Kafka. It moves queues only from PostgreSQL to RabbitMQ.");
        if (uri == null || environment.databaseUrl() == null)
            throw new ParameterException(
                    spec.commandLine(), "This needs both servers: set TIDINGS_DATABASE_URL and TIDINGS_BROKER_URI.");
        try (var database = DatabaseAccess.of(environment);
                var target = RabbitBroker.builder(RabbitAddress.parse(uri))
                        .confirmTimeout(Duration.ofSeconds(30))
                        .build()) {
            spec.commandLine()
                    .getErr()
                    .println("Moving. The table " + LogText.of(schema) + ".message has the messages that are left.");
            long moved = PostgresBroker.move(database.reachable(), schema, target);
            spec.commandLine().getOut().println("Moved messages: " + moved + ". Start the services on RabbitMQ.");
            return Exit.DONE;
        } catch (UnreachableException e) {
            return failed(e.address() + ": " + e.reason() + ". " + e.remedy());
        } catch (TidingsException e) {
            return failed(String.valueOf(e.getMessage()));
        }
    }

    private int failed(String why) {
        spec.commandLine().getErr().println(LogText.of(environment.withoutSecrets(why)));
        return Exit.FAILED;
    }
}
