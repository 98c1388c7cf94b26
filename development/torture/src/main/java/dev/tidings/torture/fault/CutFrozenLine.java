package dev.tidings.torture.fault;

import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.world.WorkerProcess;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Holds back requests to the broker until their confirms time out, then cuts the connection. The requests are lost. */
record CutFrozenLine() implements Fault {

    private static final Duration PAST_THE_CONFIRM_TIMEOUT = Duration.ofSeconds(6);

    @Override
    public String kind() {
        return "cut-frozen";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var line = Lines.of(world.workers(), WorkerProcess::toBroker, random);
        line.freeze(Direction.TO_SERVER);
        return new ActiveFault(line.name(), PAST_THE_CONFIRM_TIMEOUT, () -> {
            line.reset();
            line.thaw();
        });
    }
}
