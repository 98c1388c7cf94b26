package dev.tidings.torture.shop;

import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.world.World;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

/**
 * Runs orders through the shop while faults strike.
 *
 * @param rate orders per second; 0 for no limit
 * @param faults kinds of faults, in addition to those of the payment gateway; empty for no faults at all
 */
public record OrderTorture(int orders, int rate, long seed, List<Fault> faults, Duration faultEvery) {

    public OrderTorture {
        faults = List.copyOf(faults);
    }

    /** Returns the violations; empty if all checks passed. */
    public List<Violation> run(World world, Progress progress, PrintStream out, Path json)
            throws IOException, InterruptedException, SQLException, TimeoutException {
        try (var run = new OrderRun(world, new OrderPlan(orders, rate, seed), progress)) {
            var findings = run.run(faults, faultEvery);
            findings.writeJson(json);
            findings.print(out);
            return findings.violations();
        }
    }
}
