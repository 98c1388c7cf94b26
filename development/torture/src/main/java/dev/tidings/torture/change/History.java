package dev.tidings.torture.change;

import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.operations.Service;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import dev.tidings.torture.change.Step.Rollout;
import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.ledger.Violation.Check;
import dev.tidings.torture.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/** Takes one service through its changes, and follows each remedy that Tidings names. It ends at the first violation. */
final class History implements AutoCloseable {

    private static final int MOST_REFUSALS = 3;
    private static final Pattern COMMAND = Pattern.compile("tidings queues (unbind|remove) ([\\w.]*\\w)");

    private final Plan plan;
    private final ChangeReport report;
    private final Path evidence;
    private final Pools pools = new Pools();
    private final Tidings publisher;
    private final Operator operator;
    private final Load load;
    private final Reminders reminders;
    private final Fleet fleet;
    private final ChangeJudge judge;
    private final Set<String> outcome = new TreeSet<>();
    private Version current;
    private boolean givesUp;
    private int corrections;
    private List<Violation> open = List.of();

    /**
     * @param steps the first steps; the seed chooses the others
     * @param patience for a change to settle
     */
    record Plan(String service, boolean hasSaga, int changes, List<Step> steps, long seed, Duration patience) {}

    /** The history cannot go on. */
    private static final class ViolatedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    History(Plan plan, World world, ChangeReport report) throws SQLException {
        this.plan = plan;
        this.report = report;
        var name = plan.service();

        var address = world.queues().uriThrough(world.consumers().getFirst().toBroker());
        var settings = Hosts.settings(name, address, world.databases().consumers(), 0);
        evidence = world.settings().directory().resolve(name + ".txt");
        var broker = settings.client(name, pools::of);
        judge = new ChangeJudge(broker.capabilities().contains(Broker.Capability.QUEUE_ORDER));
        publisher = Application.builder(name, broker)
                .source("urn:tidings:torture:load")
                .store(PostgresStore.of(pools.of(settings.database()), name + "_load")
                        .migrate())
                .build();
        reminders = new Reminders(publisher, new Service("load", pools.of(settings.database()), name + "_load"));
        operator = new Operator(name, pools.of(settings.database()), broker);
        load = new Load(publisher);
        fleet = new Fleet(name, world.consumers());

        current = Version.first(name, plan.hasSaga());
    }

    static ConditionFactory within(Duration patience) {
        return Awaitility.await()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .atMost(patience);
    }

    void run() throws IOException, SQLException {
        try {
            publisher.start();
            start(current);
            load.start();
            settle();
            makeChanges();
            load.close();
            settle();
            if (!comesTrue(() -> fleet.troubles().isEmpty() && !operator.hasStoredMessages()))
                throw violated(Check.LEFT_OVER, "stored messages or troubles: " + fleet.troubles());
            open = judge.judge(operator.effects(), load.next());
        } catch (ViolatedException e) {
            say("violated: " + open);
        }
        for (var each : open) report.add(plan.service(), each);
        report.count("events", "published", load.next() - Load.FIRST);
        report.count("events", "took effect", operator.effects().size());
    }

    private void makeChanges() throws IOException, SQLException {
        var random = new Random(plan.seed());
        var steps = new ArrayList<>(plan.steps());
        for (int done = 0, index = 0; done < plan.changes(); ) {
            if (index == steps.size()) steps.addAll(Step.round(random));
            var step = steps.get(index);
            var next = step.change().of(current, plan.service() + ".q" + done, random);
            if (next.isEmpty()) { // it keeps its turn until it applies
                index++;
                continue;
            }
            steps.remove(index);
            index = 0;
            done++;
            givesUp = random.nextInt(3) > 0;
            say("change " + done + ": " + step + " to " + next.get());
            report.count("changes", step.change(), 1);
            report.count("rollouts", step.rollout(), 1);
            outcome.clear();
            reminders.scheduleFor(current);
            deploy(step, next.get());
            settle();
            remind();
            report.count("outcomes", outcome.isEmpty() ? "no remedy needed" : String.join(" and ", outcome), 1);
        }
    }

    private void remind() throws SQLException {
        reminders.makeDue();
        if (!comesTrue(() -> {
            var unused = fleet.troubles(); // restarts an instance that has died with another service's
            open = reminders.judge(operator.reminded());
            return open.isEmpty() && reminders.areSent();
        })) throw new ViolatedException();
    }

    private void deploy(Step step, Version next) throws IOException, SQLException {
        var before = current;
        switch (step.rollout()) {
            case ROLLING, ROLLBACK -> roll(next);
            case RESTART, ABORTED -> restart(next);
            case CANARY -> {
                start(next);
                overlap();
            }
        }
        if (step.rollout() == Rollout.ABORTED || (step.crashes() && step.rollout() != Rollout.CANARY)) awaitMove();
        if (step.crashes()) {
            say("kill");
            fleet.crash();
            report.count("kills", operator.isMoving() ? "within a move" : "elsewhere", 1);
        }
        switch (step.rollout()) {
            case ROLLING, RESTART -> {}
            case CANARY -> {
                fleet.stopNewest();
                current = before;
            }
            case ROLLBACK -> {
                settle();
                roll(before);
            }
            case ABORTED -> {
                fleet.stopAll();
                if (operator.isMoving()) report.count("rollbacks", "within a move", 1);
                restart(before);
            }
        }
        while (fleet.size() < current.instances()) start(current);
    }

