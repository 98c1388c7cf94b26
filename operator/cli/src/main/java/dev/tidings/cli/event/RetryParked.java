package dev.tidings.cli.event;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.eventstore.StreamId;
import dev.tidings.operations.Service;
import dev.tidings.operations.event.EventActions;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "retry",
        description = "Retries the events of a parked stream, from the one that failed.",
        mixinStandardHelpOptions = true)
final class RetryParked implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Parameters(index = "0", paramLabel = "PROJECTION", description = "Name, as tidings events projections shows it.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String projection;

    @Parameters(
            index = "1",
            paramLabel = "STREAM",
            converter = StreamConverter.class,
            description = "For example order/4711.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private StreamId stream;

    RetryParked(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        return store.withService(this::retry);
    }

    private int retry(Service service) throws SQLException {
        if (!new EventActions(service, store.who(), "").retry(projection, stream)) {
            store.complain(projection + " has not parked " + stream + ".");
            return Exit.NOT_SO;
        }
        store.print("The running projection handles " + stream + " again within a few seconds.");
        return Exit.DONE;
    }
}
