package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Printable;
import dev.tidings.cli.text.Table;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.Cause;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.failed.CauseScan;
import dev.tidings.operations.failed.UnhandledJson;
import dev.tidings.operations.text.Ages;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "list", description = "Lists dead letters in their order of arrival.", mixinStandardHelpOptions = true)
final class ListDeadLetters implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Mixin
    private final LetterSelection chosen = new LetterSelection();

    @Mixin
    private final Page page = new Page();

    @Option(names = "--group", description = "Count them by cause: queue, type, reason, exception and text.")
    private boolean grouped;

    @Option(names = "--discarded", description = "List discarded messages instead.")
    private boolean discarded;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ListDeadLetters(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        if (grouped && discarded) throw store.wrong("--group and --discarded cannot be combined.");
        page.requireSense(store);
        var filter = chosen.filter(store);
        return store.withEach(service -> grouped ? groups(service, filter) : list(service.store(), filter));
    }

    private int groups(Service service, LetterFilter filter) throws SQLException {
        var groups = CauseScan.all(service, filter);
        if (json) store.printJson(UnhandledJson.groups(groups));
        else store.print(table(groups));
        return Exit.DONE;
    }

    static Object table(List<Cause> groups) {
        if (groups.isEmpty()) return "No dead letters.";
        var table = new Table("COUNT", "QUEUE", "TYPE", "OLDEST", "NEWEST", "CAUSE", "REASON");
        for (var group : groups)
            table.row(
                    group.count(),
                    group.queue(),
                    Printable.orDash(group.type()),
                    ago(group.oldest()),
                    ago(group.newest()),
                    group.code(),
                    why(group.reason(), group.exception()) + ": " + group.text());
        return table;
    }

    private int list(StoreInspection inspected, LetterFilter filter) {
        var letters = LetterSelection.page(inspected.deadLetters(), filter, discarded, page.after(store), page.limit());
        var next = page.next(letters, DeadLetter::id);
        if (json) store.printJson(UnhandledJson.letters(letters, next));
        else print(letters, next);
        return Exit.DONE;
    }

    private void print(List<DeadLetter> letters, @Nullable Long next) {
        if (letters.isEmpty()) {
            store.print(discarded ? "No discarded messages." : "No dead letters.");
            return;
        }
        var table = new Table("ID", "FAILED", "TRIED", "QUEUE", "TYPE", "SUBJECT", "WHY");
        for (var letter : letters) table.row(cells(letter));
        store.print(table);
        if (next != null) store.print("There may be more. Next page: " + store.options("--after " + next));
    }

    private static Object[] cells(DeadLetter letter) {
        var message = letter.message();
        var failure = letter.failure();
        var given = letter.discarded();
        var why = why(failure.reason(), failure.exception()) + ": " + failure.detail();
        return new Object[] {
            letter.id(),
            ago(failure.last()),
            letter.attempts(),
            message.queue(),
            Printable.orDash(message.type()),
            Printable.orDash(message.subject()),
            given == null ? why : "discarded, " + given.reason() + "; " + why
        };
    }

    static String why(String reason, @Nullable String exception) {
        return exception == null ? reason : reason + " " + exception.substring(exception.lastIndexOf('.') + 1);
    }

    static String ago(Instant time) {
        var age = Duration.between(time, Instant.now());
        return Ages.text(age.isNegative() ? Duration.ZERO : age);
    }
}
