package dev.tidings.torture.fault;

import dev.tidings.torture.bank.PlainConsumer;
import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The requests of one producer after another are held back until their confirms are overdue, and then arrive. The load
 * pauses just before, so no later event corrects a stale one at the plain consumer.
 */
record StalledProducer() implements BankFault {

    @Override
    public String kind() {
        return "stall-producers";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var stall = Duration.ofSeconds(
                switch (world.settings().transport()) {
                    case RABBITMQ -> 12;
                    case POSTGRES -> 20;
                    case KAFKA -> 35;
                });
        for (var producer : world.producers()) {
            var quiet = world.traffic().hold();
            try (var plain = new PlainConsumer(world)) {
                producer.toBroker().freeze(Direction.TO_SERVER);
                quiet.end();
                quiet = () -> {};
                Thread.sleep(stall);
                quiet = world.traffic().hold();
                Thread.sleep(Duration.ofSeconds(1));
                producer.toBroker().thaw();
                plain.judge();
            } finally {
                producer.toBroker().thaw();
                quiet.end();
            }
        }
        return ActiveFault.passing("all producers");
    }
}
