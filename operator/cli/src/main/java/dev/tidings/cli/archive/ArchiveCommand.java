package dev.tidings.cli.archive;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.audit.Archive;
import dev.tidings.operations.text.Sentences;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "archive",
        description = "Deletes personal data from the archive of sent messages.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "blank")
public final class ArchiveCommand {

    private ArchiveCommand() {}

    public static CommandLine commandLine(Map<String, String> variables) {
        return new CommandLine(new ArchiveCommand())
                .addSubcommand(new Blank(new Store(new EnvironmentVariables(variables))));
    }

    @Command(
            name = "blank",
            description = {
                "Deletes the archived bodies of a subject's messages, in all schemas of the database.",
                "The audit still counts them, and no repair can bring them back."
            },
            mixinStandardHelpOptions = true)
    static final class Blank implements Callable<Integer> {

        @Mixin
        private final Store store;

        @Parameters(paramLabel = "SUBJECT", description = "Subject of the messages, such as the id of a person.")
        private String subject = "";

        @Option(names = "--because", paramLabel = "TEXT", description = "Reason, for the audit trail.")
        private String because = "";

        Blank(Store store) {
            this.store = store;
        }

        @Override
        public Integer call() {
            return store.withAllServices(services -> {
                long count = 0;
                for (var service : services) {
                    var archive = Archive.of(service);
                    if (archive.isPresent()) count += archive.get().blank(subject, store.who(), because);
                }
                store.print("Deleted the bodies of " + Sentences.count(count, "message") + ".");
                return count > 0 && store.leftOut().isEmpty() ? Exit.DONE : Exit.NOT_SO;
            });
        }
    }
}
