package dev.tidings.torture;

import dev.tidings.torture.bank.Bank;
import dev.tidings.torture.bug.SeededBugs;
import dev.tidings.torture.change.ChangeTorture;
import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.fault.Faults;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.report.Report;
import dev.tidings.torture.shop.OrderTorture;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;
import dev.tidings.torture.world.WorldSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./tidings torture}. Exit code 0: all checks passed. 3: violations. 1: the run itself failed. */
@Command(
        name = "tidings torture",
        description = "Starts broker nodes, two PostgreSQL servers, producers and consumers on this machine, with"
                + " proxies between them. Sends transfers of money through two hops and causes one fault after another."
                + " At the end, each acknowledged transfer must have taken effect once at each hop, in order per"
                + " account, and no money may be missing.%n",
        usageHelpWidth = 120,
        sortOptions = false,
        abbreviateSynopsis = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no violation, or all defects found",
            "1:the run could not be finished",
            "2:wrong call",
            "3:violations, or a defect was not found"
        },
        footer = "%nHow to read the report: docs/proof/torture.md",
        mixinStandardHelpOptions = true)
public final class TortureCommand implements Callable<Integer> {

    private static final int SOMETHING_DOES_NOT_HOLD = 3;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Option(
            names = "--transport",
            paramLabel = "NAME",
            description = "rabbitmq (the default), kafka, or postgres for queues in a third PostgreSQL server.")
    private Transport transport = Transport.RABBITMQ;

    @Option(
            names = "--messages",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Number of transfers; default ${DEFAULT-VALUE}.")
    private int messages;

    @Option(
            names = "--orders",
            paramLabel = "N",
            defaultValue = "0",
            description = "Sends orders through the shop's services and an unreliable payment gateway, not transfers.")
    private int orders;

    @Option(
            names = "--changes",
            paramLabel = "N",
            description = "Deploys N changes of subscriptions and sagas, with its own light load and crashes.")
    private int changes;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "200",
            description = "Transfers per second; default ${DEFAULT-VALUE}. 0 means as many as possible.")
    private int rate;

    @Option(
            names = "--waves",
            description = "With transfers: sends four fifths of each 20 s at once, so that load and calm alternate.")
    private boolean inWaves;

    @Option(
            names = "--faults",
            paramLabel = "KIND",
            defaultValue = "all",
            split = ",",
            completionCandidates = FaultKinds.class,
            description = "all (the default), none, or some of: ${COMPLETION-CANDIDATES}.")
    private List<String> faults = List.of();

