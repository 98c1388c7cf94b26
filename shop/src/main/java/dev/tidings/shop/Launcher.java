package dev.tidings.shop;

import dev.tidings.embedded.EmbeddedStartException;
import dev.tidings.shop.demo.DemoCommand;
import dev.tidings.shop.demo.DemoException;
import dev.tidings.shop.service.ServiceStartException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Command line of the reference services: {@code demo} runs all of them, {@code run} runs one. */
@Command(
        name = "tidings",
        description = "The reference services of Tidings.",
        mixinStandardHelpOptions = true,
        versionProvider = Launcher.Version.class,
        subcommands = {DemoCommand.class, RunCommand.class},
        synopsisSubcommandLabel = "(demo | run)")
public final class Launcher {

    /** Exit code for wrong arguments; see docs/reference/command-line.md. */
    private static final int USAGE = 2;

    private Launcher() {}

    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        var commandLine = new CommandLine(new Launcher());
        commandLine.getCommandSpec().exitCodeOnInvalidInput(USAGE);
        for (var command : commandLine.getSubcommands().values())
            command.getCommandSpec().exitCodeOnInvalidInput(USAGE).versionProvider(new Version());
        return commandLine.setExecutionExceptionHandler((failure, command, parsed) -> {
            if (isForPeople(failure))
                command.getErr().println(command.getColorScheme().errorText(messageOf(failure)));
            else failure.printStackTrace(command.getErr());
            return command.getCommandSpec().exitCodeOnExecutionException();
        });
    }

    /** Returns whether the message alone explains the failure; otherwise the stack trace is printed. */
    private static boolean isForPeople(Exception failure) {
        return failure instanceof DemoException
                || failure instanceof ServiceStartException
                || failure instanceof EmbeddedStartException;
    }

    private static String messageOf(Exception failure) {
        return String.valueOf(failure.getMessage());
    }

    /** Reads the version from the jar's manifest. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            var version = Launcher.class.getPackage().getImplementationVersion();
            return new String[] {"tidings " + (version == null ? "(not packaged)" : version)};
        }
    }
}
