package dev.tidings.torture.fault;

import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.world.Databases;
import dev.tidings.torture.world.WorkerProcess;
import dev.tidings.torture.world.World;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;

/** Producers or consumers, with their database. */
public enum Side {
    PRODUCER {
        @Override
        List<WorkerProcess> all(World world) {
            return world.producers();
        }

        @Override
        DatabaseProcess database(Databases databases) {
            return databases.producers();
        }
    },
    CONSUMER {
        @Override
        List<WorkerProcess> all(World world) {
            return world.consumers();
        }

        @Override
        DatabaseProcess database(Databases databases) {
            return databases.consumers();
        }
    };

    abstract List<WorkerProcess> all(World world);

    abstract DatabaseProcess database(Databases databases);

    public WorkerProcess one(World world, RandomGenerator random) {
        var all = all(world);
        return all.get(random.nextInt(all.size()));
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Side any(RandomGenerator random) {
        return random.nextBoolean() ? PRODUCER : CONSUMER;
    }
}
