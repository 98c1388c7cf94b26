package dev.tidings.torture.fault.queues;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.process.Standby;
import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Promotes a standby of the queues that lacks the last acks, so that settled messages are back. No publish commits
 * meanwhile: a lost commit is not Tidings' fault.
 */
public record LaggingQueues() implements QueueDatabaseFault {

    private static final Duration UNTIL_MESSAGES_WAIT = Duration.ofSeconds(1);
    private static final Duration UNTIL_SOME_ARE_SETTLED = Duration.ofSeconds(3);
    private static final Duration AFTERWARDS = Duration.ofSeconds(3);

    @Override
    public String kind() {
        return "lagging-queues";
    }

    @Override
    public boolean refusesMessages() {
        return true;
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var queues = world.queueDatabase();
        var standby = Standby.of(queues.process(), world.settings().directory());
        try {
            for (var consumer : world.consumers()) consumer.toBroker().freeze(Direction.TO_SERVER);
            Thread.sleep(UNTIL_MESSAGES_WAIT);
            queues.refusePublishes();
            standby.cutOff();
        } finally {
            for (var consumer : world.consumers()) consumer.toBroker().thaw();
        }
        Thread.sleep(UNTIL_SOME_ARE_SETTLED);
        standby.failOver();
        queues.acceptPublishes();
        return new ActiveFault("database of the queues", AFTERWARDS, standby::close);
    }
}
