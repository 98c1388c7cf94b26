package dev.tidings.cli.contract;

import dev.tidings.cli.access.Store;
import dev.tidings.operations.access.EnvironmentVariables;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(
        name = "contracts",
        description = {
            "Shows which subscribers a change of a message type breaks, and describes the messages of a service.",
            "Contracts are accepted and checked by a test: docs/guide/contracts.md.",
            "Exit code 3 of can-publish: a subscriber cannot read the version, or that is unknown.",
            "Exit code 3 of diff: old subscribers cannot read new messages."
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "(can-publish | retire | diff | docs)",
        footer = {
            "",
            "Environment, for can-publish and retire:",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD"
        })
public final class ContractsCommand {

    private ContractsCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        var environment = new EnvironmentVariables(variables);
        return new CommandLine(new ContractsCommand())
                .addSubcommand(new CanPublish(environment))
                .addSubcommand(new RetireQueue(new Store(environment)))
                .addSubcommand(new DiffContracts())
                .addSubcommand(new DescribeContracts());
    }
}
