package dev.tidings.cli.queue;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Printable;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.doctor.WatchedQueue;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.queue.QueueRefusal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A verb that changes one queue, in each schema that knows it. */
abstract class QueueChange implements Callable<Integer> {

    static final String DISCARD = "Give up the waiting messages: they never take effect. Needs --because.";

    private final EnvironmentVariables environment;
    private final AllPublishers publishers;

    @Mixin
    final Store store;

    @Parameters(paramLabel = "QUEUE", description = "Name of the queue, as tidings queues list shows it.")
    String queue = "";

    @Option(names = "--because", paramLabel = "TEXT", description = "Reason, kept with the record.")
    String because = "";

    QueueChange(EnvironmentVariables environment, AllPublishers publishers) {
        this.publishers = publishers;
        this.environment = environment;
        this.store = new Store(environment);
    }

    /** Returns the text for the operator. */
    abstract String change(Leftovers leftovers) throws SQLException, UnreachableException;

    /** Returns the words of this call after {@code queues}, without the consent. */
    abstract List<String> words();

    /** Returns the schemas to change, of several that know the queue. */
    List<Leftovers> choose(List<Leftovers> owners) throws SQLException {
        return owners;
    }

    Leftovers.Consent consent(boolean discards) {
        if (discards && because.isBlank()) throw store.wrong("--discard needs a reason: add --because.");
        return new Leftovers.Consent(store.who(), because, discards);
    }

    @Override
    public Integer call() {
        if (queue.isBlank() || queue.getBytes(StandardCharsets.UTF_8).length > WatchedQueue.LONGEST)
            throw store.wrong("The name of a queue must have 1 to " + WatchedQueue.LONGEST + " bytes.");
        var access = QueuesCommand.access(environment, store);
        return store.withAllServices(services -> {
            var owners = new ArrayList<Leftovers>();
            for (var service : services) {
                var leftovers = new Leftovers(service, access, publishers.beside(service));
                if (leftovers.knows(queue)) owners.add(leftovers);
            }
            // The broker may have a queue that no store knows.
            if (owners.isEmpty())
                owners.add(new Leftovers(services.getFirst(), access, publishers.beside(services.getFirst())));
            if (owners.size() == 1) return run(owners.getFirst(), "");
            int exitCode = Exit.DONE;
            for (var each : choose(owners))
                exitCode =
                        Math.max(exitCode, run(each, "Schema " + each.service().name() + ": "));
            return exitCode;
        });
    }

    private int run(Leftovers leftovers, String heading) throws SQLException {
        try {
            store.print(Printable.of(heading + change(leftovers)));
            return Exit.DONE;
        } catch (UnreachableException e) {
            return store.failed(Printable.of(heading + e.address() + ": " + e.reason()), e.remedy());
        } catch (QueueRefusal e) {
            store.complain(Printable.of(heading + e.text()));
            var call = words().stream().map(QueueChange::forShell).collect(Collectors.joining(" "));
            if (e.needsConsent())
                store.complain(Printable.of("→ Nothing has changed. To give up these messages: "
                        + store.command("queues " + call) + " --discard --because TEXT"));
            return Exit.NOT_SO;
        }
    }

    private static String forShell(String word) {
        return word.matches("[\\w.:/-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
