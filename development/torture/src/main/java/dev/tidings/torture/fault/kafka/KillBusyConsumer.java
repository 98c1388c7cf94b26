package dev.tidings.torture.fault.kafka;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.fault.Side;
import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Kills a consumer that has gone on committing offsets while its handlers waited for the database. */
public record KillBusyConsumer() implements KafkaFault {

    private static final Duration UNTIL_RECORDS_WAIT = Duration.ofSeconds(4);

    @Override
    public String kind() {
        return "kill-busy-consumer";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var admin = world.kafka().admin();
        var group = world.targets().led().queue();
        int all = world.consumers().size();
        admin.awaitMembers(group, all);
        var consumer = Side.CONSUMER.one(world, random);
        consumer.toDatabase().freeze(Direction.TO_SERVER);
        return new ActiveFault(consumer.name(), UNTIL_RECORDS_WAIT, () -> {
            consumer.kill();
            consumer.toDatabase().reset();
            consumer.toDatabase().thaw();
            try {
                admin.awaitMembers(group, all - 1);
            } finally {
                consumer.start();
            }
            admin.awaitMembers(group, all);
        });
    }
}
