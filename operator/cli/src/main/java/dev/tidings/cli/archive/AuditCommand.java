package dev.tidings.cli.archive;

import static java.util.stream.Collectors.joining;

import dev.tidings.cli.access.Databases;
import dev.tidings.cli.access.Exit;
import dev.tidings.cli.text.AgeConverter;
import dev.tidings.cli.text.JsonText;
import dev.tidings.cli.text.Printable;
import dev.tidings.cli.text.Table;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.AuditReport;
import dev.tidings.operations.audit.Fate;
import dev.tidings.operations.audit.QueueCount;
import dev.tidings.operations.text.Tool;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "audit",
        description = {
            "Counts whether each sent message took effect, waits somewhere, or is missing.",
            "It compares the archives of all services with their subscribers' inboxes, and needs no broker.",
            "Exit code 3: a message is missing or lost, or its state is unknown."
        },
        mixinStandardHelpOptions = true,
        footer = Databases.HELP)
public final class AuditCommand implements Callable<Integer> {

    private static final int MOST_NAMED = 20;
    private static final Duration BETWEEN_AUDITS = Duration.ofSeconds(5);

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
            description = "Only messages from this age or time on, such as 2h or 2026-01-31T12:00:00Z.")
    private @Nullable Instant since;

    @Option(names = "--json", description = "Prints JSON, which names up to 1,000 messages of each queue.")
    private boolean json;

    @Option(
            names = "--wait",
            arity = "0..1",
            fallbackValue = "5m",
            paramLabel = "TIME",
            converter = AgeConverter.class,
            description = "Waits until no message from before the call is on the broker; 5m at most, or this time.")
    private @Nullable Duration patience;

    public AuditCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        var databases = new Databases(environment, spec.commandLine());
        return databases.with(services -> {
            var report = Audit.of(services.all(), queues, since);
            var began = report.at();
            while (patience != null && isOpen(report, began) && Instant.now().isBefore(began.plus(patience))) {
                Thread.sleep(BETWEEN_AUDITS);
                report = Audit.of(services.all(), queues, since);
            }
            boolean isLate = patience != null && isOpen(report, began);
            if (json) print(JsonText.indented(report.json()));
            else print(report);
            report.outages().forEach(databases::failed);
            var absent = new ArrayList<>(queues);
            absent.removeAll(report.queues().stream().map(QueueCount::queue).toList());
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

    private static boolean isOpen(AuditReport report, Instant began) {
        var until = report.holdsUntil();
        return until != null && until.isBefore(began);
    }

    private void print(AuditReport report) {
        report.archives()
                .forEach((service, start) ->
                        print("Archive of " + service + ": since " + start.truncatedTo(ChronoUnit.SECONDS)));
        var table = new Table("SERVICE", "QUEUE", "HANDLED", "PARKED", "DISCARDED", "UNDER WAY", "MISSING", "UNKNOWN");
        for (var each : report.queues())
            table.row(Stream.<Object>concat(
                            Stream.of(each.service(), each.queue()),
                            Stream.of(Fate.Column.values()).map(each::of))
                    .toArray());
        if (!report.queues().isEmpty()) print(System.lineSeparator() + table + System.lineSeparator());
        for (var each : report.queues()) {
            for (var doubt : each.remarks()) print(Printable.of(each.queue() + ": " + doubt));
            name("Missing in " + each.queue(), each.missing(), each.of(Fate.Column.MISSING));
            name("Lost by their publisher, but received by " + each.queue(), each.lost(), each.lostCount());
            name(
                    "Received by " + each.queue() + " with other data than the publisher has now",
                    each.differing(),
                    each.differingCount());
        }
        for (var remark : report.remarks()) print(Printable.of(remark));
        if (!report.archives().isEmpty()) print(report.scope());
        print(report.verdict());
        if (report.holdsUntil() != null && patience == null)
            print("→ To wait for the messages that are under way, add --wait.");
        var damaged = report.queues().stream()
                .filter(each -> each.mayNeedRepair() || (report.lost() > 0 && each.hasStored()))
                .map(QueueCount::queue)
                .collect(joining(" "));
        if (!damaged.isEmpty())
            print(Printable.of("→ See what a repair would do: " + Tool.COMMAND + " repair " + damaged));
        if (report.lost() + report.differing() > 0)
            print(
                    "→ If the restored publisher has queues, repair and start it first. Correct the changes that stay lost by hand. Then run: "
                            + Tool.COMMAND + " archive settle --because TEXT");
    }

    private void name(String heading, List<QueueCount.Named> messages, long count) {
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
