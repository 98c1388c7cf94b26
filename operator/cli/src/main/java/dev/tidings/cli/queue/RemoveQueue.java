package dev.tidings.cli.queue;

import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.queue.Leftovers;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "remove",
        description = {
            "Deletes a leftover queue with its dead letters.",
            "If messages wait, it only shows their number, unless you add --discard."
        },
        mixinStandardHelpOptions = true)
final class RemoveQueue extends QueueChange {

    @Option(names = "--discard", description = DISCARD)
    private boolean discards;

    RemoveQueue(EnvironmentVariables environment, AllPublishers publishers) {
        super(environment, publishers);
    }

    @Override
    String change(Leftovers leftovers) throws SQLException, UnreachableException {
        var gone = leftovers.remove(queue, consent(discards));
        return gone.afterRemoval() + gone.unsent().hint();
    }

    @Override
    List<String> words() {
        return List.of("remove", queue);
    }
}