    private void roll(Version next) throws SQLException {
        int old = fleet.size();
        start(next);
        overlap();
        for (; old > 0; old--) {
            fleet.stopOldest();
            if (fleet.size() - old + 1 < current.instances()) start(current);
        }
    }

    /** Lets two versions work side by side, and leaves messages under way. */
    private void overlap() {
        load.round();
        int later = load.next() + 3;
        within(plan.patience()).until(() -> load.next() >= later);
        load.burst();
    }

    private void restart(Version next) throws SQLException {
        load.round(); // leaves retries
        fleet.stopAll();
        load.burst();
        start(next);
    }

    /** Returns soon after a move has begun, or at once if none is due. */
    private void awaitMove() {
        within(plan.patience()).until(() -> {
            var unused = fleet.troubles();
            return operator.isMoving() || !operator.awaitsMove();
        });
        // This delay reaches the later steps of the move too.
        within(plan.patience())
                .pollDelay(Duration.ofMillis(load.next() % 4 * 200L))
                .until(() -> true);
    }

    /** Starts one instance. After a refusal, it starts the version that the refusal asks for. */
    private void start(Version version) throws SQLException {
        start(version, 0);
    }

    private void start(Version version, int refusals) throws SQLException {
        var before = version.equals(current) ? List.of() : operator.state(version);
        var refusal = fleet.start(version);
        if (refusal == null) {
            current = version;
            judge.started(version, load.next());
            return;
        }
        say("refused: " + refusal);
        var corrected = Refusals.follow(refusal, version, plan.service() + ".r" + corrections++);
        if (corrected.isEmpty() || refusals == MOST_REFUSALS || version.equals(current))
            throw violated(Check.REMEDY, "none helps against " + refusal);
        var after = operator.state(version);
        if (!after.equals(before))
            throw violated(Check.LEFT_OVER, "a refused start changed " + before + " to " + after);
        outcome.add("refused start");
        start(corrected.get(), refusals + 1);
    }

    /** Waits until each event so far has its effect, and no trouble is left. */
    private void settle() throws SQLException {
        boolean wasMoving = operator.awaitsMove();
        int until = awaitRound();
        // Events from the time of a merge may have passed two queues, so they must not count for the next phase.
        judge.settled(current, wasMoving ? awaitRound() : until);
    }

    private int awaitRound() {
        load.round();
        int until = load.next();
        if (!comesTrue(() -> isSettled(until))) throw new ViolatedException();
        return until;
    }

    private boolean isSettled(int until) throws SQLException {
        var troubles = fleet.troubles();
        for (var trouble : troubles) {
            if (!follows(trouble, until)) continue;
            say("followed: " + trouble);
            outcome.add(trouble.code());
        }
        int finished = operator.finishByHand();
        if (finished > 0) report.count("remedies", "partly handled, finished by hand", finished);
        var effects = operator.effects();
        open = new ArrayList<>(judge.judge(effects, until));
        open.addAll(judge.judgeMails(effects, operator.mails()));
        if (!troubles.isEmpty()) open.add(new Violation(Check.REMEDY, "troubles stay: " + troubles));
        if (operator.awaitsMove()) open.add(new Violation(Check.LEFT_OVER, "a move has not ended"));
        if (open.stream().anyMatch(each -> each.check().isFinal())) throw new ViolatedException();
        return open.isEmpty();
    }

    /** Returns whether it has applied the trouble's remedy. A trouble may outlast its cause for some seconds. */
    private boolean follows(Trouble trouble, int until) throws SQLException {
        if (trouble.code().equals("saga-version-missing"))
            return !operator.hasLateSagas(current, until) && deploysAgain(each -> each.saga() > current.saga());
        var command = COMMAND.matcher(trouble.reason());
        if (!command.find()) return false;
        var orphans = judge.orphansOf(command.group(2), current);
        if (orphans.isEmpty()) return false;
        if (!givesUp) return deploysAgain(each -> each.handles(orphans.getFirst()));
        boolean isTold = operator.isToldOfScheduled(command.group(2));
        if (!operator.run(command.group(1), command.group(2))) return false;
        if (isTold) reminders.giveUp(orphans);
        judge.giveUp(orphans);
        report.count("remedies", "queues " + command.group(1), 1);
        return true;
    }

    private boolean deploysAgain(Predicate<Version> isNeeded) throws SQLException {
        var version = judge.last(isNeeded);
        if (version.isEmpty()) return false;
        say("again: " + version.get());
        roll(version.get());
        report.count("remedies", "deploy again", 1);
        return true;
    }

    private boolean comesTrue(Callable<Boolean> condition) {
        try {
            within(plan.patience()).pollInterval(Duration.ofSeconds(1)).until(condition);
            return true;
        } catch (ConditionTimeoutException e) {
            if (open.isEmpty()) open = List.of(new Violation(Check.HARNESS, e.toString()));
            return false;
        }
    }

    private ViolatedException violated(Check check, String what) {
        open = List.of(new Violation(check, what));
        return new ViolatedException();
    }

    private void say(String line) {
        report.say(plan.service() + " at event " + load.next() + ", " + line);
    }

    @Override
    public void close() throws IOException, SQLException {
        try (pools;
                publisher) {
            load.close();
            Files.write(evidence, operator.evidence());
            fleet.stopAll();
        }
    }
}
