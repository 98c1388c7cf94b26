package dev.tidings.torture.fault;

import dev.tidings.torture.world.WorkerProcess;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The open connections of one process to its database go silent under load, while new ones work. They are reset in the
 * end, because the application's own statements have no timeout.
 */
record SilentLine() implements Fault {

    private static final Duration PAST_THE_TIMEOUTS = Duration.ofSeconds(25);

    @Override
    public String kind() {
        return "silent-busy";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var line = Lines.of(world.workers(), WorkerProcess::toDatabase, random);
        line.silence();
        return new ActiveFault(line.name(), PAST_THE_TIMEOUTS, line::reset);
    }
}
