package dev.tidings.cli.archive;

import dev.tidings.cli.access.Databases;
import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Printable;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.audit.Archive;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.Settlements;
import dev.tidings.operations.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "archive",
        description =
                "Deletes personal data from the archive of sent messages, and settles changes that a publisher has lost.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "blank | settle")
public final class ArchiveCommand {

    private ArchiveCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        return new CommandLine(new ArchiveCommand())
                .addSubcommand(new Blank(variables))
                .addSubcommand(new Settle(variables));
    }

    /** A verb on all databases that the variables name. */
    abstract static class OnAllDatabases implements Callable<Integer> {

        private final Map<String, String> variables;

        @Spec
        @SuppressWarnings("NullAway.Init") // picocli sets it
        private CommandSpec spec;

        @Option(names = "--because", paramLabel = "TEXT", description = "Reason, for the audit trail.")
        String because = "";

        OnAllDatabases(Map<String, String> variables) {
            this.variables = variables;
        }

        abstract int on(Databases databases);

        @Override
        public Integer call() {
            return on(new Databases(variables, spec.commandLine()));
        }

        void requireReason() {
            if (because.isBlank())
                throw new ParameterException(spec.commandLine(), "This needs a reason. Add --because TEXT.");
        }

        void print(String line) {
            spec.commandLine().getOut().println(Printable.of(line));
        }

        void complain(String line) {
            spec.commandLine().getErr().println(Printable.of(line));
        }
    }

    @Command(
            name = "blank",
            description = {
                "Deletes the archived bodies of a subject's messages, in all schemas of all databases.",
                "If the broker loses such a message, its subscribers get a dead letter without a body."
            },
            mixinStandardHelpOptions = true,
            footer = Databases.HELP)
    static final class Blank extends OnAllDatabases {

        @Mixin
        private final Store store;

        @Parameters(paramLabel = "SUBJECT", description = "Subject of the messages, such as the id of a person.")
        private String subject = "";

        Blank(Map<String, String> variables) {
            super(variables);
            this.store = new Store(new EnvironmentVariables(variables));
        }

        @Override
        int on(Databases databases) {
            return databases.withAllServices(store, services -> {
                long count = 0;
                for (var service : services) count += Archive.blank(service, subject, store.who(), because);
                print("Deleted the bodies of " + Sentences.count(count, "message") + ".");
                return count > 0 && store.leftOut().isEmpty() ? Exit.DONE : Exit.NOT_SO;
            });
        }
    }

    @Command(
            name = "settle",
            description = {
                "Says that a person has dealt with the messages that their publishers have lost.",
                "The audit then no longer fails for them. Missing messages stay."
            },
            mixinStandardHelpOptions = true,
            footer = Databases.HELP)
    static final class Settle extends OnAllDatabases {

        @Option(names = "--queue", paramLabel = "NAME", description = "Only this queue. Repeatable.")
        private List<String> queues = new ArrayList<>();

        Settle(Map<String, String> variables) {
            super(variables);
        }

        @Override
        int on(Databases databases) {
            requireReason();
            return databases.with(services -> {
                var all = services.all();
                if (!all.outages().isEmpty())
                    return databases.failed(all.outages().getFirst());
                var report = Audit.of(all, queues, null);
                long count = Settlements.settle(all, report, Store.operator(), because);
                if (count == 0) complain("The audit has found nothing to settle.");
                else print("Settled " + Sentences.count(count, "message") + ".");
                return count > 0 ? Exit.DONE : Exit.NOT_SO;
            });
        }
    }
}
