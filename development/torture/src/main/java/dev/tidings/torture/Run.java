package dev.tidings.torture;

import dev.tidings.torture.bank.Accounts;
import dev.tidings.torture.bank.Auditing;
import dev.tidings.torture.bank.Bank;
import dev.tidings.torture.bank.Person;
import dev.tidings.torture.bank.Queues;
import dev.tidings.torture.bug.SeededBug;
import dev.tidings.torture.fault.FaultInjector;
import dev.tidings.torture.ledger.Evidence;
import dev.tidings.torture.ledger.Hop;
import dev.tidings.torture.ledger.Judge;
import dev.tidings.torture.ledger.Ledger;
import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.report.Findings;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.Witness;
import dev.tidings.torture.world.World;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run: sends the load while faults strike, waits until nothing moves, then judges the result. */
public final class Run {

    private static final Logger log = LoggerFactory.getLogger(Run.class);
    private static final int LOOK_MILLIS = 500;

    /** Counting the effects takes CPU time from the processes. */
    private static final int LOOKS_PER_COUNT = 6;

    /** Large tables take long to count, so the pauses between two counts grow with them. */
    private static final int PAUSES_PER_COUNT = 10;

    private static final int LONGEST_LOOK_MILLIS = 4_000;
    private static final int MOST_PATIENCES = 8;

    /** Tolerated share of repeated messages in a run without faults. A machine that pauses can cause a few. */
    private static final double MOST_REPEATED = 0.02;

    private final World world;
    private final Accounts accounts;
    private final TorturePlan plan;
    private final Progress progress;
    private final Instant began = Instant.now();
    private final Bank bank;

    public Run(World world, Bank bank, TorturePlan plan, Progress progress) {
        this.bank = bank;
        this.world = world;
        this.accounts = new Accounts(world.databases());
        this.plan = plan;
        this.progress = progress;
    }

    /** Runs the plan. The processes of the world must be running. */
    public Findings run() throws IOException, InterruptedException, SQLException {
        try (var ledger = Ledger.at(world.settings().directory().resolve("ledger.txt"))) {
            var person = new Person(world.databases(), SeededBug.planting(plan.bug()));
            try {
                return run(ledger);
            } finally {
                person.end();
            }
        }
    }

    private Findings run(Ledger ledger) throws IOException, InterruptedException, SQLException {
        var striker = new FaultInjector(
                world, plan.faults(), plan.faultEvery(), plan.load().seed(), progress::say);
        try (var witness = plan.faults().isEmpty() ? world.queues().witness(Queues.BOOKING) : null;
                var auditing = bank.hasArchive() ? new Auditing(world.databases()) : null) {
            return run(ledger, striker, witness, auditing);
        }
    }

    /** @param witness null in a run with faults, because faults explain repeated messages */
    private Findings run(Ledger ledger, FaultInjector striker, @Nullable Witness witness, @Nullable Auditing auditing)
            throws InterruptedException, SQLException {
        try {
            // Kafka's producer connects only at its first record, so an earlier fault would miss it.
            striker.start(() -> !world.uses(Transport.KAFKA) || effects() > 0);
            drive(ledger, striker);
        } finally {
            striker.end();
        }
        var evidence = settle(ledger, striker);
        progress.end();
        var violations = new ArrayList<>(judge(ledger, evidence));
        violations.addAll(world.violations());
        if (auditing != null) violations.addAll(auditing.end(progress));
        if (witness != null && witness.repeated() > ledger.entries().size() * MOST_REPEATED)
            violations.add(new Violation(
                    Violation.Check.WASTE,
                    witness.repeated() + " messages were published again, and nothing was broken"));
        if (!striker.hasCompleted(plan.rounds()))
            violations.add(new Violation(
                    Violation.Check.HARNESS, "the time ended before the rounds of faults; raise --minutes"));
        striker.failures().forEach(what -> violations.add(new Violation(Violation.Check.HARNESS, what)));
        return new Findings(
                plan.load().seed(), began, ledger.entries(), evidence, accounts.sent(), striker.struck(), violations);
    }

