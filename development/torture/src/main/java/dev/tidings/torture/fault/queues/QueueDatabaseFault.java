package dev.tidings.torture.fault.queues;

import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;

/** A fault that needs queues in PostgreSQL. */
interface QueueDatabaseFault extends Fault {

    @Override
    default boolean fits(World world) {
        return world.uses(Transport.POSTGRES);
    }
}
