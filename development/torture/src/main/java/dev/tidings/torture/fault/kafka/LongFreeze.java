package dev.tidings.torture.fault.kafka;

import dev.tidings.torture.fault.ActiveFault;
import dev.tidings.torture.fault.Side;
import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Holds back the requests of a process until Kafka's clients have given them up. Their retries hide shorter faults from
 * the adapter.
 *
 * @param drops whether the requests are lost in the end; otherwise they arrive late
 */
public record LongFreeze(Side side, boolean drops) implements KafkaFault {

    /** A session lasts 10 s, and the producer tries for 20 s. */
    private static final Duration PAST_THE_TIMEOUTS = Duration.ofSeconds(28);

    @Override
    public String kind() {
        return (drops ? "cut-off-" : "late-") + side.word();
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) {
        var line = side.one(world, random).toBroker();
        line.freeze(Direction.TO_SERVER);
        return new ActiveFault(line.name(), PAST_THE_TIMEOUTS, () -> {
            if (drops) line.reset();
            line.thaw();
        });
    }
}
