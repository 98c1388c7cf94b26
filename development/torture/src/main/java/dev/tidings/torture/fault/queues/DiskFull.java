package dev.tidings.torture.fault.queues;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** The database of the queues answers each publish with the error of a full disk. */
public record DiskFull() implements QueueDatabaseFault {

    private static final Duration FULL = Duration.ofSeconds(6);

    @Override
    public String kind() {
        return "disk-full";
    }

    @Override
    public boolean refusesMessages() {
        return true;
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var queues = world.queueDatabase();
        queues.refusePublishes();
        return new ActiveFault("database of the queues", FULL, queues::acceptPublishes);
    }
}
