package dev.tidings.torture.fault;

import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** SIGKILL to a producer or a consumer. */
record KillProcess(Side side) implements Fault {

    private static final Duration DOWN = Duration.ofSeconds(1);

    @Override
    public String kind() {
        return "kill-" + side.word();
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var worker = side.one(world, random);
        worker.kill();
        return new ActiveFault(worker.name(), DOWN, worker::start);
    }
}
