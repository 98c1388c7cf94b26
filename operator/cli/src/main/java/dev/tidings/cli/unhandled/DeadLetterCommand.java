package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Store;
import dev.tidings.operations.access.EnvironmentVariables;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(
        name = "dlq",
        description = {
            "Shows, replays and discards dead letters: failed messages that wait for a person.",
            "Choose messages by ID, with filters such as --queue and --older-than, or with --all.",
            "Exit code 3: a message does not exist, or the replay stopped early."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "(list | show | replay | discard | export)",
        footer = {
            "",
            "Environment:",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD",
            "",
            "Examples: docs/operations/dead-letters.md"
        })
public final class DeadLetterCommand {

    private DeadLetterCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        var environment = new EnvironmentVariables(variables);
        return new CommandLine(new DeadLetterCommand())
                .addSubcommand(new ListDeadLetters(new Store(environment)))
                .addSubcommand(new ShowDeadLetter(new Store(environment)))
                .addSubcommand(new ReplayDeadLetters(new Store(environment)))
                .addSubcommand(new DiscardDeadLetters(new Store(environment)))
                .addSubcommand(new ExportDeadLetters(new Store(environment)));
    }
}
