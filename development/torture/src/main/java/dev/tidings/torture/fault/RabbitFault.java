package dev.tidings.torture.fault;

import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;

/** A fault that needs RabbitMQ. */
interface RabbitFault extends Fault {

    @Override
    default boolean fits(World world) {
        return world.uses(Transport.RABBITMQ);
    }
}
