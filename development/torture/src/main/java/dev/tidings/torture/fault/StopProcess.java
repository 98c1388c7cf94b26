package dev.tidings.torture.fault;

import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** SIGTERM to a producer or a consumer under load, which then shuts down gracefully. */
record StopProcess(Side side) implements Fault {

    private static final Duration DOWN = Duration.ofSeconds(1);

    @Override
    public String kind() {
        return "stop-" + side.word();
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var worker = side.one(world, random);
        worker.stop();
        return new ActiveFault(worker.name(), DOWN, worker::start);
    }
}
