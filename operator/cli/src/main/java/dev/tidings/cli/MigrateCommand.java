package dev.tidings.cli;

import dev.tidings.ConfigurationException;
import dev.tidings.StoreException;
import dev.tidings.TidingsException;
import dev.tidings.cli.access.Exit;
import dev.tidings.internal.text.LogText;
import dev.tidings.operations.access.DatabaseAccess;
import dev.tidings.operations.access.DatabaseReason;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.queues.BrokerTables;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The verb {@code migrate}, for a job that runs before each deployment. */
@Command(
        name = "migrate",
        description = {
            "Creates the tables of Tidings, or runs the migrations that they lack.",
            "Run it as the role that owns the tables, with the tool of the services' version. You can repeat it."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "It changes the database of TIDINGS_DATABASE_URL. With --broker, TIDINGS_BROKER_POSTGRES_URL comes first.",
            "More: docs/operations/database.md"
        })
final class MigrateCommand implements Callable<Integer> {

    private final EnvironmentVariables environment;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(
            names = "--schema",
            paramLabel = "NAME",
            description = "Schema for the tables, created if it does not exist. Default: "
                    + PostgresStore.DEFAULT_SCHEMA + ", or " + PostgresBroker.DEFAULT_SCHEMA + " with --broker.")
    private @Nullable String schema;

    @Option(names = "--broker", description = "Migrate the tables of the queues in PostgreSQL, not those of a service.")
    private boolean broker;

    MigrateCommand(Map<String, String> environment) {
        this.environment = new EnvironmentVariables(environment);
    }

    @Override
    public Integer call() {
        var tables = chosenSchema();
        var separate = broker ? environment.ofQueues() : null;
        var target = separate == null ? environment : separate;
        if (target.databaseUrl() == null)
            throw new ParameterException(
                    spec.commandLine(),
                    "This needs a database: set TIDINGS_DATABASE_URL, TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD.");
        try (var database = DatabaseAccess.of(target)) {
            var result = migrate(database.reachable(), tables);
            spec.commandLine().getOut().println(LogText.of(database.address()) + ": " + result);
            return Exit.DONE;
        } catch (UnreachableException e) {
            var why = e.address() + ": " + e.reason() + ". " + e.remedy();
            return failed(separate == null ? why : separate.aboutQueues(why));
        } catch (SQLException e) {
            return failed("cannot migrate schema " + tables.name() + ": " + DatabaseReason.of(e));
        } catch (StoreException e) { // its first line has the database's reason
            return failed(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        } catch (TidingsException e) {
            var cause = DatabaseReason.behind(e);
            return failed(e.getMessage() + (cause == null ? "" : ": " + DatabaseReason.of(cause)));
        }
    }

    private Schema chosenSchema() {
        try {
            var usual = broker ? PostgresBroker.DEFAULT_SCHEMA : PostgresStore.DEFAULT_SCHEMA;
            if (schema == null && broker && environment.queuesSchema() != null) schema = environment.queuesSchema();
            return new Schema(schema == null ? usual : schema);
        } catch (ConfigurationException e) {
            throw new ParameterException(spec.commandLine(), "--schema: " + e.getMessage());
        }
    }

    private String migrate(DataSource source, Schema tables) throws SQLException {
        if (broker) {
            new BrokerTables(new Database(source), tables, true).migrate();
            return "the queues in schema " + tables.name() + " are now up to date.";
        }
        var store = StoreInspection.of(source, tables.name());
        int before = store.version();
        PostgresStore.of(source, tables.name()).migrate();
        int after = store.version();
        return before == after
                ? "schema " + tables.name() + " has migration " + after + " already."
                : "schema " + tables.name() + " is migrated from " + before + " to " + after + ".";
    }

    private int failed(String why) {
        spec.commandLine().getErr().println(LogText.of(environment.withoutSecrets(why)));
        return Exit.FAILED;
    }
}
