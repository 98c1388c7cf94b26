package dev.tidings.torture.fault.queues;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.fault.DatabaseFault;
import dev.tidings.torture.world.World;
import java.util.random.RandomGenerator;

/** Applies the fault of a database to the server of the queues. */
public record OnQueueDatabase(String kind, DatabaseFault fault) implements QueueDatabaseFault {

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        return fault.strike(world, world.queueDatabase().process(), "database of the queues");
    }
}
