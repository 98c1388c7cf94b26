package dev.tidings.cli.contract;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.Service;
import dev.tidings.operations.contract.Retirement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "retire",
        description = {
            "Deletes the announcements of a queue that no longer exists, in all schemas of the database or only in",
            "--schema. A service that still uses the queue announces it again within a minute."
        },
        mixinStandardHelpOptions = true)
final class RetireQueue implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Parameters(paramLabel = "QUEUE", description = "Name of the queue, as tidings contracts can-publish shows it.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String queue;

    RetireQueue(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        return store.withAllServices(this::retire);
    }

    private int retire(List<Service> services) throws SQLException {
        var retirement = new Retirement(queue);
        boolean known = false;
        for (var service : services) known |= retirement.in(service, store.who(), "");
        if (known) store.print("Retired: " + queue + ".");
        else store.complain("There are no announcements for " + queue + ".");
        if (known)
            store.print("If the broker still has the queue, it keeps filling until you run "
                    + store.command("queues remove " + queue));
        return known ? Exit.DONE : Exit.NOT_SO;
    }
}
