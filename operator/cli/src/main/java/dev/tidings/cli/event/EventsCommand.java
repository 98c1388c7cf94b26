package dev.tidings.cli.event;

import dev.tidings.cli.access.Store;
import dev.tidings.operations.access.EnvironmentVariables;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(
        name = "events",
        description = {
            "Reads events, controls projections, and erases personal data.",
            "A stream is a type and an id, for example order/4711.",
            "Exit code 3: the stream does not exist or is not parked, or the person has no key."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "(streams | read | tail | projections | retry | switch | retire | erase)",
        footer = {
            "",
            "Environment:",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD"
        })
public final class EventsCommand {

    private EventsCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        var environment = new EnvironmentVariables(variables);
        return new CommandLine(new EventsCommand())
                .addSubcommand(new ListStreams(new Store(environment)))
                .addSubcommand(new ReadStream(new Store(environment)))
                .addSubcommand(new TailEvents(new Store(environment)))
                .addSubcommand(new ListProjections(new Store(environment)))
                .addSubcommand(new RetryParked(new Store(environment)))
                .addSubcommand(new SwitchVersion(new Store(environment)))
                .addSubcommand(new RetireProjection(new Store(environment)))
                .addSubcommand(new ErasePerson(new Store(environment)));
    }
}
