package dev.tidings.cli.explain;

import dev.tidings.cli.access.Databases;
import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Printable;
import dev.tidings.cli.text.Table;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.audit.Delivery;
import dev.tidings.operations.story.Story;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "explain",
        description = {
            "Shows the history of a message over all services.",
            "It says who published and handled it, what failed, what still waits, and which messages it caused.",
            "Searches all schemas of all databases, or only the one in --schema."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Services record the history with tidings.store.history=true. Otherwise only waiting and archived messages are shown.",
            "",
            "Environment:",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD",
            "  TIDINGS_DATABASE_URL_2 a second database, with ..._USER_2 and ..._PASSWORD_2; and so on"
        })
public final class ExplainCommand implements Callable<Integer> {

    @Mixin
    private final Store store;

    private final InstantSource clock;
    private final Map<String, String> variables;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Parameters(
            paramLabel = "ID",
            description =
                    "Id of a message, correlation id, subject or business key of a saga, for example an order number.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String id;

    public ExplainCommand(Map<String, String> variables, InstantSource clock) {
        this.store = new Store(new EnvironmentVariables(variables));
        this.clock = clock;
        this.variables = variables;
    }

    @Override
    public Integer call() {
        var isFound = new AtomicBoolean();
        int exitCode = new Databases(variables, spec.commandLine()).withAllServices(store, services -> {
            int own = explain(services);
            isFound.set(own == Exit.DONE);
            return own;
        });
        return isFound.get() ? Exit.DONE : exitCode; // a silent database is named, but does not undo the story
    }

    private int explain(List<Service> services) throws SQLException {
        var story = Story.about(id, services.stream().map(Service::store).toList());
        var ids = new LinkedHashSet<>(List.of(id, Story.usualSpelling(id)));
        for (var each : story.chapters()) ids.add(each.id());
        var archived = Delivery.of(services, ids, Long.MAX_VALUE);
        if (!story.isEmpty()) store.print(new StoryText(story, clock.instant()));
        if (!archived.all().isEmpty()) print(archived, !story.isEmpty());
        if (!story.isEmpty() || !archived.all().isEmpty()) return Exit.DONE;
        store.complain("Nothing found for " + id + ".");
        store.complain(
                "→ Check the id. Services keep the history for a week, and only with tidings.store.history=true.");
        store.complain("→ For a part of an id, or any other text, use " + Tool.COMMAND + " find TEXT.");
        return Exit.NOT_SO;
    }

    private void print(Delivery.Found found, boolean followsStory) {
        var table = new Table("SENT", "TYPE", "SUBJECT", "ID", "QUEUE", "STATE");
        for (var each : found.all())
            table.row(
                    each.sentAt().truncatedTo(ChronoUnit.SECONDS),
                    each.type(),
                    Printable.orDash(each.subject()),
                    each.id(),
                    Printable.orDash(each.queue()),
                    each.state() + (each.isUnknown() ? ": " + each.detail() : ""));
        store.print((followsStory ? System.lineSeparator() : "")
                + (found.isCut() ? "In the archive, which has more:" : "In the archive:"));
        store.print(table);
        found.all().stream()
                .filter(Delivery::isMissing)
                .map(Delivery::queue)
                .distinct()
                .forEach(queue -> store.print(
                        Printable.of("→ Bring the missing messages back: " + Tool.COMMAND + " repair " + queue)));
    }
}
