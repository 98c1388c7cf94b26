package dev.tidings.torture.fault;

import dev.tidings.torture.proxy.FaultProxy;
import dev.tidings.torture.proxy.Protocol;
import dev.tidings.torture.world.WorkerProcess;
import dev.tidings.torture.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Chooses a connection between a process and a server. */
final class Lines {

    private Lines() {}

    static FaultProxy any(World world, RandomGenerator random) {
        var all = world.proxies();
        return all.get(random.nextInt(all.size()));
    }

    static FaultProxy of(List<WorkerProcess> workers, Protocol protocol, RandomGenerator random) {
        return inTurn(workers, protocol, random).getFirst();
    }

    /** Returns all that have this protocol, beginning with a random one. */
    static List<FaultProxy> inTurn(List<WorkerProcess> workers, Protocol protocol, RandomGenerator random) {
        var fitting = workers.stream()
                .flatMap(worker -> worker.proxies().stream())
                .filter(proxy -> proxy.protocol() == protocol)
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.rotate(fitting, -random.nextInt(fitting.size()));
        return fitting;
    }
}
