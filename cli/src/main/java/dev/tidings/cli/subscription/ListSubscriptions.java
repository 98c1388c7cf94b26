package dev.tidings.cli.subscription;

import dev.tidings.Pauses.Pause;
import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.JsonText;
import dev.tidings.cli.text.Table;
import dev.tidings.operations.text.Ages;
import dev.tidings.postgres.StoreInspection;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

@Command(
        name = "list",
        description = "Lists the queues that services with this schema have consumed, and shows which are paused.",
        mixinStandardHelpOptions = true)
final class ListSubscriptions implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ListSubscriptions(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        return store.with(this::list);
    }

    private int list(StoreInspection inspected) {
        var queues = new TreeMap<String, @Nullable Pause>();
        for (var queue : inspected.consumers()) queues.put(queue, null);
        for (var pause : inspected.pauses().list()) queues.put(pause.queue(), pause);
        if (json) store.print(JsonText.indented(json(queues)));
        else if (queues.isEmpty())
            store.print(
                    "Schema " + inspected.schema()
                            + " knows no queue yet. A running service reports a queue within a minute after it has handled a message.");
        else store.print(table(queues));
        return Exit.DONE;
    }

    private static Table table(Map<String, @Nullable Pause> queues) {
        var table = new Table("QUEUE", "STATE", "SINCE", "WHY");
        queues.forEach((queue, pause) -> {
            if (pause == null) table.row(queue, "active", "-", "-");
            else table.row(queue, "paused", Ages.text(Duration.between(pause.since(), Instant.now())), pause.why());
        });
        return table;
    }

    private static ObjectNode json(Map<String, @Nullable Pause> queues) {
        var root = JsonText.object();
        var array = root.putArray("subscriptions");
        queues.forEach((queue, pause) -> {
            var one = array.addObject().put("queue", queue).put("paused", pause != null);
            if (pause != null) one.put("since", pause.since().toString()).put("why", pause.why());
        });
        return root;
    }
}
