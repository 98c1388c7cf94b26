package dev.tidings.torture.fault;

import dev.tidings.postgres.PostgresStore;
import dev.tidings.torture.bank.Consumer;
import dev.tidings.torture.bank.Queues;
import dev.tidings.torture.bank.WorkerSettings;
import dev.tidings.torture.world.Transport;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * An ordered queue stays paused through three deployments with changing concurrency. Meanwhile, RabbitMQ drops each
 * message that it gets back for the third time.
 */
record LongPause() implements BankFault {

    private static final Duration UNTIL_ALL_HAVE_PAUSED = Duration.ofSeconds(6);
    private static final Duration UNTIL_SUBSCRIBED = Duration.ofSeconds(1);

    private static final List<List<String>> DEPLOYMENTS =
            List.of(WorkerSettings.withConcurrency(64), WorkerSettings.withConcurrency(2), List.of());

    @Override
    public String kind() {
        return "long-pause";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var queue = Queues.BOOKING;
        var pauses = PostgresStore.of(world.databases().consumers().dataSource(), Consumer.ROLE)
                .parts()
                .pauses();
        pauses.pause(queue.queue(), kind());
        Thread.sleep(UNTIL_ALL_HAVE_PAUSED);
        if (world.uses(Transport.RABBITMQ)) world.brokers().setPolicy(queue, "{\"delivery-limit\":2}");
        for (var options : DEPLOYMENTS)
            for (var consumer : world.consumers()) {
                consumer.redeploy(options);
                Thread.sleep(UNTIL_SUBSCRIBED);
            }
        return new ActiveFault(queue.queue(), Duration.ZERO, () -> {
            if (world.uses(Transport.RABBITMQ)) world.brokers().clearPolicy(queue);
            pauses.resume(queue.queue());
        });
    }
}
