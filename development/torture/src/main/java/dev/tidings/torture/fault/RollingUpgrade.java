package dev.tidings.torture.fault;

import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** One process after another goes back to an earlier release under load, and then up to the current code. */
record RollingUpgrade() implements BankFault {

    private static final Duration ALL_OLD = Duration.ofSeconds(8);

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
        for (var worker : world.workers())
            worker.redeploy(List.of("-cp", world.settings().previous()));
        return new ActiveFault("all processes", ALL_OLD, () -> {
            for (var worker : world.workers()) worker.redeploy(List.of());
        });
    }
}
