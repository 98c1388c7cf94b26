package dev.tidings.torture.change;

import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.ledger.Violation.Check;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the histories of several independent services at once, because each of them mostly waits. */
public final class ChangeTorture {

    static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final Logger log = LoggerFactory.getLogger(ChangeTorture.class);
    private static final int SERVICES = 6;

    private final long seed;
    private final List<History.Plan> plans;
    private final Hosts hosts;

    ChangeTorture(long seed, List<History.Plan> plans, Hosts hosts) {
        this.seed = seed;
        this.plans = plans;
        this.hosts = hosts;
    }

    public static ChangeTorture of(int changes, long seed) {
        var random = new Random(seed);
        var plans = new ArrayList<History.Plan>();
        for (int i = 0; i < Math.min(SERVICES, changes); i++) {
            int share = Math.ceilDiv(changes - i, SERVICES);
            plans.add(new History.Plan("service" + i, i < 2, share, List.of(), random.nextLong(), PATIENCE));
        }
        return new ChangeTorture(seed, plans, new Hosts(false));
    }

    public ChangeReport run(World world, Progress progress) throws Exception {
        var report = new ChangeReport(seed, world.settings().transport(), progress);
        world.begin(hosts);
        try (var threads = Executors.newCachedThreadPool()) {
            for (var plan : plans) threads.execute(() -> run(plan, world, report));
        }
        progress.say("all histories have ended");
        return report;
    }

    private static void run(History.Plan plan, World world, ChangeReport report) {
        try (var history = new History(plan, world, report)) {
            history.run();
        } catch (Exception | Error e) {
            log.error("history failed, service={}", plan.service(), e);
            report.add(plan.service(), new Violation(Check.HARNESS, e.toString()));
        }
    }
}
