package dev.tidings.torture.fault.rabbitmq;

import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;

/** A fault that needs RabbitMQ. */
public interface RabbitFault extends Fault {

    @Override
    default boolean fits(World world) {
        return world.uses(Transport.RABBITMQ);
    }
}
