package dev.tidings.cli.subscription;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Table;
import dev.tidings.operations.Service;
import dev.tidings.operations.subscription.Subscriptions;
import dev.tidings.operations.text.Ages;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
        return store.withEach(this::list);
    }

    private int list(Service service) {
        var queues = new Subscriptions(service).list();
        if (json) store.printJson(Subscriptions.json(queues));
        else if (queues.isEmpty())
            store.print(
                    "Schema " + service.name()
                            + " knows no queue yet. A running service reports a queue within a minute after it has handled a message.");
        else store.print(table(queues));
        return Exit.DONE;
    }

    private static Table table(List<Subscriptions.State> queues) {
        var table = new Table("QUEUE", "STATE", "SINCE", "WHY");
        for (var each : queues) {
            var pause = each.pause();
            if (pause == null) table.row(each.queue(), "active", "-", "-");
            else
                table.row(
                        each.queue(), "paused", Ages.text(Duration.between(pause.since(), Instant.now())), pause.why());
        }
        return table;
    }
}
