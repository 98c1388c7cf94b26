package dev.tidings.torture;

import dev.tidings.torture.bank.Bank;
import dev.tidings.torture.bug.SeededBug;
import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.fault.Faults;
import dev.tidings.torture.ledger.Evidence;
import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.report.Findings;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Plants known defects one by one, each in new processes, and checks that the judge finds them. */
final class Hunt {

    /** Transfers in each round. A missed defect gets the next round, because some need a fault at the right moment. */
    private static final List<Integer> ROUNDS = List.of(800, 2_400, 4_800);

    /** Higher than the consumers can handle, so that every fault interrupts work. */
    private static final int RATE = 250;

    private static final int TROUBLES = 3;
    private static final int DEADLY_OF = 150;
    private static final Duration FAULT_EVERY = Duration.ofSeconds(1);
    /** Another producer takes over a projection within 12 s. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    /** Relays retry a refused message within a minute. */
    private static final Duration PATIENCE_WITH_THE_REFUSED = Duration.ofSeconds(75);
    /** A message that killed its consumer returns after a lease of 30 s, and may do so several times. */
    private static final Duration PATIENCE_WITH_THE_DEAD = Duration.ofSeconds(40);

    /** The faults for Kafka's defects are long, and hold work back themselves. So a small load is enough. */
    private static final int KAFKA_LOAD_DIVISOR = 50;

    private static final Pattern TRANSFER = Pattern.compile("\\bt(\\d+)\\b");

    private final World world;
    private final long seed;
    private final boolean hasArchive;
    private final Progress progress;

    Hunt(World world, long seed, boolean hasArchive, Progress progress) {
        this.hasArchive = hasArchive;
        this.world = world;
        this.seed = seed;
        this.progress = progress;
    }

    /**
     * The result for one defect.
     *
     * @param violations errors that the defect caused; empty if it was missed
     * @param after number of the first transfer that shows the defect, counted over all rounds; the number of all
     * transfers if no single one shows it
     */
    record Hunted(SeededBug bug, List<Violation> violations, int after) {

        Hunted {
            violations = List.copyOf(violations);
        }

        boolean isFound() {
            return !violations.isEmpty();
        }
    }

    /** Runs the same load and faults without a defect. If this run has violations, the others prove nothing. */
    Findings control(List<SeededBug> bugs) throws Exception {
        var faults =
                bugs.stream().flatMap(bug -> bug.faults().stream()).distinct().toList();
        progress.say("control run without defects, faults " + faults);
        var withFaults = run("", faults, false, new Round(0, ROUNDS.getLast()), PATIENCE_WITH_THE_REFUSED);
        return withFaults.isClean()
                ? run("", List.of(), false, new Round(0, ROUNDS.getFirst()), PATIENCE_WITH_THE_REFUSED)
                : withFaults;
    }

    private record Round(int number, int messages) {}

    List<Hunted> each(List<SeededBug> bugs) throws Exception {
        var hunted = new ArrayList<Hunted>();
        for (var bug : bugs) hunted.add(hunt(bug));
        return hunted;
    }

    private Hunted hunt(SeededBug bug) throws Exception {
        int before = 0;
        for (int number = 0; number < ROUNDS.size(); number++) {
            var findings = run(
                    bug.word(), bug.faults(), bug.isDeadly(), new Round(number, ROUNDS.get(number)), patienceWith(bug));
            var violations = violations(bug, findings);
            int sent = findings.entries().size();
            progress.say(bug.word() + ", round " + (number + 1) + ": "
                    + (violations.isEmpty() ? "missed" : violations.getFirst()));
            if (!violations.isEmpty()) return new Hunted(bug, violations, before + after(violations, sent));
            before += sent;
        }
        return new Hunted(bug, List.of(), before);
    }

    private static Duration patienceWith(SeededBug bug) {
        if (bug.isDeadly()) return PATIENCE_WITH_THE_DEAD;
        return Faults.named(bug.faults()).stream().anyMatch(Fault::refusesMessages)
                ? PATIENCE_WITH_THE_REFUSED
                : PATIENCE;
    }

    private static List<Violation> violations(SeededBug bug, Findings findings) {
        var violations = findings.violations().stream()
                .filter(violation -> violation.check() != Violation.Check.HARNESS)
                .toList();
        if (bug.isDeadly()) return ofLoops(violations);
        // A rebalance can outlast the patience. So a loss on Kafka counts only if no message is on its way.
        boolean mayBeLate = bug.transport() == Transport.KAFKA
                && isUnderWay(findings.evidence().remains());
        return mayBeLate || violations.stream().anyMatch(each -> each.check().isFinal())
                ? beyondDoubt(violations)
                : violations;
    }

    /** The followers of a lost event wait for it. They cannot go on while nothing else is left. */
    private static boolean isUnderWay(Evidence.Remains remains) {
        return !remains.outbox().isEmpty()
                || remains.queues().values().stream().anyMatch(messages -> messages > 0)
                || remains.unhandled().stream()
                        .anyMatch(row -> !List.of("BEHIND", "DISCARDED").contains(row.state()));
    }

    /** Keeps the violations that waiting cannot repair, because the run did not wait for the others. */
    private static List<Violation> beyondDoubt(List<Violation> violations) {
        return violations.stream()
                .filter(violation -> violation.check().isFinal() || violation.check() == Violation.Check.AUDIT)
                .toList();
    }

    /** Keeps only loops. A killed consumer restarts slowly, so the other violations prove nothing. */
    private static List<Violation> ofLoops(List<Violation> violations) {
        return violations.stream()
                .filter(violation -> violation.check() == Violation.Check.WASTE)
                .toList();
    }

    private Findings run(String bug, List<String> faults, boolean deadly, Round round, Duration patience)
            throws Exception {
        var bank = new Bank(bug, hasArchive);
        world.begin(bank);
        var troubles = new TorturePlan.Troubles(TROUBLES, deadly ? DEADLY_OF : 0);
        boolean isKafka = world.uses(Transport.KAFKA);
        int divisor = isKafka ? KAFKA_LOAD_DIVISOR : 1;
        var load = new TorturePlan.Load(
                round.messages() / divisor, RATE / divisor, Duration.ofMinutes(5), seed + round.number(), troubles);
        var plan = new TorturePlan(load, Faults.named(faults), FAULT_EVERY, patience, bug, isKafka ? 1 : 0);
        return new Run(world, bank, plan, progress).run();
    }

    private static int after(List<Violation> violations, int all) {
        return violations.stream()
                .map(violation -> TRANSFER.matcher(violation.what()))
                .filter(matcher -> matcher.find())
                .mapToInt(matcher -> Integer.parseInt(matcher.group(1)))
                .min()
                .orElse(all);
    }
}
