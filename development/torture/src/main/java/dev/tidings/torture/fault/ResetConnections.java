package dev.tidings.torture.fault;

import dev.tidings.torture.world.World;
import java.util.random.RandomGenerator;

/** RST to all connections between a process and a server. */
record ResetConnections() implements Fault {

    @Override
    public String kind() {
        return "reset";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var line = Lines.any(world, random);
        line.reset();
        return ActiveFault.passing(line.name());
    }
}
