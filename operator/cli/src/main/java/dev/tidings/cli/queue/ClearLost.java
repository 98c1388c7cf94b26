package dev.tidings.cli.queue;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Printable;
import dev.tidings.operations.Service;
import dev.tidings.operations.queue.BrokerLosses;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "clear-lost",
        description = {
            "Ends the reports of queues and exchanges that the broker has lost.",
            "It brings no message back, so run tidings audit first."
        },
        mixinStandardHelpOptions = true)
final class ClearLost implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "A queue or an exchange. Default: all.")
    private @Nullable String name;

    @Option(names = "--because", paramLabel = "TEXT", description = "Reason, kept with the record.")
    private String because = "";

    private final AllPublishers databases;

    ClearLost(Store store, AllPublishers databases) {
        this.store = store;
        this.databases = databases;
    }

    @Override
    public Integer call() {
        return databases.withAllServices(store, this::clear);
    }

    private int clear(List<Service> services) throws SQLException {
        long cleared = 0;
        for (var service : services) {
            var losses = new BrokerLosses(service);
            if (!losses.list().isEmpty()) cleared += losses.clear(name, store.who(), because);
        }
        if (cleared > 0) store.print("Cleared reports: " + cleared + ".");
        else store.complain(Printable.of("No loss is reported" + (name == null ? "." : " for " + name + ".")));
        return cleared > 0 ? Exit.DONE : Exit.NOT_SO;
    }
}
