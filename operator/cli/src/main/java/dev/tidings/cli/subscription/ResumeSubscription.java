package dev.tidings.cli.subscription;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.Service;
import dev.tidings.operations.subscription.Subscriptions;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "resume",
        description = "Handles the messages of a paused queue again, in all instances within five seconds.",
        mixinStandardHelpOptions = true)
final class ResumeSubscription implements Callable<Integer> {

    @Mixin
    private final Store store;

    @Parameters(paramLabel = "QUEUE", description = "Name of the queue, as tidings subscriptions list shows it.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String queue;

    ResumeSubscription(Store store) {
        this.store = store;
    }

    @Override
    public Integer call() {
        return store.withService(this::resume);
    }

    private int resume(Service service) throws SQLException {
        if (new Subscriptions(service).resume(queue, store.who(), "")) {
            store.print("Resumed: " + queue + ".");
            return Exit.DONE;
        }
        store.complain(queue + " is not paused.");
        return Exit.NOT_SO;
    }
}
