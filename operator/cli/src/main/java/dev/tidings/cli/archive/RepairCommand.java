package dev.tidings.cli.archive;

import dev.tidings.cli.access.Databases;
import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Printable;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.Repair;
import dev.tidings.operations.audit.RepairRefusal;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "repair",
        description = {
            "Gives a queue its missing messages from the publishers' archives.",
            "Without --yes, it only shows its plan. You can interrupt it, and run it again for the rest.",
            "Exit code 3: the repair is not safe."
        },
        mixinStandardHelpOptions = true,
        footer = Databases.HELP)
public final class RepairCommand implements Callable<Integer> {

    private static final Duration BETWEEN_LINES = Duration.ofSeconds(2);

    private final Map<String, String> environment;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Parameters(paramLabel = "QUEUE", arity = "1..*", description = "Name of the queue, as tidings audit shows it.")
    private List<String> queues = new ArrayList<>();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = SinceConverter.class,
            description =
                    "Only messages from this age or time on, such as 7d. Includes events from before the queue was bound.")
    private @Nullable Instant since;

    @Option(
            names = "--service",
            paramLabel = "NAME",
            description = "The subscriber, if several services have the queue.")
    private @Nullable String service;

    @Option(names = "--because", paramLabel = "TEXT", description = "Reason, for the audit trail.")
    private String because = "";

    @Option(names = "--yes", description = "Carries the plan out.")
    private boolean isConfirmed;

    private long nextLine = System.nanoTime();

    public RepairCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        var databases = new Databases(environment, spec.commandLine());
        return databases.with(services -> {
            var all = services.all();
            if (!all.outages().isEmpty()) return databases.failed(all.outages().getFirst());
            int exitCode = Exit.DONE;
            for (var queue : queues) {
                try {
                    repair(Repair.of(all, service, queue, since));
                } catch (RepairRefusal e) {
                    spec.commandLine().getErr().println(Printable.of(String.valueOf(e.getMessage())));
                    exitCode = Exit.NOT_SO;
                }
            }
            if (isConfirmed) Audit.of(all, queues, null); // ends the trouble
            return exitCode;
        });
    }

    private void repair(Repair repair) throws SQLException {
        var plan = repair.plan();
        print(plan.headline());
        for (var sentence : plan.sentences()) print("  " + sentence);
        if (plan.isEmpty()) return;
        if (!isConfirmed) {
            print("→ Nothing has changed. Add --yes to carry this out.");
            return;
        }
        long stored = repair.run(Store.operator(), because, count -> {
            if (count >= plan.messages() || System.nanoTime() - nextLine < 0) return;
            nextLine = System.nanoTime() + BETWEEN_LINES.toNanos();
            print(count + " of " + plan.messages());
        });
        print("Stored " + Sentences.count(stored, "message") + ". The service handles them when the queue runs.");
    }

    private void print(String line) {
        var out = spec.commandLine().getOut();
        out.println(Printable.of(line));
        out.flush();
    }
}
