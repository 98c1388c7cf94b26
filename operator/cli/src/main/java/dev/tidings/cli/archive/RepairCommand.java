package dev.tidings.cli.archive;

import dev.tidings.cli.access.Databases;
import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.cli.text.Printable;
import dev.tidings.operations.Service;
import dev.tidings.operations.subscription.CursorChange;
import dev.tidings.operations.subscription.Repair;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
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
            "Lets a queue go on after a restore of its database. Its handlers then run again for the lost messages.",
            "It needs only that database, whether the service runs or not. Without --yes, it only shows its plan.",
            "Exit code 3: there is no such queue, or it does not heal."
        },
        mixinStandardHelpOptions = true,
        footer = Databases.HELP)
public final class RepairCommand implements Callable<Integer> {

    private final Map<String, String> environment;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Parameters(paramLabel = "QUEUE", arity = "1..*", description = "Name of the queue, as tidings audit shows it.")
    private List<String> queues = new ArrayList<>();

    @Option(
            names = "--service",
            paramLabel = "NAME",
            description = "The subscriber, if several services have the queue.")
    private @Nullable String service;

    @Option(names = "--because", paramLabel = "TEXT", description = "Reason, for the audit trail.")
    private String because = "";

    @Option(names = "--yes", description = "Carries the plan out.")
    private boolean isConfirmed;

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
                    repair(new Repair(subscriberOf(queue, all.values()), queue));
                } catch (CursorChange.Refusal e) {
                    spec.commandLine().getErr().println(Printable.of(String.valueOf(e.getMessage())));
                    exitCode = Exit.NOT_SO;
                }
            }
            return exitCode;
        });
    }

    private Service subscriberOf(String queue, List<Service> services) throws SQLException {
        var found = new ArrayList<Service>();
        for (var each : services)
            if ((service == null || each.name().equals(service)) && CursorChange.knows(each, queue)) found.add(each);
        if (found.size() == 1) return found.getFirst();
        throw new CursorChange.Refusal(
                found.isEmpty()
                        ? "No service in these databases has the queue " + queue + ". " + Tool.COMMAND
                                + " audit lists them."
                        : "Several services have the queue " + queue + ". Choose one with --service: "
                                + found.stream().map(Service::name).toList());
    }

    private void repair(Repair repair) throws SQLException {
        repair.plan().forEach(this::print);
        if (isConfirmed) repair.run(Store.operator(), because);
        print(
                isConfirmed
                        ? "Done. The queue fetches its messages when it runs."
                        : "→ Nothing has changed. Add --yes to carry this out.");
    }

    private void print(String line) {
        var out = spec.commandLine().getOut();
        out.println(Printable.of(line));
        out.flush();
    }
}
