package dev.tidings.torture.fault;

import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;

/** A fault that needs Kafka. */
interface KafkaFault extends Fault {

    @Override
    default boolean fits(World world) {
        return world.uses(Transport.KAFKA);
    }
}