    private List<Violation> judge(Ledger ledger, Evidence evidence) {
        var hops = world.uses(Transport.POSTGRES) ? EnumSet.allOf(Hop.class) : Hop.withoutOwnSubscriptions();
        return Judge.judge(ledger.entries(), evidence, Accounts.MONEY, hops);
    }

    private void drive(Ledger ledger, FaultInjector striker) throws InterruptedException {
        var driver = new Driver(ledger, world.producers(), world.traffic());
        var driving = new FutureTask<@Nullable Void>(() -> {
            driver.drive(plan.load(), () -> plan.rounds() == 0 || striker.endAfter(plan.rounds()));
            return null;
        });
        var thread = Thread.ofPlatform().name("driver").start(driving);
        try {
            for (int look = 0; !isDone(driving); look++)
                if (look % LOOKS_PER_COUNT == 0) show(ledger, striker, "driving");
        } finally {
            driver.stop();
            thread.join();
        }
    }

    /** Waits a moment for the driver, and restarts processes that died without a fault. */
    private boolean isDone(FutureTask<?> driving) throws InterruptedException {
        world.startWhatDied();
        try {
            driving.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("the driver failed", e.getCause());
        }
    }

    /** Waits until all checks pass, or until nothing has moved for the patience of the plan. */
    private Evidence settle(Ledger ledger, FaultInjector striker) throws InterruptedException, SQLException {
        List<Long> before = List.of();
        long began = System.nanoTime();
        long moved = began;
        while (true) {
            world.startWhatDied();
            long asked = System.nanoTime();
            var pulse = pulse();
            long countMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - asked);
            if (!pulse.equals(before)) moved = System.nanoTime();
            boolean quiet = pulse.equals(before);
            before = pulse;
            if (quiet && isEmpty(pulse)) {
                var evidence = accounts.evidence(world.queues().depths());
                if (judge(ledger, evidence).isEmpty()) return evidence;
            }
            if (!plan.bug().isEmpty() && !bank.hasArchive() && isProven(ledger)) return accounts.evidence(Map.of());
            // Some planted defects cause endless activity.
            long longest = plan.bug().isEmpty()
                    ? Long.MAX_VALUE
                    : MOST_PATIENCES * plan.patience().toNanos();
            if (System.nanoTime() - moved > plan.patience().toNanos() || System.nanoTime() - began > longest)
                return accounts.evidence(world.queues().depths());
            show(ledger, striker, "settling");
            TimeUnit.MILLISECONDS.sleep(
                    Math.clamp(PAUSES_PER_COUNT * countMillis, LOOK_MILLIS, LONGEST_LOOK_MILLIS)); // poll interval
        }
    }

    /** Returns whether the planted defect has caused a violation that waiting cannot repair. */
    private boolean isProven(Ledger ledger) throws SQLException {
        var evidence = accounts.evidence(Map.of());
        return judge(ledger, evidence).stream()
                .anyMatch(violation -> violation.check().isFinal());
    }

    private List<Long> pulse() {
        try {
            return accounts.pulse();
        } catch (SQLException e) {
            log.debug("cannot read the progress: {}", e.toString());
            return List.of(-1L);
        }
    }

    /** Returns whether outboxes, scheduled messages and unhandled messages are empty. */
    private static boolean isEmpty(List<Long> pulse) {
        return pulse.size() == Accounts.PULSE && pulse.get(1) + pulse.get(2) + pulse.get(4) + pulse.get(5) == 0;
    }

    private void show(Ledger ledger, FaultInjector striker, String phase) {
        if (!progress.isDue()) return;
        progress.show(new Progress.State(
                phase,
                plan.load().messages(),
                ledger.answers(),
                effects(),
                striker.struck().size()));
    }

    /** Returns the number of effects at the consumers; 0 if the database does not answer. */
    private long effects() {
        var pulse = pulse();
        return pulse.size() == Accounts.PULSE ? pulse.get(3) : 0;
    }
}
