package dev.tidings.torture.fault;

import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Holds back all data in one direction for a while. Nothing is lost. */
record FreezeLine(Direction direction) implements Fault {

    private static final Duration FROZEN = Duration.ofSeconds(7);

    @Override
    public String kind() {
        return direction == Direction.TO_CLIENT ? "freeze-answers" : "freeze-requests";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var line = Lines.any(world, random);
        line.freeze(direction);
        return new ActiveFault(line.name(), FROZEN, line::thaw);
    }
}
