package dev.tidings.torture.fault;

import dev.tidings.torture.world.World;
import java.util.random.RandomGenerator;

/**
 * Duplicates messages of a queue by publishing them again, because a proxy cannot repeat an AMQP delivery.
 */
record Duplicate() implements Fault {

    private static final int MOST = 50;

    @Override
    public String kind() {
        return "duplicate";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var queue = world.targets().duplicated();
        int copies = world.queues().duplicate(queue, MOST);
        var target = copies + " messages of " + queue.queue();
        return copies == 0 ? ActiveFault.missed(target) : ActiveFault.passing(target);
    }
}
