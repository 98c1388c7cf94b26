package dev.tidings.torture.fault.kafka;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Adds a partition to the topic of an ordered queue. No subject may move to it. */
public record AddPartition() implements KafkaFault {

    private static final Duration UNTIL_ALL_KNOW = Duration.ofSeconds(8);

    @Override
    public String kind() {
        return "add-partition";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var topic = world.targets().led().exchange();
        return new ActiveFault(topic + " has " + world.kafka().admin().addPartition(topic), UNTIL_ALL_KNOW, () -> {});
    }
}
