package dev.tidings.torture.fault;

import dev.tidings.torture.bank.Accounts;
import dev.tidings.torture.proxy.Direction;
import dev.tidings.torture.world.WorkerProcess;
import dev.tidings.torture.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * Kills or pauses a producer while it sends a message that it has committed. The proxies hold back its next step. After
 * a kill, that step is lost. After a pause, it arrives late.
 */
record InterruptSend(boolean kills, Before before) implements BankFault {

    private static final int ATTEMPTS = 10;
    private static final Duration STEP = Duration.ofMillis(300);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(2);
    private static final Duration DOWN = Duration.ofSeconds(1);
    private static final Duration PAST_A_LANES_LEASE = Duration.ofSeconds(8);

    enum Before {
        /** The broker lacks the message. */
        SEND,
        /** The broker has confirmed the message, and its row is still in the outbox. */
        DELETE
    }

    @Override
    public String kind() {
        return (kills ? "kill" : "pause") + "-before-" + before.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public ActiveFault strike(World world, RandomGenerator random) throws Exception {
        var producer = Side.PRODUCER.one(world, random);
        var accounts = new Accounts(world.databases());
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (holdsMessage(producer, accounts)) return interrupt(producer);
            Thread.sleep(BETWEEN_ATTEMPTS);
        }
        return ActiveFault.missed(producer.name() + " (there was none)");
    }

    /** Freezes the line to the broker, and keeps it frozen if a row then stays reserved. */
    private boolean holdsMessage(WorkerProcess producer, Accounts accounts) throws SQLException, InterruptedException {
        boolean holds = false;
        producer.toBroker().freeze(before == Before.SEND ? Direction.TO_SERVER : Direction.TO_CLIENT);
        try {
            Thread.sleep(STEP);
            var reserved = accounts.reservedByProducers();
            Thread.sleep(STEP);
            holds = !Collections.disjoint(reserved, accounts.reservedByProducers());
            return holds;
        } finally {
            if (!holds) producer.toBroker().thaw();
        }
    }

    private ActiveFault interrupt(WorkerProcess producer) throws Exception {
        var frozen = before == Before.SEND ? producer.toBroker() : producer.toDatabase();
        if (before == Before.DELETE) {
            frozen.freeze(Direction.TO_SERVER);
            producer.toBroker().thaw();
            Thread.sleep(STEP); // until the confirm has arrived
        }
        if (kills) {
            producer.kill();
            frozen.reset();
            frozen.thaw();
            return new ActiveFault(producer.name(), DOWN, producer::start);
        }
        producer.pause();
        return new ActiveFault(producer.name(), PAST_A_LANES_LEASE, () -> {
            frozen.thaw();
            producer.goOn();
        });
    }
}
