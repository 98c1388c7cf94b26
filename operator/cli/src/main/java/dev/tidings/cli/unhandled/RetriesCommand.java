package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Store;
import dev.tidings.operations.access.EnvironmentVariables;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(
        name = "retries",
        description = {
            "Shows and controls messages that wait for a retry.",
            "Choose messages by ID, with filters such as --queue and --older-than, or with --all.",
            "Exit code 3: a message does not exist."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "(list | now | cancel)",
        footer = {
            "",
            "Environment:",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD",
            "",
            "Examples: docs/operations/dead-letters.md"
        })
public final class RetriesCommand {

    private RetriesCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        var environment = new EnvironmentVariables(variables);
        return new CommandLine(new RetriesCommand())
                .addSubcommand(new ListRetries(new Store(environment)))
                .addSubcommand(new RetryNow(new Store(environment)))
                .addSubcommand(new CancelRetries(new Store(environment)));
    }
}
