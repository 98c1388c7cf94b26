package dev.tidings.cli.saga;

import dev.tidings.cli.access.Store;
import dev.tidings.operations.access.EnvironmentVariables;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(
        name = "saga",
        description = {
            "Shows sagas and their history, and repairs sagas that are stuck.",
            "Choose a saga by its ID or its business key. Its service acts on a request within seconds.",
            "Exit code 3: the saga does not exist or does not allow the request."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "(list | show | resume | skip | retry | cancel)",
        footer = {
            "",
            "Environment:",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD"
        })
public final class SagaCommand {

    private SagaCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        var environment = new EnvironmentVariables(variables);
        return new CommandLine(new SagaCommand())
                .addSubcommand(new ListSagas(new Store(environment)))
                .addSubcommand(new ShowSaga(new Store(environment)))
                .addSubcommand(new SagaRequestCommand.Resume(new Store(environment)))
                .addSubcommand(new SagaRequestCommand.Skip(new Store(environment)))
                .addSubcommand(new SagaRequestCommand.Retry(new Store(environment)))
                .addSubcommand(new SagaRequestCommand.Cancel(new Store(environment)));
    }
}
