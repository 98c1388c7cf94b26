package dev.tidings.torture.fault;

import static org.awaitility.Awaitility.await;

import dev.tidings.torture.bank.Accounts;
import dev.tidings.torture.bank.PlainConsumer;
import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.world.Erasable;
import dev.tidings.torture.world.Tap;
import dev.tidings.torture.world.World;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** The broker returns without its data, and transfers commit meanwhile. No message waits in it, because that would be lost. */
record EmptyBroker() implements BankFault {

    private static final Duration DOWN = Duration.ofSeconds(3);

    /** The longest pause of a running subscriber, and the time that it needs to connect. */
    private static final Duration UNTIL_PLAIN_CONSUMER = Duration.ofSeconds(8);

    @Override
    public String kind() {
        return "empty-broker";
    }

    @Override
    public boolean fits(World world) {
        return BankFault.super.fits(world) && world.queues() instanceof Erasable;
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var quiet = world.traffic().hold();
        PlainConsumer plain;
        try {
            awaitIdle(world);
            plain = new PlainConsumer(world);
            for (var worker : world.workers()) {
                worker.toBroker().freeze(Direction.TO_SERVER);
                worker.toBroker().reset();
            }
            ((Erasable) world.queues()).erase();
        } finally {
            quiet.end();
        }
        return new ActiveFault("the broker", DOWN, () -> mend(world, plain));
    }

    private static void awaitIdle(World world) {
        var accounts = new Accounts(world.databases());
        await().atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(1))
                .during(Duration.ofSeconds(2))
                .ignoreExceptions()
                .until(() -> accounts.isIdle()
                        && world.queues().depths().entrySet().stream()
                                .allMatch(each ->
                                        each.getValue() == 0 || each.getKey().equals(Tap.QUEUE)));
    }

    private static void mend(World world, PlainConsumer plain) throws Exception {
        try (plain) {
            for (var worker : world.workers()) worker.toBroker().thaw();
            Thread.sleep(UNTIL_PLAIN_CONSUMER);
            plain.reconnect();
            var quiet = world.traffic().hold();
            try {
                plain.judge();
            } finally {
                quiet.end();
            }
        }
    }
}
