package dev.tidings.torture.fault.queues;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.world.WorkerProcess;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** The open connections of all processes to the queues go silent under load, while new ones work. */
public record SilentQueues() implements QueueDatabaseFault {

    private static final Duration PAST_THE_TIMEOUTS = Duration.ofSeconds(25);

    @Override
    public String kind() {
        return "silent-queues";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var lines = world.workers().stream().map(WorkerProcess::toBroker).toList();
        lines.forEach(FaultProxy::silence);
        return new ActiveFault("all processes", PAST_THE_TIMEOUTS, () -> lines.forEach(FaultProxy::reset));
    }
}
