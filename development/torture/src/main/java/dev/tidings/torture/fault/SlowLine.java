package dev.tidings.torture.fault;

import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Adds latency to a connection. */
record SlowLine() implements Fault {

    private static final Duration LATENCY = Duration.ofMillis(100);
    private static final Duration SLOW = Duration.ofSeconds(5);

    @Override
    public String kind() {
        return "latency";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var line = Lines.any(world, random);
        line.delay(LATENCY);
        return new ActiveFault(line.name(), SLOW, () -> line.delay(Duration.ZERO));
    }
}
