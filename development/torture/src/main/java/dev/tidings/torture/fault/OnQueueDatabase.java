package dev.tidings.torture.fault;

import dev.tidings.torture.world.World;
import java.util.random.RandomGenerator;

/** Applies the fault of a database to the server of the queues. */
record OnQueueDatabase(String kind, DatabaseFault fault) implements QueueDatabaseFault {

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        return fault.strike(world, world.queueDatabase().process(), "database of the queues");
    }
}
