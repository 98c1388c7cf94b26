package dev.tidings.cli.contract;

import dev.tidings.cli.access.Exit;
import dev.tidings.contracts.AsyncApi;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.contracts.ContractPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "docs",
        description = "Describes the messages of a service: writes an HTML page and an AsyncAPI document.",
        mixinStandardHelpOptions = true)
final class DescribeContracts implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "FOLDER", description = "Folder with the contracts of a service.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path folder;

    @Option(
            names = "--to",
            paramLabel = "DIRECTORY",
            defaultValue = ".",
            description = "Directory for index.html and asyncapi.json. Default: the current one.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path to;

    @Option(
            names = "--transport",
            paramLabel = "NAME",
            description = "rabbitmq, kafka or postgres. The first two add their bindings. Default: ${DEFAULT-VALUE}.")
    private String transport = "rabbitmq";

    @Override
    public Integer call() throws IOException {
        var system = switch (transport) {
            case "rabbitmq", "kafka" -> transport;
            case "postgres" -> "postgresql";
            default ->
                throw new ParameterException(spec.commandLine(), "--transport must be rabbitmq, kafka or postgres.");
        };
        var contracts = ContractFolder.at(folder).latest();
        if (contracts.isEmpty())
            throw new ParameterException(spec.commandLine(), "There are no accepted contracts in " + folder);
        var title = folder.toAbsolutePath().normalize().getFileName().toString();
        Files.createDirectories(to);
        Files.writeString(to.resolve("index.html"), ContractPage.html(title, contracts));
        Files.writeString(to.resolve("asyncapi.json"), AsyncApi.document(title, "1.0.0", contracts, system));
        var out = spec.commandLine().getOut();
        out.println(to.resolve("index.html"));
        out.println(to.resolve("asyncapi.json"));
        out.flush();
        return Exit.DONE;
    }
}
