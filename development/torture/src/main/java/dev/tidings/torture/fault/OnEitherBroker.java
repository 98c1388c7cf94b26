package dev.tidings.torture.fault;

import dev.tidings.torture.fault.kafka.KafkaFault;
import dev.tidings.torture.fault.rabbitmq.RabbitFault;
import dev.tidings.torture.world.World;
import java.util.random.RandomGenerator;

/** A kind of fault that RabbitMQ and Kafka both have. */
record OnEitherBroker(RabbitFault rabbit, KafkaFault kafka) implements Fault {

    @Override
    public String kind() {
        return rabbit.kind();
    }

    @Override
    public boolean fits(World world) {
        return rabbit.fits(world) || kafka.fits(world);
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        return kafka.fits(world) ? kafka.strike(world, random) : rabbit.strike(world, random);
    }
}
