package dev.tidings.cli.queue;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.JsonText;
import dev.tidings.cli.text.Printable;
import dev.tidings.cli.text.Table;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.queue.Leftover;
import dev.tidings.operations.queue.Leftovers;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "list",
        description = "Lists leftover bindings and queues, with their waiting messages.",
        mixinStandardHelpOptions = true)
final class ListLeftovers implements Callable<Integer> {

    private final EnvironmentVariables environment;
    private final AllPublishers publishers;

    @Mixin
    private final Store store;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ListLeftovers(EnvironmentVariables environment, AllPublishers publishers) {
        this.publishers = publishers;
        this.environment = environment;
        this.store = new Store(environment);
    }

    @Override
    public Integer call() {
        var access = QueuesCommand.access(environment, store);
        return store.withEach(service -> print(new Leftovers(service, access, publishers.beside(service)).list()));
    }

    private int print(List<Leftover> leftovers) {
        if (json) {
            var document = JsonText.object();
            document.putArray("leftovers")
                    .addAll(leftovers.stream().map(Leftover::json).toList());
            store.printJson(document);
        } else if (leftovers.isEmpty()) store.print("Nothing is left over.");
        else printTable(leftovers);
        var failures = leftovers.stream()
                .flatMap(each ->
                        Stream.of(each.broker().whyUnknown(), each.unsent().whyUnknown()))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        for (var failure : failures) store.complain(Printable.of(failure));
        return failures.isEmpty() ? Exit.DONE : Exit.FAILED;
    }

    private void printTable(List<Leftover> leftovers) {
        var table = new Table("QUEUE", "LEFT OVER", "STORED", "IN QUEUE", "IN .DLQ", "TYPES", "UNSENT");
        for (var each : leftovers) {
            var broker = each.broker();
            table.row(
                    each.queue(),
                    each.kind(),
                    String.valueOf(each.stored()),
                    broker.text(broker.waiting()),
                    broker.text(broker.deadLetters()),
                    each.bindings().isEmpty() ? "-" : each.types(),
                    each.unsent().whyUnknown() == null
                            ? String.valueOf(each.unsent().count())
                            : "unknown");
        }
        store.print(table);
        leftovers.stream()
                .map(each -> each.unsent().hint())
                .filter(hint -> !hint.isEmpty())
                .distinct()
                .forEach(hint -> store.print(Printable.of(hint.strip())));
        store.print("When no rollback needs them: " + store.command("queues unbind QUEUE") + ", or "
                + store.command("queues remove QUEUE"));
        if (leftovers.stream().anyMatch(Leftover::isWholeQueue))
            store.print("If another service has taken a queue over, keep it: " + store.command("queues forget QUEUE"));
    }
}
