package dev.tidings.cli;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.RunningDemo;
import dev.tidings.cli.archive.ArchiveCommand;
import dev.tidings.cli.archive.AuditCommand;
import dev.tidings.cli.archive.RepairCommand;
import dev.tidings.cli.console.ConsoleCommand;
import dev.tidings.cli.contract.ContractsCommand;
import dev.tidings.cli.doctor.DoctorCommand;
import dev.tidings.cli.event.EventsCommand;
import dev.tidings.cli.explain.ExplainCommand;
import dev.tidings.cli.explain.FindCommand;
import dev.tidings.cli.queue.QueuesCommand;
import dev.tidings.cli.saga.SagaCommand;
import dev.tidings.cli.subscription.SubscriptionsCommand;
import dev.tidings.cli.trend.TrendsCommand;
import dev.tidings.cli.unhandled.DeadLetterCommand;
import dev.tidings.cli.unhandled.RetriesCommand;
import dev.tidings.contracts.ContractException;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.text.Tool;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BooleanSupplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command-line tool for operators. */
@Command(
        name = "tidings",
        description = {
            "Finds and repairs problems of services that use Tidings.",
            "More about a verb: tidings VERB --help"
        },
        mixinStandardHelpOptions = true,
        versionProvider = Launcher.Version.class,
        synopsisSubcommandLabel = "VERB [options]",
        footer = {
            "",
            "Environment:",
            "  TIDINGS_BROKER_URI     amqp://user:password@host:5672/vhost",
            "                         For Kafka, set TIDINGS_BROKER_KAFKA_SERVERS instead: host:9092",
            "  TIDINGS_DATABASE_URL   jdbc:postgresql://host:5432/database,",
            "                         with TIDINGS_DATABASE_USER and TIDINGS_DATABASE_PASSWORD",
            "  TIDINGS_STACKTRACE     adds the stack trace to an internal error",
            "  NO_COLOR               disables colours"
        })
public final class Launcher {

    private static final int WIDTH = 100;

    /** If this variable is set, an internal error is printed with its stack trace. */
    private static final String STACK_TRACE = "TIDINGS_STACKTRACE";

    private Launcher() {}

    /** Runs the tool and ends the process with a code of {@link Exit}. */
    public static void main(String[] arguments) {
        if (Arrays.stream(arguments).anyMatch(Launcher::isDamaged)) {
            System.err.println("An argument has characters that the locale cannot read. Set LC_ALL=C.UTF-8.");
            System.exit(Exit.USAGE);
        }
        var out = new StandardOutput();
        var demo = RunningDemo.find(System.getProperty("tidings.checkout"), System.getenv());
        var tool = demo.announceIn(commandLine(demo.addTo(System.getenv()), out::isUnread));
        System.exit(tool.setOut(out.writer()).execute(arguments));
    }

    /** Java replaces each byte that the locale cannot read. A verb would then act on another text. */
    private static boolean isDamaged(String argument) {
        return argument.contains("\uFFFD") && !"UTF-8".equals(System.getProperty("sun.jnu.encoding"));
    }

    static CommandLine commandLine(Map<String, String> environment) {
        return commandLine(environment, () -> false);
    }

    /** @param isUnread whether writing failed because the reader of the output has gone */
    private static CommandLine commandLine(Map<String, String> environment, BooleanSupplier isUnread) {
        var commandLine = new CommandLine(new Launcher());
        Help.addCheckoutVerbs(commandLine, Tool.CHECKOUT_VERBS);
        commandLine
                .addSubcommand(new DoctorCommand(environment, InstantSource.system()))
                .addSubcommand(new ConsoleCommand(environment))
                .addSubcommand(new FindCommand(environment))
                .addSubcommand(new TrendsCommand(environment))
                .addSubcommand(new ExplainCommand(environment, InstantSource.system()))
                .addSubcommand(new AuditCommand(environment))
                .addSubcommand(new RepairCommand(environment))
                .addSubcommand(ArchiveCommand.commandLine(environment))
                .addSubcommand(DeadLetterCommand.commandLine(environment))
                .addSubcommand(RetriesCommand.commandLine(environment))
                .addSubcommand(SagaCommand.commandLine(environment))
                .addSubcommand(SubscriptionsCommand.commandLine(environment))
                .addSubcommand(QueuesCommand.commandLine(environment))
                .addSubcommand(EventsCommand.commandLine(environment))
                .addSubcommand(ContractsCommand.commandLine(environment))
                .addSubcommand(new KafkaCommand(environment))
                .addSubcommand(new MoveQueuesCommand(environment))
                .addSubcommand(new MigrateCommand(environment))
                .addSubcommand(new SchemaCommand());
        commandLine.addSubcommand(new CompletionCommand());
        Help.complete(commandLine);
        tell(commandLine);
        return commandLine
                .setUsageHelpWidth(WIDTH)
                .setExpandAtFiles(false) // a subject may begin with @
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionStrategy(parsed -> run(parsed, isUnread))
                .setExecutionExceptionHandler((fault, command, parsed) -> tellFault(fault, command, environment))
                .setParameterExceptionHandler(Launcher::refuse);
    }

    /** Runs a verb. An incomplete export must not end with the code of a complete one. */
    private static int run(ParseResult parsed, BooleanSupplier isUnread) {
        var command = parsed.commandSpec().commandLine();
        // picocli ignores an unknown verb beside --help.
        if (!parsed.unmatched().isEmpty()) throw new UnmatchedArgumentException(command, parsed.unmatched());
        int exitCode = new CommandLine.RunLast().execute(parsed);
        if (!command.getOut().checkError()) return exitCode;
        if (isUnread.getAsBoolean()) return Exit.UNREAD;
        command.getErr()
                .println("The output is incomplete: writing failed. Is the disk full? Completed changes remain.");
        return Exit.FAILED;
    }

    /** Gives every verb the same version and the same exit codes. */
    private static void tell(CommandLine commandLine) {
        var spec = commandLine.getCommandSpec();
        spec.versionProvider(new Version());
        spec.exitCodeOnInvalidInput(Exit.USAGE).exitCodeOnExecutionException(Exit.FAILED);
        commandLine.getSubcommands().values().forEach(Launcher::tell);
    }

    /** Prints only the error, because the whole help is longer than a screen. */
    private static int refuse(ParameterException wrong, String[] arguments) {
        var command = wrong.getCommandLine();
        var err = command.getErr();
        err.println(command.getColorScheme().errorText(WrongCall.text(wrong)));
        err.println("See --help.");
        return Exit.USAGE;
    }

    /** Prints an internal error. Only developers need its stack trace. */
    private static int tellFault(Exception fault, CommandLine command, Map<String, String> environment) {
        var err = command.getErr();
        if (fault instanceof ContractException damagedFile) {
            err.println(damagedFile.getMessage());
            return Exit.FAILED;
        }
        var secrets = new EnvironmentVariables(environment);
        err.println(secrets.withoutSecrets("Internal error: " + fault));
        if (environment.containsKey(STACK_TRACE)) err.println(secrets.withoutSecrets(stackTrace(fault)));
        else err.println("→ Please report this error. " + STACK_TRACE + "=1 adds the stack trace.");
        return Exit.FAILED;
    }

    private static String stackTrace(Exception fault) {
        var text = new StringWriter();
        fault.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            var version = Launcher.class.getPackage().getImplementationVersion();
            return new String[] {"tidings " + (version == null ? "(not packaged)" : version)};
        }
    }
}
