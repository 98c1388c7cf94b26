package dev.tidings.cli.event;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.Service;
import dev.tidings.operations.event.EventActions;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "retire",
        description = "Removes a projection that no application runs any more.",
        mixinStandardHelpOptions = true)
final class RetireProjection implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Parameters(paramLabel = "PROJECTION", description = "Name, as tidings events projections shows it.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String projection;

    RetireProjection(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        return store.withService(this::retire);
    }

    private int retire(Service service) throws SQLException {
        if (!new EventActions(service, store.who(), "").retire(projection)) {
            store.complain("There is no projection " + projection + ", or an instance still runs it.");
            return Exit.NOT_SO;
        }
        store.print(projection + " is retired. It returns if an application runs it again.");
        return Exit.DONE;
    }
}
