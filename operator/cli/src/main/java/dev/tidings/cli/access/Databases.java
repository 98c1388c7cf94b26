package dev.tidings.cli.access;

import dev.tidings.ConfigurationException;
import dev.tidings.cli.text.Printable;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.services.NamedServers;
import dev.tidings.operations.services.Outage;
import dev.tidings.operations.services.Services;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The databases of {@code TIDINGS_DATABASE_URL}, {@code TIDINGS_DATABASE_URL_2} and so on. */
public record Databases(Map<String, String> environment, CommandLine command) {

    public static final String HELP = "%nEnvironment:%n"
            + "  TIDINGS_DATABASE_URL    jdbc:postgresql://host:5432/database,%n"
            + "                          with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD%n"
            + "  TIDINGS_DATABASE_URL_2  a second database, with ..._USER_2 and ..._PASSWORD_2; and so on";

    private static final String URL = EnvironmentVariables.DATABASE_URL;

    /** The work of a verb on all services. It returns the exit code. */
    public interface Work {
        int on(Services services) throws SQLException, InterruptedException;
    }

    /** Runs the work, and reports why a database refused it. */
    public int with(Work work) {
        try (var services =
                addTo(Services.builder(Duration.ofMinutes(1)), List.of()).build()) {
            try {
                return work.on(services);
            } catch (SQLException e) {
                return failed(services.outage("database", e));
            }
        } catch (UnreachableException e) {
            return failed(new Outage(e.address(), e.reason(), e.remedy()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Exit.FAILED;
        }
    }

    public boolean areSeveral() {
        return environment.keySet().stream().anyMatch(key -> key.matches(URL + "_\\d+") && variable(key) != null);
    }

    /** Runs the work on the services of all databases, unless the operator has chosen a schema. One that gives no answer is a failure. */
    public int withAllServices(Store store, Store.ServicesWork work) {
        if (!areSeveral() || store.hasChosenSchema()) return store.withAllServices(work);
        return with(services -> {
            var all = services.all();
            int exitCode = work.on(all.values());
            for (var each : all.outages()) exitCode = failed(each);
            return exitCode;
        });
    }

    /** Prints a failure with its remedy, and returns the exit code. */
    public int failed(Outage outage) {
        command.getErr().println(Printable.of(outage.about() + ": " + outage.reason()));
        command.getErr().println("→ " + outage.remedy());
        return Exit.FAILED;
    }

    /** @param schemas empty for all */
    public Services.Builder addTo(Services.Builder services, List<String> schemas) throws UnreachableException {
        var named = new NamedServers(environment);
        var urls = named.urls();
        if (urls.isEmpty())
            throw new ParameterException(
                    command,
                    "This needs a database: set TIDINGS_DATABASE_URL, TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD.");
        if (urls.size() > 1 && !schemas.isEmpty())
            throw new ParameterException(
                    command, "--schema needs one database. With several, grant each role only the schemas to show.");
        try {
            return named.addDatabases(services, schemas);
        } catch (ConfigurationException e) {
            throw new ParameterException(command, "--schema: " + e.getMessage());
        }
    }

    private @Nullable String variable(String key) {
        var value = environment.get(key);
        return value == null || value.isBlank() ? null : value;
    }
}
