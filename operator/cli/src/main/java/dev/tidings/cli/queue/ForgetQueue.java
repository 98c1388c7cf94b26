package dev.tidings.cli.queue;

import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.subscription.RecordedQueue;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine.Command;

@Command(
        name = "forget",
        description = {
            "Deletes the records of a queue that another service keeps.",
            "It changes neither the broker nor any message."
        },
        mixinStandardHelpOptions = true)
final class ForgetQueue extends QueueChange {

    ForgetQueue(EnvironmentVariables environment, AllPublishers publishers) {
        super(environment, publishers);
    }

    @Override
    String change(Leftovers leftovers) throws SQLException {
        long stored = leftovers.forget(queue, store.who(), because);
        var done = "Forgotten: " + queue
                + ". The broker keeps it, and no subscription of this service continues its work.";
        return stored == 0
                ? done
                : done + " The store keeps " + Sentences.count(stored, "message") + " of it: see "
                        + store.command("dlq list") + " and " + store.command("retries list");
    }

    @Override
    List<String> words() {
        return List.of("forget", queue);
    }

    /** Leaves the records of the service that keeps the queue. */
    @Override
    List<Leftovers> choose(List<Leftovers> owners) throws SQLException {
        var former = without(owners, RecordedQueue::isWanted);
        if (!former.isEmpty()) return former;
        var stopped = without(owners, RecordedQueue::isDeclared);
        if (stopped.size() == 1) return stopped;
        throw store.wrong("The services of several schemas want this queue. Choose one with --schema.");
    }

    private List<Leftovers> without(List<Leftovers> owners, Predicate<RecordedQueue> keeps) throws SQLException {
        var others = new ArrayList<Leftovers>();
        for (var each : owners)
            if (RecordedQueue.named(each.service(), queue).filter(keeps).isEmpty()) others.add(each);
        return others;
    }
}
