package dev.tidings.cli.archive;

import dev.tidings.cli.access.Databases;
import dev.tidings.cli.access.Exit;
import dev.tidings.cli.text.AgeConverter;
import dev.tidings.cli.text.JsonText;
import dev.tidings.cli.text.Printable;
import dev.tidings.cli.text.Table;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.AuditReport;
import dev.tidings.operations.audit.LostChanges;
import dev.tidings.operations.audit.QueueAudit;
import dev.tidings.operations.services.Services;
import dev.tidings.operations.text.Tool;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "audit",
        description = {
            "Shows until when each queue is complete, and finds changes that a publisher has lost. It needs no broker.",
            "Exit code 3: a message is missing or lost, or a service cannot be checked."
        },
        mixinStandardHelpOptions = true,
        footer = Databases.HELP)
public final class AuditCommand implements Callable<Integer> {

    private static final int MOST_NAMED = 20;
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final Map<String, String> environment;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(names = "--queue", paramLabel = "NAME", description = "Only this queue. Repeatable.")
    private List<String> queues = new ArrayList<>();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = SinceConverter.class,
            description = "Only lost changes from this age or time on, such as 2h or 2026-01-31T12:00:00Z.")
    private @Nullable Instant since;

    @Option(names = "--json", description = "Prints JSON, which names up to 1,000 messages of each queue.")
    private boolean json;

    @Option(
            names = "--wait",
            arity = "0..1",
            fallbackValue = "5m",
            paramLabel = "TIME",
            converter = AgeConverter.class,
            description = "Waits until the running queues are complete up to the call; 5m at most, or this time.")
    private @Nullable Duration patience;

    public AuditCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        var databases = new Databases(environment, spec.commandLine());
        return databases.with(services -> {
            boolean isLate = patience != null && !catchesUp(services, patience);
            var report = Audit.of(services.all(), queues, since);
            if (json) print(JsonText.indented(report.json()));
            else print(report);
            report.outages().forEach(databases::failed);
            var absent = new ArrayList<>(queues);
            absent.removeAll(report.queues().stream().map(QueueAudit::queue).toList());
            for (var queue : absent)
                spec.commandLine().getErr().println("Not audited: " + Printable.of(queue) + ". Check its name.");
            if (isLate)
                spec.commandLine()
                        .getErr()
                        .println("Not proven: the queues have not caught up within the time of --wait.");
            if (!report.outages().isEmpty()) return Exit.FAILED;
            return report.isProven() && !isLate && absent.isEmpty() ? Exit.DONE : Exit.NOT_SO;
        });
    }

    private boolean catchesUp(Services services, Duration within) throws SQLException, InterruptedException {
        long began = System.nanoTime();
        for (var waited = Duration.ZERO;
                waited.compareTo(within) < 0;
                waited = Duration.ofNanos(System.nanoTime() - began)) {
            if (Audit.hasCaughtUp(services.all(), queues, waited)) return true;
            Thread.sleep(BETWEEN_LOOKS);
        }
        return false;
    }

    private void print(AuditReport report) {
        report.archives()
                .forEach((service, start) -> print("Archive of " + service + ": since " + QueueAudit.text(start)));
        var table = new Table("SERVICE", "QUEUE", "STATE", "COMPLETE UNTIL", "MISSING");
        for (var each : report.queues()) {
            var until = each.completeUntil();
            table.row(
                    each.service(),
                    each.queue(),
                    each.state().word(),
                    until == null ? "-" : QueueAudit.text(until),
                    each.missing());
        }
        if (!report.queues().isEmpty()) print(System.lineSeparator() + table + System.lineSeparator());
        for (var each : report.queues()) {
            for (var remark : each.remarks()) print(Printable.of(each.queue() + ": " + remark));
            var changes = each.changes();
            name("Lost by their publisher, but received by " + each.queue(), changes.lost(), changes.lostCount());
            name(
                    "Received by " + each.queue() + " with other data than the publisher has now",
                    changes.differing(),
                    changes.differingCount());
        }
        for (var doubt : report.doubts()) print(Printable.of(doubt));
        print(report.verdict());
        if (report.hasUnsettled())
            print(
                    "→ If the restored publisher has queues, let them heal first. Correct the changes that stay lost by hand. Then run: "
                            + Tool.COMMAND + " archive settle --because TEXT");
    }

    private void name(String heading, List<LostChanges.Named> messages, long count) {
        if (messages.isEmpty()) return;
        var table = new Table("TIME", "SOURCE", "TYPE", "SUBJECT", "ID");
        for (var each : messages.stream().limit(MOST_NAMED).toList())
            table.row(
                    each.time().truncatedTo(ChronoUnit.SECONDS),
                    each.source(),
                    Printable.orDash(each.type()),
                    Printable.orDash(each.subject()),
                    each.id());
        print(Printable.of(heading)
                + (count > MOST_NAMED ? ", " + MOST_NAMED + " of " + count + " (--json names more):" : ":"));
        print(table + System.lineSeparator());
    }

    private void print(String text) {
        spec.commandLine().getOut().println(text);
    }
}
