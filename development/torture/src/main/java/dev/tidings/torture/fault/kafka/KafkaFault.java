package dev.tidings.torture.fault.kafka;

import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;

/** A fault that needs Kafka. */
public interface KafkaFault extends Fault {

    @Override
    default boolean fits(World world) {
        return world.uses(Transport.KAFKA);
    }
}
