package dev.tidings.torture.fault;

import dev.tidings.torture.bank.WorkerSettings;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** One consumer after another is deployed with a lower concurrency under load, and then with the usual one. */
record ChangeConcurrency() implements BankFault {

    private static final Duration CHANGED = Duration.ofSeconds(4);

    @Override
    public String kind() {
        return "change-concurrency";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        int concurrency = random.nextInt(1, 5);
        for (var consumer : world.consumers()) consumer.redeploy(WorkerSettings.withConcurrency(concurrency));
        return new ActiveFault("to " + concurrency, CHANGED, () -> {
            for (var consumer : world.consumers()) consumer.redeploy(List.of());
        });
    }
}
