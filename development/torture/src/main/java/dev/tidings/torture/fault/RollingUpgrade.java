package dev.tidings.torture.fault;

import static org.awaitility.Awaitility.await;

import dev.tidings.torture.bank.Accounts;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** One process after another goes back to an earlier release under load, and then up to the current code. */
record RollingUpgrade() implements BankFault {

    private static final Duration ALL_OLD = Duration.ofSeconds(8);
    private static final Duration SIDE_BY_SIDE = Duration.ofSeconds(4);

    @Override
    public String kind() {
        return "rolling-upgrade";
    }

    @Override
    public boolean fits(World world) {
        return BankFault.super.fits(world) && !world.settings().previous().isEmpty();
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        deploy(world, List.of("-cp", world.settings().previous()));
        return new ActiveFault("all processes", ALL_OLD, () -> deploy(world, List.of()));
    }

    /** Waits for each new relay. Otherwise a release that cannot start would look like a short outage. */
    static void deploy(World world, List<String> options) throws Exception {
        var accounts = new Accounts(world.databases());
        for (var worker : world.workers()) {
            var before = accounts.relays();
            worker.redeploy(options);
            await("the relay of " + worker)
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> !before.containsAll(accounts.relays()));
            Thread.sleep(SIDE_BY_SIDE);
        }
    }
}
