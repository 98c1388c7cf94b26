package dev.tidings.cli.subscription;

import dev.tidings.cli.access.Store;
import dev.tidings.operations.access.EnvironmentVariables;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(
        name = "subscriptions",
        description = {
            "Lists, pauses, resumes and rewinds the subscriptions of services.",
            "Exit code 3: the queue was already paused, was not paused, or cannot seek."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "(list | pause | resume | seek)",
        footer = {
            "",
            "Environment:",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD"
        })
public final class SubscriptionsCommand {

    private SubscriptionsCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        var environment = new EnvironmentVariables(variables);
        return new CommandLine(new SubscriptionsCommand())
                .addSubcommand(new ListSubscriptions(new Store(environment)))
                .addSubcommand(new PauseSubscription(new Store(environment)))
                .addSubcommand(new ResumeSubscription(new Store(environment)))
                .addSubcommand(new SeekSubscription(new Store(environment)));
    }
}
