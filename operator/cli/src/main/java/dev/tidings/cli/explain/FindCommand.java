package dev.tidings.cli.explain;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.AgeConverter;
import dev.tidings.cli.text.AgeOptions;
import dev.tidings.cli.text.Printable;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.DatabaseReason;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.find.Coverage;
import dev.tidings.operations.find.Found;
import dev.tidings.operations.find.FoundJson;
import dev.tidings.operations.find.Hit;
import dev.tidings.operations.find.Place;
import dev.tidings.operations.find.Search;
import dev.tidings.operations.find.SearchText;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "find",
        description = {
            "Finds messages, sagas, queues and types by any text.",
            "Searches all schemas of the database, or only the one in --schema. It never decrypts personal data.",
            "Exit code 3: nothing was found."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Environment:",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD"
        })
public final class FindCommand implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Mixin
    private final AgeOptions ages = new AgeOptions();

    private final EnvironmentVariables environment;

    @Parameters(
            paramLabel = "TEXT",
            description =
                    "An id or its first characters, a subject, a saga's key, a type, a queue, or any text in the body or the error of a failed or archived message.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String text;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = AgeConverter.class,
            description = "How long to search large tables, for example 30s. Default: 500ms.")
    private Duration time = Search.QUICK;

    @Option(names = "--after", paramLabel = "POSITION", description = "Continue where a search stopped.")
    private @Nullable String after;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private boolean hasFailed;

    public FindCommand(Map<String, String> variables) {
        this.environment = new EnvironmentVariables(variables);
        this.store = new Store(environment);
    }

    @Override
    public Integer call() {
        return store.withAllServices(services -> {
            var found = search(services).run(false);
            if (json) store.printJson(FoundJson.of(found));
            else print(found);
            if (hasFailed) return Exit.FAILED;
            return found.hits().isEmpty() ? Exit.NOT_SO : Exit.DONE;
        });
    }

    private Search search(List<Service> services) {
        try {
            return new Search(
                    services, new Search.Query(new SearchText(text), true, ages.range(), after, time), this::failed);
        } catch (IllegalArgumentException e) {
            throw store.wrong(String.valueOf(e.getMessage()));
        }
    }

    private void failed(String schema, SQLException failure) {
        hasFailed = true;
        store.complain("Schema " + schema + ": " + environment.withoutSecrets(DatabaseReason.of(failure)));
        store.complain("→ " + DatabaseReason.remedy(failure));
    }

    private void print(Found found) {
        for (var hit : found.hits()) print(hit);
        if (found.hits().isEmpty()) {
            line((found.stops().isEmpty() ? "Nothing found for " : "Nothing found so far for ")
                    + found.coverage().query().text() + ".");
            if (found.isNowhere()) line(Coverage.NOT_FAILED);
            line(found.coverage().aboutHandled());
            list("Searched:", found.coverage().searched());
            list("Not searched:", found.coverage().notSearched());
        }
        list(
                "The search stopped early:",
                found.stops().stream().map(Found.Stop::sentence).toList());
        if (found.next() != null) line("→ To continue, repeat the command with --for 30s --after " + found.next());
    }

    private void print(Hit hit) {
        var at = hit.at();
        line(hit.name() + (hit.subject() == null ? "" : "  of " + hit.subject()) + "  " + hit.condition() + "  "
                + hit.service() + (at == null ? "" : "  " + at.truncatedTo(ChronoUnit.SECONDS)));
        if (hit.place() == Place.FAILED) line("    #" + hit.number() + " in " + hit.queue());
        if (hit.error() != null) line("    " + hit.error());
        line("    found in the " + hit.foundIn() + ": " + hit.match().excerpt());
        line("    → " + Tool.COMMAND + " " + nextCommand(hit));
        line("");
    }

    private static String nextCommand(Hit hit) {
        var schema = " --schema " + hit.service();
        if (hit.isLetter()) return "dlq show " + hit.number() + schema;
        return switch (hit.place()) {
            case FAILED, OUTBOX, SCHEDULED, HISTORY, ARCHIVE ->
                hit.id() == null ? "retries list" + schema : "explain " + quoted(hit.id());
            case SAGAS -> "saga show " + hit.id() + schema;
            case STREAMS -> "events read " + quoted(String.valueOf(hit.id())) + schema;
            case QUEUES -> "subscriptions list" + schema;
            case TYPES -> "dlq list --type " + quoted(hit.name());
        };
    }

    /** An id comes from a message, and the operator pastes the command into a shell. */
    private static String quoted(String word) {
        return word.matches("[\\w./:-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    private void list(String heading, List<String> lines) {
        if (!lines.isEmpty()) line(heading);
        for (var each : lines) line("  " + each);
    }

    private void line(String line) {
        store.print(Printable.of(line));
    }
}
