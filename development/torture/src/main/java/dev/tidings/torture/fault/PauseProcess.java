package dev.tidings.torture.fault;

import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** SIGSTOP to a producer or a consumer, then SIGCONT. The pause is longer than its leases if the settings allow it. */
record PauseProcess(Side side) implements Fault {

    /** The lease of an outbox lane is 6 s, that of a consumer's claim 30 s. */
    private static final Duration PAST_A_LANES_LEASE = Duration.ofSeconds(8);

    private static final Duration PAST_A_CLAIMS_LEASE = Duration.ofSeconds(35);

    @Override
    public String kind() {
        return "pause-" + side.word();
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var worker = side.one(world, random);
        var wanted = side == Side.PRODUCER ? PAST_A_LANES_LEASE : PAST_A_CLAIMS_LEASE;
        var longest = world.settings().longestPause();
        worker.pause();
        return new ActiveFault(worker.name(), wanted.compareTo(longest) < 0 ? wanted : longest, worker::goOn);
    }
}
