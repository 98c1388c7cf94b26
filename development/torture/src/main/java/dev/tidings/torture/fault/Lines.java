package dev.tidings.torture.fault;

import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.WorkerProcess;
import dev.tidings.torture.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Chooses a connection between a process and a server. */
final class Lines {

    private Lines() {}

    /** Except with RabbitMQ, chooses a line to the queues, so that one round tests the adapter with each fault. */
    static FaultProxy any(World world, RandomGenerator random) {
        if (!world.uses(Transport.RABBITMQ)) return of(world.workers(), WorkerProcess::toBroker, random);
        var all = world.proxies();
        return all.get(random.nextInt(all.size()));
    }

    static FaultProxy of(
            List<WorkerProcess> workers, Function<WorkerProcess, FaultProxy> line, RandomGenerator random) {
        return inTurn(workers, line, random).getFirst();
    }

    /** Returns this line of each process, beginning with a random one. */
    static List<FaultProxy> inTurn(
            List<WorkerProcess> workers, Function<WorkerProcess, FaultProxy> line, RandomGenerator random) {
        var fitting = workers.stream().map(line).collect(Collectors.toCollection(ArrayList::new));
        Collections.rotate(fitting, -random.nextInt(fitting.size()));
        return fitting;
    }
}
