package dev.tidings.cli.access;

import dev.tidings.ConfigurationException;
import dev.tidings.TidingsException;
import dev.tidings.operations.access.DatabaseAccess;
import dev.tidings.operations.access.DatabaseReason;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.OldTables;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.StoreInspection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The database of the environment, and the schema that the operator chose. Runs the work of a verb and reports why the
 * database refused it.
 */
public final class Store {

    private final EnvironmentVariables environment;

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(
            names = "--schema",
            paramLabel = "NAME",
            description = "Schema with the tables of Tidings, if the database has several.")
    private @Nullable String schema;

    public Store(EnvironmentVariables environment) {
        this.environment = environment;
    }

    /** The work of a verb on one schema. */
    public interface Work {
        /** @return the exit code */
        int on(StoreInspection store) throws SQLException, InterruptedException;
    }

    /** The work of a verb on several schemas. */
    public interface WorkOnAll {
        /** @return the exit code */
        int on(List<StoreInspection> stores) throws SQLException, InterruptedException;
    }

    /** Returns a command to suggest, for the same schema as this call. */
    public String command(String words) {
        return Tool.COMMAND + " " + words + (schema == null ? "" : " --schema " + schema);
    }

    /** Runs the work on the chosen or only schema, and returns the exit code. */
    public int with(Work work) {
        return withDatabase((database, address) -> {
            var store = StoreInspection.of(database, schemaOf(database));
            var missing = store.missingTables();
            return missing.isEmpty()
                    ? run(all -> work.on(store), List.of(store))
                    : lacks(store, missing, database, address);
        });
    }

    /** Runs the work on the chosen schema, or on all schemas with complete tables. */
    public int withAll(WorkOnAll work) {
        return withDatabase((database, address) -> {
            var names = schema == null ? StoreInspection.schemas(database) : List.of(schema);
            var stores = names.stream()
                    .map(name -> StoreInspection.of(database, name))
                    .toList();
            var whole = stores.stream()
                    .filter(store -> store.missingTables().isEmpty())
                    .toList();
            if (!whole.isEmpty()) return run(work, whole);
            return schema == null
                    ? lacksAll(address, stores)
                    : lacks(stores.getFirst(), stores.getFirst().missingTables(), database, address);
        });
    }

    /** Runs the work. If it needs a column or function that old tables lack, names their update. */
    private int run(WorkOnAll work, List<StoreInspection> stores) throws SQLException, InterruptedException {
        try {
            return work.on(stores);
        } catch (TidingsException e) {
            var refused = DatabaseReason.behind(e);
            if (refused == null || !DatabaseReason.isOtherVersion(refused)) throw e;
            return failed(DatabaseReason.of(refused), firstUpdate(stores).orElseThrow(() -> e));
        }
    }

    private static Optional<String> firstUpdate(List<StoreInspection> stores) {
        return stores.stream()
                .flatMap(store -> OldTables.remedy(store).stream())
                .findFirst();
    }

    private interface DatabaseWork {
        int on(DataSource database, String address) throws SQLException, InterruptedException;
    }

    private int withDatabase(DatabaseWork work) {
        if (environment.databaseUrl() == null)
            throw wrong("This needs a database: set TIDINGS_DATABASE_URL, TIDINGS_DATABASE_USER and"
                    + " TIDINGS_DATABASE_PASSWORD.");
        try (var access = DatabaseAccess.of(environment)) {
            return work.on(access.reachable(), access.address());
        } catch (UnreachableException e) {
            return failed(e.address() + ": " + e.reason(), e.remedy());
        } catch (SQLException e) {
            return failed(DatabaseReason.of(e), DatabaseReason.remedy(e));
        } catch (ConfigurationException e) {
            throw wrong("--schema: " + e.getMessage());
        } catch (TidingsException e) {
            var refused = DatabaseReason.behind(e);
            if (refused == null) throw e;
            return failed(DatabaseReason.of(refused), DatabaseReason.remedy(refused));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed("interrupted", "Completed changes remain. Run the command again for the rest.");
        }
    }

    private int lacksAll(String address, List<StoreInspection> stores) {
        complain("No schema of " + address + " has all tables of Tidings");
        var create = "Correct TIDINGS_DATABASE_URL, or create the tables: " + Tool.COMMAND + " schema prints the SQL.";
        complain("→ " + firstUpdate(stores).orElse(create));
        return Exit.NOT_SO;
    }

    private String schemaOf(DataSource database) {
        if (schema != null) return schema;
        var there = StoreInspection.schemas(database);
        return switch (there.size()) {
            case 0 -> PostgresStore.DEFAULT_SCHEMA;
            case 1 -> there.getFirst();
            default -> throw wrong("Several schemas have the tables of Tidings. Choose one: " + options(there));
        };
    }

    private int lacks(StoreInspection store, List<String> missing, DataSource database, String address) {
        var where = "schema " + store.schema() + " of " + address;
        if (missing.size() < StoreInspection.tables().size())
            return failed(
                    where + " lacks tables: " + String.join(", ", missing),
                    OldTables.remedy(store)
                            .orElse("Run the missing migrations, or use the tool of the services' version."));
        var there = StoreInspection.schemas(database);
        complain(where + " has none of Tidings' tables");
        complain(
                there.isEmpty()
                        ? "→ No other schema has them. Correct TIDINGS_DATABASE_URL, or create the tables:" + " "
                                + Tool.COMMAND + " schema prints the SQL."
                        : "→ Use a schema that has them: " + options(there));
        return Exit.NOT_SO;
    }

    private static String options(List<String> schemas) {
        return String.join(
                " or ", schemas.stream().map(each -> "--schema " + each).toList());
    }

    private int failed(String reason, String remedy) {
        complain(environment.withoutSecrets(reason));
        complain("→ " + remedy);
        return Exit.FAILED;
    }

    public ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    public void print(Object text) {
        var out = spec.commandLine().getOut();
        out.println(text);
        out.flush();
    }

    /** Prints a text without a line end. */
    public void printExactly(String text) {
        var out = spec.commandLine().getOut();
        out.print(text);
        out.flush();
    }

    /** Returns whether all output so far was written. */
    public boolean printed() {
        return !spec.commandLine().getOut().checkError();
    }

    /** Prints a line to the error output. */
    public void complain(String text) {
        spec.commandLine().getErr().println(text);
    }
}
