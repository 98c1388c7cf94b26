package dev.tidings.cli.access;

import dev.tidings.ConfigurationException;
import dev.tidings.TidingsException;
import dev.tidings.cli.text.JsonText;
import dev.tidings.cli.text.Printable;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.DatabaseAccess;
import dev.tidings.operations.access.DatabaseReason;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.MissingMigrations;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.queue.QueueRefusal;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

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

    /** Null unless the verb covers several schemas. */
    private @Nullable SeveralSchemas several;

    private List<String> leftOut = List.of();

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

    /** The work of a verb on one service. */
    public interface ServiceWork {
        /** @return the exit code */
        int on(Service service) throws SQLException, InterruptedException;
    }

    /** The work of a verb on several services. */
    public interface ServicesWork {
        /** @return the exit code */
        int on(List<Service> services) throws SQLException, InterruptedException;
    }

    /** Tells whether a service has the thing that a verb shows. */
    public interface Search {
        boolean findsIn(Service service) throws SQLException;
    }

    boolean hasChosenSchema() {
        return schema != null;
    }

    /** Returns a command to suggest, for the schema that the output is about. */
    public String command(String words) {
        return Tool.COMMAND + " " + (schema == null ? options(words) : words + " --schema " + schema);
    }

    /** Returns options to add to this call, such as those of the next page. They name one of several schemas. */
    public String options(String words) {
        var current = currentSchema();
        return current == null ? words : words + " --schema " + current;
    }

    /** Returns an action of the user who runs this tool, for the audit trail. */
    public Action action(String what, String about, String why) {
        return new Action(who(), what, about, why);
    }

    /** Returns the user who runs this tool, as the audit trail names them. */
    public String who() {
        return operator();
    }

    public static String operator() {
        return System.getProperty("user.name") + " (command line)";
    }

    /** Runs the work on the chosen or only schema, and returns the exit code. */
    public int with(Work work) {
        return withService(service -> work.on(service.store()));
    }

    /** Runs the work on the chosen or only schema. Verbs that change something use this. */
    public int withService(ServiceWork work) {
        return withDatabase(
                (database, address) -> onOne(schemaOf(database), database, address, all -> work.on(all.getFirst())));
    }

    /**
     * Runs the work of a listing verb on the chosen schema, or on each. The parts of the text get a heading, and the
     * documents of {@link #printJson} become one.
     */
    public int withEach(ServiceWork work) {
        return withServices(services -> {
            var all = several;
            if (all == null) return work.on(services.getFirst());
            all.gatherJson();
            int exitCode = all.isComplete() ? Exit.DONE : Exit.NOT_SO;
            for (var service : services) {
                if (!printed()) break;
                turnTo(service);
                exitCode = Math.max(exitCode, work.on(service));
            }
            all.gathered().ifPresent(document -> printLine(JsonText.indented(document)));
            return exitCode;
        });
    }

    /**
     * Runs the work of a verb that shows one thing. Of several schemas, it takes the one that has the thing.
     *
     * @param thing its name in a sentence, such as {@code dead letter 7}
     */
    public int withOwner(String thing, Search search, ServiceWork work) {
        return withServices(services -> {
            if (several == null) return work.on(services.getFirst());
            var owners = new ArrayList<Service>();
            for (var service : services) if (search.findsIn(service)) owners.add(service);
            if (owners.size() > 1)
                throw wrong("Several schemas have " + thing + ". Choose one: " + options(names(owners)));
            if (owners.isEmpty()) {
                complain("There is no " + thing + " in the schemas " + String.join(", ", names(services)) + ".");
                return Exit.NOT_SO;
            }
            turnTo(owners.getFirst());
            return work.on(owners.getFirst());
        });
    }

    /** Runs the work of a reading verb on the chosen schema, or on all. It names those that it must leave out. */
    public int withServices(ServicesWork work) {
        return withDatabase((database, address) -> {
            var names = schema == null ? StoreInspection.schemas(database) : List.of(schema);
            if (names.size() < 2) return onOne(schemaOf(database), database, address, work);
            var all = names.stream()
                    .map(name -> new Service(name, database, name))
                    .toList();
            var whole = all.stream()
                    .filter(service -> service.store().missingTables().isEmpty())
                    .toList();
            if (whole.isEmpty()) return lacksAll(address, stores(all));
            leaveOut(all, whole);
            several = new SeveralSchemas(whole.size() == all.size());
            return run(stores -> work.on(whole), stores(whole));
        });
    }

    /** Says which service the following output is about. With one schema, it changes nothing. */
    public void turnTo(Service service) {
        if (several != null) several.turnTo(service.name());
    }

    /** Returns the schema that the output must name; null if the verb covers only one. */
    public @Nullable String currentSchema() {
        return several == null ? null : several.current();
    }

    /** Refuses an option that has a meaning in one schema only, such as the position of a page. */
    public void requireOneSchema(String option) {
        if (several != null) throw wrong(option + " belongs to one schema. Add --schema.");
    }

    private int onOne(String name, DataSource database, String address, ServicesWork work)
            throws SQLException, InterruptedException {
        var service = new Service(name, database, name);
        var missing = service.store().missingTables();
        return missing.isEmpty()
                ? run(all -> work.on(List.of(service)), List.of(service.store()))
                : lacks(service.store(), missing, database, address);
    }

    private static List<String> names(List<Service> services) {
        return services.stream().map(Service::name).toList();
    }

    private static List<StoreInspection> stores(List<Service> services) {
        return services.stream().map(Service::store).toList();
    }

    /** Runs the work on the chosen schema, or on all schemas with complete tables. */
    public int withAll(WorkOnAll work) {
        return withAllServices(services -> work.on(stores(services)));
    }

    /** Runs the work as {@link #withAll} does, for a verb that writes audit rows. */
    public int withAllServices(ServicesWork work) {
        return withDatabase((database, address) -> {
            var names = schema == null ? StoreInspection.schemas(database) : List.of(schema);
            var all = names.stream()
                    .map(name -> new Service(name, database, name))
                    .toList();
            var whole = all.stream()
                    .filter(service -> service.store().missingTables().isEmpty())
                    .toList();
            if (!whole.isEmpty()) {
                leaveOut(all, whole);
                return run(stores -> work.on(whole), stores(whole));
            }
            var stores = stores(all);
            return schema == null
                    ? lacksAll(address, stores)
                    : lacks(stores.getFirst(), stores.getFirst().missingTables(), database, address);
        });
    }

    private void leaveOut(List<Service> all, List<Service> whole) {
        leftOut = names(all.stream().filter(service -> !whole.contains(service)).toList());
        for (var name : leftOut)
            complain("Schema " + name + " is left out, because it lacks tables. --schema " + name + " names them.");
    }

    /** Returns the schemas that the verb does not cover, because they lack tables. */
    public List<String> leftOut() {
        return leftOut;
    }

    /** Runs the work. If it needs a column or function that old tables lack, names their update. */
    private int run(WorkOnAll work, List<StoreInspection> stores) throws SQLException, InterruptedException {
        try {
            return work.on(stores);
        } catch (SQLException e) {
            if (!DatabaseReason.isOtherVersion(e)) throw e;
            return failed(DatabaseReason.of(e), firstUpdate(stores).orElseThrow(() -> e));
        } catch (TidingsException e) {
            var refused = DatabaseReason.behind(e);
            if (refused == null || !DatabaseReason.isOtherVersion(refused)) throw e;
            return failed(DatabaseReason.of(refused), firstUpdate(stores).orElseThrow(() -> e));
        }
    }

    private static Optional<String> firstUpdate(List<StoreInspection> stores) {
        return stores.stream()
                .flatMap(store -> MissingMigrations.remedy(store).stream())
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
        } catch (QueueRefusal e) {
            complain(Printable.of(e.text()));
            return Exit.NOT_SO;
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
                    MissingMigrations.remedy(store)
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

    /** Prints a failure with its remedy, and returns the exit code. */
    public int failed(String reason, String remedy) {
        complain(environment.withoutSecrets(reason));
        complain("→ " + remedy);
        return Exit.FAILED;
    }

    public ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** Prints text for people. Of several schemas, a heading names the one that it is about. */
    public void print(Object text) {
        if (several != null) several.heading().ifPresent(this::printLine);
        printLine(text);
    }

    /** Prints the verb's document. Of several schemas, it names the one that it is about. */
    public void printJson(ObjectNode document) {
        if (several == null) printLine(JsonText.indented(document));
        else if (several.gathersJson()) several.gather(document);
        else printLine(JsonText.indented(several.labelled(document)));
    }

    /** Prints one of many documents on a line. Of several schemas, it names the one that it is about. */
    public void printJsonLine(ObjectNode document) {
        printLine(JsonText.line(several == null ? document : several.labelled(document)));
    }

    private void printLine(Object text) {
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
