package dev.tidings.torture.fault;

import dev.tidings.torture.bank.Accounts;
import dev.tidings.torture.bank.Obstacle;
import dev.tidings.torture.bank.Producer;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.Locale;
import java.util.random.RandomGenerator;

/** A producer appends events on which the projection is slow, hangs or fails. Later faults may strike meanwhile. */
record Obstruct(Obstacle.Kind obstacle) implements BankFault {

    private static final Duration UNDISTURBED = Duration.ofSeconds(15);

    @Override
    public String kind() {
        return obstacle.name().toLowerCase(Locale.ROOT) + "-projection";
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var account = "a" + random.nextInt(Accounts.COUNT);
        var id = "o" + random.nextLong(Long.MAX_VALUE);
        ProducerCall.post(
                Side.PRODUCER.one(world, random), Producer.OBSTRUCT, String.join(" ", account, id, obstacle.name()));
        return new ActiveFault("in the stream of " + account, UNDISTURBED, () -> {});
    }
}
