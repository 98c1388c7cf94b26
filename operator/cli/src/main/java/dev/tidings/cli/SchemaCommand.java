package dev.tidings.cli;

import dev.tidings.ConfigurationException;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.queues.BrokerTables;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The verb {@code schema}, for databases that Flyway does not migrate. */
@Command(
        name = "schema",
        description = {
            "Prints the SQL that creates the tables of Tidings in a new schema.",
            "Run it as the role that will own the tables: tidings schema | psql …",
            "A service with another role needs the grants in docs/operations/least-privileges.md."
        },
        mixinStandardHelpOptions = true)
final class SchemaCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(
            names = "--schema",
            paramLabel = "NAME",
            defaultValue = PostgresStore.DEFAULT_SCHEMA,
            description = "Schema for the tables, created if it does not exist. Default: ${DEFAULT-VALUE}, or "
                    + PostgresBroker.DEFAULT_SCHEMA + " with --broker.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String schema;

    @Option(names = "--broker", description = "Print the tables of the queues in PostgreSQL, not those of a service.")
    private boolean broker;

    @Option(
            names = "--after",
            paramLabel = "N",
            defaultValue = "0",
            description = "Print only the migrations after number N, to update existing tables.")
    private int after;

    @Override
    public void run() {
        try {
            var out = spec.commandLine().getOut();
            out.print(script());
            out.flush();
        } catch (ConfigurationException e) {
            var option = after < 0 || after > Migrations.latest() ? "--after: " : "--schema: ";
            throw new ParameterException(spec.commandLine(), option + e.getMessage());
        }
    }

    private String script() {
        if (!broker) return Migrations.script(schema, after);
        if (after < 0 || after > 2)
            throw new ParameterException(
                    spec.commandLine(), "The queues have their own numbers. To update them, use --after 1.");
        boolean isNamed = spec.commandLine().getParseResult().hasMatchedOption("--schema");
        var queues = new Schema(isNamed ? schema : PostgresBroker.DEFAULT_SCHEMA);
        return "begin;\n" + (after == 0 ? BrokerTables.script(queues) : BrokerTables.updateScript(queues))
                + "\ncommit;\n";
    }
}
