package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.JsonText;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.job.Verb;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "discard",
        description = {
            "Gives up dead letters: they never take effect. Messages that wait behind them are handled next.",
            "For a while, list --discarded still shows them."
        },
        mixinStandardHelpOptions = true)
final class DiscardDeadLetters implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Mixin
    private final LetterSelection chosen = new LetterSelection();

    @Option(names = "--all", description = "All dead letters.")
    private boolean all;

    @Option(names = "--because", paramLabel = "TEXT", required = true, description = "Reason, kept with the record.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String because;

    @Option(names = "--dry-run", description = "Only count the messages.")
    private boolean dryRun;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    DiscardDeadLetters(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        var filter = chosen.filter(store, all);
        if (because.isBlank()) throw store.wrong("--because needs a reason.");
        return store.withService(service ->
                dryRun ? Counted.print(store, service, filter, "would be discarded", json) : discard(service, filter));
    }

    private int discard(Service service, LetterFilter filter) throws SQLException, InterruptedException {
        var job = BulkChange.run(store, service, Verb.DISCARD, filter, because, ReplayPace.DEFAULT);
        long count = job.progress().changed();
        store.print(json ? JsonText.indented(Json.result("discarded", count)) : "Discarded: " + count + ".");
        return BulkChange.exit(store, job, Counted.isShort(count, filter.conditions()) ? Exit.NOT_SO : Exit.DONE);
    }
}
