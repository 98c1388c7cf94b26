package dev.tidings.torture.fault.queues;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Revokes one right of the services on the tables of the queues for a while. */
public record RevokeTableRight(String kind, String right) implements QueueDatabaseFault {

    private static final Duration REVOKED = Duration.ofSeconds(8);

    @Override
    public boolean refusesMessages() {
        return true;
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var queues = world.queueDatabase();
        queues.revoke(right);
        return new ActiveFault(right, REVOKED, () -> queues.grant(right));
    }
}
