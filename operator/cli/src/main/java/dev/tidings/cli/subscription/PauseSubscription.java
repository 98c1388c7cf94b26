package dev.tidings.cli.subscription;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.Service;
import dev.tidings.operations.subscription.Subscriptions;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "pause",
        description = {
            "Stops handling the messages of a queue, in all instances within five seconds. The messages wait in order;",
            "running handlers finish."
        },
        mixinStandardHelpOptions = true)
final class PauseSubscription implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Parameters(paramLabel = "QUEUE", description = "Name of the queue, as tidings subscriptions list shows it.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String queue;

    @Option(names = "--because", paramLabel = "TEXT", required = true, description = "Reason, shown by list.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String because;

    PauseSubscription(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        if (because.isBlank()) throw store.wrong("--because needs a reason.");
        return store.withService(this::pause);
    }

    private int pause(Service service) throws SQLException {
        var subscriptions = new Subscriptions(service);
        if (!subscriptions.pause(queue, store.who(), because)) {
            store.complain(queue + " is already paused.");
            return Exit.NOT_SO;
        }
        store.print("Paused: " + queue + ".");
        if (!subscriptions.isKnown(queue))
            store.complain("No service has consumed it yet with schema " + service.name()
                    + ". Is the name right? Is TIDINGS_DATABASE_URL the subscriber's database?");
        return Exit.DONE;
    }
}
