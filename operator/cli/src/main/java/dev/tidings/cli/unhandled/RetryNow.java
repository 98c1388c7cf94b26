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
        name = "now",
        description = "Retries messages now. Messages that are being handled or wait behind others do not change.",
        mixinStandardHelpOptions = true)
final class RetryNow implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Mixin
    private final MessageSelection chosen = new MessageSelection();

    @Option(names = "--all", description = "All messages that wait for a retry.")
    private boolean all;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    RetryNow(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        var filter = chosen.filter(store, all);
        return store.withService(service -> retryNow(service, filter));
    }

    private int retryNow(Service service, UnhandledFilter filter) throws SQLException {
        long count = new RetryActions(service, store.who()).retryNow(filter, "");
        store.print(json ? JsonText.indented(Json.result("due", count)) : "Due now: " + count + ".");
        return Counted.isShort(count, filter) ? Exit.NOT_SO : Exit.DONE;
    }
}