    @Option(
            names = "--fault-every",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = DurationText.class,
            description = "Pause between two faults; default ${DEFAULT-VALUE}.")
    private Duration faultEvery = Duration.ofSeconds(10);

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "0",
            description = "Sends transfers beyond --messages until each kind of fault has struck N times.")
    private int rounds;

    @Option(
            names = "--longest-pause",
            paramLabel = "TIME",
            defaultValue = "35s",
            converter = DurationText.class,
            description =
                    "Longest stop of a process; default ${DEFAULT-VALUE}, which is longer than a consumer's lease.")
    private Duration longestPause = Duration.ofSeconds(35);

    @Option(names = "--archive", description = "With transfers: repeats the audit, and expects it to pass.")
    private boolean hasArchive;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of load and faults, to repeat a run; default random.")
    private @Nullable Long seed;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description =
                    "Number of broker nodes, 1 or 3; default 1, but 3 for Kafka without --seeded-bugs or --changes.")
    private @Nullable Integer nodes;

    @Option(
            names = "--producers",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of processes; default ${DEFAULT-VALUE}.")
    private int producers;

    @Option(
            names = "--consumers",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of processes; default ${DEFAULT-VALUE}.")
    private int consumers;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            defaultValue = "1440",
            description = "Stops sending after N minutes.")
    private int minutes;

    @Option(
            names = "--deadly",
            paramLabel = "N",
            defaultValue = "0",
            description = "Every N-th transfer kills the process that handles it; default none.")
    private int deadly;

    @Option(
            names = "--json",
            paramLabel = "FILE",
            description = "The report; default report.json in the directory of the run.")
    private @Nullable Path json;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            defaultValue = "torture-results",
            description =
                    "Parent of the runs' directories with report.html, ledger and logs; default ${DEFAULT-VALUE}.")
    private Path directory = Path.of("torture-results");

    @Option(
            names = "--seeded-bugs",
            description = "Plants one defect after another in the processes, and shows which are found and how.")
    private boolean seededBugs;

    @Option(names = "--bugs", paramLabel = "NAME", split = ",", description = "Plants only these defects.")
    private List<String> bugs = List.of();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new TortureCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (orders < 0 || (orders > 0 && seededBugs))
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--orders must not be negative. Leave out either --orders or --seeded-bugs.");
        requireValidOptions();
        long chosen = seed == null ? ThreadLocalRandom.current().nextLong(1_000_000) : seed;
        var fresh = Directories.fresh(directory, chosen);
        var progress = Progress.here(System.out);
        progress.say("seed " + chosen + "; logs, ledger and report in " + fresh);
        try (var world = World.start(settings(fresh))) {
            if (changes > 0) return change(world, chosen, progress);
            if (orders > 0) return order(world, chosen, progress);
            return seededBugs ? hunt(world, chosen, progress) : torture(world, chosen, progress);
        }
    }

    /** Refuses wrong values before any server starts. */
    private void requireValidOptions() {
        try {
            kinds();
            if (changes < 0 || (changes > 0 && (orders > 0 || rounds > 0 || seededBugs || json != null)))
                throw new IllegalArgumentException("--changes must not be negative, and excludes --orders, --rounds,"
                        + " --seeded-bugs and --json");
            if (transport != Transport.RABBITMQ && orders > 0)
                throw new IllegalArgumentException("--orders needs --transport rabbitmq");
            if (transport == Transport.POSTGRES && nodes() != 1)
                throw new IllegalArgumentException("--nodes needs --transport rabbitmq or kafka");
            if (rounds < 0 || (rounds > 0 && (orders > 0 || seededBugs)))
                throw new IllegalArgumentException(
                        "--rounds must not be negative, and does not apply to --orders or --seeded-bugs");
            for (var bug : bugs) {
                var needed = SeededBugs.named(bug).transport();
                if (needed != transport)
                    throw new IllegalArgumentException("the defect " + bug + " needs --transport "
                            + needed.name().toLowerCase(Locale.ROOT));
            }
            settings(directory);
        } catch (IllegalArgumentException e) {
            throw new CommandLine.ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private int nodes() {
        if (nodes != null) return nodes;
        return transport == Transport.KAFKA && !seededBugs && changes == 0 ? 3 : 1;
    }

    private WorldSettings settings(Path place) {
        return new WorldSettings(place, nodes(), producers, consumers, longestPause, transport);
    }

    private int order(World world, long chosen, Progress progress) throws Exception {
        var report = json == null ? world.settings().directory().resolve("report.json") : json;
        var violations =
                new OrderTorture(orders, rate, chosen, kinds(), faultEvery).run(world, progress, System.out, report);
        return violations.isEmpty() ? 0 : SOMETHING_DOES_NOT_HOLD;
    }

    private int change(World world, long chosen, Progress progress) throws Exception {
        var report = ChangeTorture.of(changes, chosen).run(world, progress);
        Files.writeString(world.settings().directory().resolve("report.txt"), report.text());
        System.out.print(report.text());
        return report.violations().isEmpty() ? 0 : SOMETHING_DOES_NOT_HOLD;
    }

    private int hunt(World world, long chosen, Progress progress) throws Exception {
        var chosenBugs = bugs.isEmpty()
                ? SeededBugs.all().stream()
                        .filter(bug -> bug.transport() == transport)
                        .toList()
                : bugs.stream().map(SeededBugs::named).toList();
        var hunt = new Hunt(world, chosen, hasArchive, progress);
        var found = new HuntReport(hunt.control(chosenBugs), hunt.each(chosenBugs));
        found.print(System.out);
        if (json != null) found.writeJson(json);
        return found.isComplete() ? 0 : SOMETHING_DOES_NOT_HOLD;
    }

    private int torture(World world, long chosen, Progress progress) throws Exception {
        var load = new TorturePlan.Load(
                messages, rate, Duration.ofMinutes(minutes), chosen, new TorturePlan.Troubles(1, deadly), inWaves);
        var plan = new TorturePlan(load, kinds(), faultEvery, Duration.ofSeconds(75), "", rounds);
        var bank = new Bank("", hasArchive);
        world.begin(bank);
        progress.say("broker, databases and processes are running");
        var findings = new Run(world, bank, plan, progress).run();
        var report = Report.of(findings);
        var place = world.settings().directory();
        report.writeJson(json == null ? place.resolve("report.json") : json);
        report.writeHtml(place.resolve("report.html"));
        report.print(System.out);
        return findings.isClean() ? 0 : SOMETHING_DOES_NOT_HOLD;
    }

    private List<Fault> kinds() {
        if (faults.equals(List.of("all"))) return Faults.all();
        return faults.equals(List.of("none")) ? List.of() : Faults.named(faults);
    }

    static final class FaultKinds implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Faults.all().stream().map(Fault::kind).iterator();
        }
    }

    /** Parses {@code 500ms}, {@code 10s} and {@code 5m}. */
    static final class DurationText implements CommandLine.ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            if (text.endsWith("ms")) return Duration.ofMillis(Long.parseLong(text.substring(0, text.length() - 2)));
            return Duration.parse("PT" + text);
        }
    }
}
