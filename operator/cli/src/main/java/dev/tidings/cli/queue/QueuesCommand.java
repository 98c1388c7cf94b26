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
        synopsisSubcommandLabel = "(list | unbind | remove | forget )",
        footer = {
            "",
            "It needs the database and the broker, with the variables that tidings doctor --help lists.",
            "Name the publishers' databases with TIDINGS_DATABASE_URL_2 and so on, to count their scheduled messages."
        })
public final class QueuesCommand {

    private QueuesCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        var environment = new EnvironmentVariables(variables);
        var command = new CommandLine(new QueuesCommand());
        var publishers = new AllPublishers(variables, command);
        return command.addSubcommand(new ListLeftovers(environment, publishers))
                .addSubcommand(new UnbindQueue(environment, publishers))
                .addSubcommand(new RemoveQueue(environment, publishers))
                .addSubcommand(new ForgetQueue(environment, publishers));
    }

    static QueueAccess access(EnvironmentVariables environment, Store store) {
        if (environment.brokers().size() > 1)
            throw store.wrong("Set only one of " + String.join(" and ", environment.brokers()) + ".");
        return QueueAccess.of(environment);
    }
}
