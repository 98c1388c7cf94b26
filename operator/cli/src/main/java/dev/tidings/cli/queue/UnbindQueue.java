package dev.tidings.cli.queue;

import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.queue.Leftovers;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "unbind",
        description = {
            "Ends the leftover bindings of a queue, while the service runs.",
            "If messages wait, it only shows their number, unless you add --discard."
        },
        mixinStandardHelpOptions = true)
final class UnbindQueue extends QueueChange {

    @Option(names = "--type", paramLabel = "TYPE", description = "Only this type or pattern.")
    private @Nullable String type;

    @Option(names = "--discard", description = DISCARD)
    private boolean discards;

    UnbindQueue(EnvironmentVariables environment, AllPublishers publishers) {
        super(environment, publishers);
    }

    @Override
    String change(Leftovers leftovers) throws SQLException, UnreachableException {
        var gone = leftovers.unbind(queue, type, consent(discards));
        return gone.afterRemoval() + gone.unsent().hint();
    }

    @Override
    List<String> words() {
        return type == null ? List.of("unbind", queue) : List.of("unbind", queue, "--type", type);
    }
}
