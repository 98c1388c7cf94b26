package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Printable;
import dev.tidings.cli.text.Table;
import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.operations.failed.UnhandledJson;
import dev.tidings.operations.text.Ages;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "list",
        description =
                "Lists messages that wait for a retry, are being handled, or wait behind others of their subject.",
        mixinStandardHelpOptions = true)
final class ListRetries implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Mixin
    private final MessageSelection chosen = new MessageSelection();

    @Mixin
    private final Page page = new Page();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ListRetries(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        page.requireSense(store);
        return store.withEach(service -> list(service.store()));
    }

    private int list(StoreInspection inspected) {
        int limit = page.limit();
        var retries = inspected.retries();
        var messages = retries.list(chosen.filter(), page.after(store), limit);
        var status = retries.status(chosen.filter());
        var next = page.next(messages, WaitingMessage::id);
        if (json) store.printJson(UnhandledJson.waiting(status, messages, next));
        else print(status, messages, next);
        return Exit.DONE;
    }

    private void print(Retries.Status status, List<WaitingMessage> messages, @Nullable Long next) {
        if (!messages.isEmpty()) {
            var table = new Table("ID", "STATE", "DUE", "BEGUN", "QUEUE", "TYPE", "SUBJECT", "WHY");
            for (var message : messages) table.row(cells(message));
            store.print(table);
        }
        store.print("Waiting: " + status.waiting() + ", under way: " + status.underWay() + ", behind others: "
                + status.behind() + ", stuck: " + status.stuck() + ".");
        if (next != null) store.print("There may be more. Next page: " + store.options("--after " + next));
    }

    private static Object[] cells(WaitingMessage waiting) {
        var message = waiting.message();
        var failure = waiting.failure();
        return new Object[] {
            waiting.id(),
            waiting.state().name().toLowerCase(Locale.ROOT).replace('_', ' '),
            due(waiting.dueAt()),
            waiting.attempts(),
            message.queue(),
            Printable.orDash(message.type()),
            Printable.orDash(message.subject()),
            failure == null ? "-" : ListDeadLetters.why(failure.reason(), failure.exception()) + ": " + failure.detail()
        };
    }

    private static String due(@Nullable Instant at) {
        if (at == null) return "-";
        var in = Duration.between(Instant.now(), at);
        return in.isNegative() ? Ages.text(in.negated()) + " ago" : "in " + Ages.text(in);
    }
}
