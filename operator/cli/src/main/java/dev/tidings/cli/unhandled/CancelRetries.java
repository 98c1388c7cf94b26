package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.JsonText;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.Service;
import dev.tidings.operations.failed.RetryActions;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "cancel",
        description = {
            "Turns messages that wait for a retry into dead letters; none is lost. Running attempts take no effect.",
            "Messages that wait behind others of their subject do not change."
        },
        mixinStandardHelpOptions = true)
final class CancelRetries implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Mixin
    private final MessageSelection chosen = new MessageSelection();

    @Option(names = "--all", description = "All messages that wait for a retry or are being handled.")
    private boolean all;

    @Option(names = "--because", paramLabel = "TEXT", required = true, description = "Reason, shown by dlq list.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String because;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    CancelRetries(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        var filter = chosen.filter(store, all);
        if (because.isBlank()) throw store.wrong("--because needs a reason.");
        return store.withService(service -> cancel(service, filter));
    }

    private int cancel(Service service, UnhandledFilter filter) throws SQLException {
        long count = new RetryActions(service, store.who()).cancel(filter, because);
        store.print(json ? JsonText.indented(Json.result("cancelled", count)) : "Dead letters now: " + count + ".");
        return Counted.isShort(count, filter) ? Exit.NOT_SO : Exit.DONE;
    }
}
