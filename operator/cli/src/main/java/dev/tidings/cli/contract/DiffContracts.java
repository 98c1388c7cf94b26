package dev.tidings.cli.contract;

import dev.tidings.cli.access.Exit;
import dev.tidings.contracts.Change;
import dev.tidings.contracts.ContractFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "diff",
        description = "Compares two versions of a message type. Exit code 3: old subscribers cannot read new messages.",
        mixinStandardHelpOptions = true)
final class DiffContracts implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "FOLDER", description = "Folder with the contracts of a service.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private Path folder;

    @Parameters(index = "1", paramLabel = "TYPE", description = "Type of the message, for example user.created.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String type;

    @Parameters(index = "2", paramLabel = "FROM", description = "The earlier version.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String from;

    @Parameters(index = "3", paramLabel = "TO", description = "The later version.")
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private String to;

    @Override
    public Integer call() {
        var verdict = ContractFolder.at(folder).compare(type, from, to);
        if (verdict == null)
            throw new ParameterException(
                    spec.commandLine(), "There is no contract of " + type + " " + from + " or " + to + " in " + folder);
        print("Old subscribers cannot read new messages", verdict.forOldReaders());
        print("New subscribers cannot read old messages", verdict.forNewReaders());
        print("Check", verdict.warnings());
        var out = spec.commandLine().getOut();
        out.println("→ " + meaning(verdict.change()));
        out.flush();
        return verdict.change() == Change.MAJOR ? Exit.NOT_SO : Exit.DONE;
    }

    private void print(String title, List<?> findings) {
        if (findings.isEmpty()) return;
        var out = spec.commandLine().getOut();
        out.println(title + ":");
        findings.forEach(each -> out.println("  " + each));
    }

    private static String meaning(Change change) {
        return switch (change) {
            case NONE -> "The contracts are the same.";
            case PATCH -> "A patch: nothing has changed on the wire.";
            case MINOR -> "A minor version: both sides understand each other.";
            case MINOR_WITH_UPCASTER -> "A minor version. New subscribers need an upcaster for old messages.";
            case MAJOR -> "A major version: publish it under a new name, beside the old one.";
        };
    }
}
