package dev.tidings.cli.explain;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.story.Story;
import dev.tidings.operations.text.Tool;
import dev.tidings.postgres.StoreInspection;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "explain",
        description = {
            "Shows the history of a message over all services.",
            "It says who published and handled it, what failed, what still waits, and which messages it caused.",
            "Searches all schemas of the database, or only the one in --schema."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Services record the history with tidings.store.history=true. Otherwise only waiting messages are shown.",
            "",
            "Environment:",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD"
        })
public final class ExplainCommand implements Callable<Integer> {

    @Mixin
    private final Store store;

    private final InstantSource clock;

    @Parameters(
            paramLabel = "ID",
            description =
                    "Id of a message, correlation id, subject or business key of a saga, for example an order number.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String id;

    public ExplainCommand(Map<String, String> variables, InstantSource clock) {
        this.store = new Store(new EnvironmentVariables(variables));
        this.clock = clock;
    }

    @Override
    public Integer call() {
        return store.withAll(this::explain);
    }

    private int explain(List<StoreInspection> stores) {
        var story = Story.about(id, stores);
        if (!story.isEmpty()) {
            store.print(new StoryText(story, clock.instant()));
            return Exit.DONE;
        }
        store.complain("Nothing found for " + id + ".");
        store.complain(
                "→ Check the id. Services keep the history for a week, and only with tidings.store.history=true.");
        store.complain("→ For a part of an id, or any other text, use " + Tool.COMMAND + " find TEXT.");
        return Exit.NOT_SO;
    }
}
