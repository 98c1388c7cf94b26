package dev.tidings.cli.doctor;

import dev.tidings.ConfigurationException;
import dev.tidings.cli.access.Exit;
import dev.tidings.cli.text.AgeConverter;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.HttpEndpoint;
import dev.tidings.operations.doctor.Diagnosis;
import dev.tidings.operations.doctor.Doctor;
import dev.tidings.operations.doctor.Part;
import dev.tidings.operations.doctor.WatchedQueue;
import dev.tidings.operations.doctor.report.JsonReport;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
        name = "doctor",
        description = {
            "Checks the broker and the database. Reports what is wrong and how to fix it.",
            "It changes nothing."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Environment (a part without an address is not checked):",
            "  TIDINGS_BROKER_URI     amqp://user:password@host:5672/vhost, several hosts separated by commas",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD",
            "  NO_COLOR               disables colours",
            "",
            "Queues in PostgreSQL need no TIDINGS_BROKER_URI. If they have a separate database, set",
            "TIDINGS_BROKER_POSTGRES_URL, with ..._USERNAME and ..._PASSWORD.",
            "",
            "For Kafka, set TIDINGS_BROKER_KAFKA_SERVERS to host:9092 instead. ..._CONFIG names a file of",
            "client properties for TLS and SASL, and ..._PREFIX the services' prefix of topics.",
            "",
            "Each finding is explained in docs/reference/troubles.md."
        })
public final class DoctorCommand implements Callable<Integer> {

    private final EnvironmentVariables environment;
    private final InstantSource clock;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(
            names = "--schema",
            paramLabel = "NAME",
            description = "Schema to check. Repeatable. Default: all schemas with the tables of Tidings.")
    private List<String> schemas = new ArrayList<>();

    @Option(
            names = "--queue",
            paramLabel = "NAME",
            description = "Queue to check, with its .dlq. Repeatable. Queues that the inboxes in the database know are"
                    + " always checked.")
    private List<String> queues = new ArrayList<>();

    @Option(
            names = "--existing-queue",
            paramLabel = "NAME",
            description = "Queue that its service uses as it is, so its type and arguments may differ. Repeatable.")
    private List<String> existingQueues = new ArrayList<>();

    @Option(
            names = "--max-age",
            paramLabel = "AGE",
            defaultValue = "60s",
            converter = AgeConverter.class,
            description =
                    "How long a message may wait in the outbox, for example 500ms or 5m. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Duration maxAge;

    @Option(
            names = "--health",
            paramLabel = "URL",
            description = "Health endpoint of a service to check, for example http://127.0.0.1:3002/actuator/health."
                    + " Repeatable.")
    private List<String> services = new ArrayList<>();

    @Option(
            names = "--management",
            paramLabel = "URL",
            description = "RabbitMQ's management plug-in, for example http://127.0.0.1:15672. Finds queues that several"
                    + " applications consume, and policies that drop messages.")
    private @Nullable String management;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    public DoctorCommand(Map<String, String> environment, InstantSource clock) {
        this.environment = new EnvironmentVariables(environment);
        this.clock = clock;
    }

    @Override
    public Integer call() {
        requireSense();
        var diagnosis = diagnose();
        if (!queues.isEmpty() && diagnosis.isComplete() && diagnosis.broker() instanceof Part.NotLookedAt)
            throw wrong("--queue needs a broker. Set TIDINGS_BROKER_URI, or name a database with queues."
                    + " For Kafka, set TIDINGS_BROKER_KAFKA_SERVERS.");
        var out = spec.commandLine().getOut();
        out.println(json ? new JsonReport(diagnosis).text() : new TableReport(diagnosis, Ansi.AUTO.enabled()).text());
        out.flush();
        return exitCode(diagnosis);
    }

    /** A part that could not be checked outweighs findings elsewhere, because it may hide more of them. */
    private static int exitCode(Diagnosis diagnosis) {
        if (!diagnosis.isComplete()) return Exit.FAILED;
        return diagnosis.findings().isEmpty() ? Exit.DONE : Exit.NOT_SO;
    }

    private Diagnosis diagnose() {
        try {
            return new Doctor(environment, request(), clock).diagnose();
        } catch (ConfigurationException e) {
            throw wrong("--schema: " + e.getMessage());
        }
    }

    private Doctor.Request request() {
        var plugin = management == null
                ? null
                : http(management, "--management must be http(s)://host:port, without credentials.");
        return new Doctor.Request(schemas, queues, Set.copyOf(existingQueues), healthEndpoints(), plugin, maxAge);
    }

    private void requireSense() {
        if (environment.brokers().isEmpty() && environment.databaseUrl() == null && services.isEmpty())
            throw wrong("There is nothing to check: set TIDINGS_BROKER_URI, TIDINGS_DATABASE_URL or both."
                    + " For Kafka, set TIDINGS_BROKER_KAFKA_SERVERS.");
        if (environment.brokers().size() > 1)
            throw wrong("Set only one of " + String.join(" and ", environment.brokers()) + ".");
        if (environment.kafkaServers() != null && (management != null || !existingQueues.isEmpty()))
            throw wrong("--management and --existing-queue do not work on Kafka. Leave them out.");
        if (environment.brokerUri() == null && management != null)
            throw wrong("--management needs the broker's user. Set TIDINGS_BROKER_URI.");
        if (environment.databaseUrl() == null && !schemas.isEmpty())
            throw wrong("--schema needs a database. Set TIDINGS_DATABASE_URL.");
        for (var queue : queues)
            if (queue.isEmpty() || queue.getBytes(StandardCharsets.UTF_8).length > WatchedQueue.LONGEST)
                throw wrong("--queue: the name of a queue must have 1 to " + WatchedQueue.LONGEST + " bytes.");
    }

    private List<HttpEndpoint> healthEndpoints() {
        return services.stream()
                .map(url -> http(url, "--health must be http(s)://host:port/actuator/health, without credentials."))
                .toList();
    }

    /** Parses a URL. The error does not repeat it, because it may contain a password. */
    private HttpEndpoint http(String url, String otherwise) {
        var endpoint = HttpEndpoint.parse(url);
        if (endpoint == null) throw wrong(otherwise);
        return endpoint;
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
