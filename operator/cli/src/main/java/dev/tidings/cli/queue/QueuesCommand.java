package dev.tidings.cli.queue;

import dev.tidings.cli.access.Store;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.queue.QueueAccess;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(
        name = "queues",
        description = {
            "Lists and removes the bindings and queues that are left over.",
            "Exit code 3: the queue is still needed, or messages wait and --discard is missing."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "(list | unbind | remove | forget)",
        footer = {"", "It needs the database and the broker, with the variables that tidings doctor --help lists."})
public final class QueuesCommand {

    private QueuesCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        var environment = new EnvironmentVariables(variables);
        return new CommandLine(new QueuesCommand())
                .addSubcommand(new ListLeftovers(environment))
                .addSubcommand(new UnbindQueue(environment))
                .addSubcommand(new RemoveQueue(environment))
                .addSubcommand(new ForgetQueue(environment));
    }

    static QueueAccess access(EnvironmentVariables environment, Store store) {
        if (environment.brokers().size() > 1)
            throw store.wrong("Set only one of " + String.join(" and ", environment.brokers()) + ".");
        return QueueAccess.of(environment);
    }
}
