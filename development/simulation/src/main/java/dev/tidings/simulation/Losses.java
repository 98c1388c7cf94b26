package dev.tidings.simulation;

import dev.tidings.internal.broker.SideChannel;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.time.Duration;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** What the broker of a delivery schedule loses: events, waiting messages, asks and answers. It has its own random numbers. */
final class Losses {

    private final SplittableRandom random;
    private final boolean isLossy;
    private final double events;
    private final double letters;
    private final boolean watchesLong;
    private final Duration subscriberStartsAfter;
    private boolean hasEnded;

    Losses(long seed, SendPlan sends, OrderPlan order) {
        this.random = new SplittableRandom(seed ^ 0x4c6f7373L);
        this.isLossy = random.nextInt(3) == 0 && !sends.isFaultless() && !sends.isRush() && order.hasLinks();
        this.events = isLossy ? random.nextDouble() * random.nextDouble() : 0;
        this.letters = isLossy && random.nextBoolean() ? 0.2 : 0;
        this.watchesLong = random.nextInt(16) == 0;
        this.subscriberStartsAfter =
                Duration.ofMillis(isLossy && random.nextInt(3) == 0 ? random.nextInt(1, 3_000) : 0);
    }

    /** Returns whether the queues must heal. Otherwise the ledger excuses what a failover loses. */
    boolean isLossy() {
        return isLossy;
    }

    /** Returns zero if the subscriber starts first. */
    Duration subscriberStartsAfter() {
        return subscriberStartsAfter;
    }

    /** Returns how long the schedule goes on after its work. Some wait until the cursors have passed each event. */
    Duration afterWork() {
        return Duration.ofSeconds(watchesLong ? 35 : 3);
    }

    void planPurges(Simulation simulation, InMemoryBroker broker) {
        for (int left = isLossy ? random.nextInt(3) : 0; left > 0; left--)
            simulation.after(Duration.ofMillis(random.nextInt(5_000)), () -> {
                for (var queue : new TreeSet<>(broker.queues())) broker.purge(queue);
            });
    }

    boolean losesEvent() {
        return !hasEnded && events > 0 && random.nextDouble() < events;
    }

    /** Asks and answers are still lost afterwards, because healing begins only then. */
    void end() {
        hasEnded = true;
    }

    SideChannel appliedTo(SideChannel sound) {
        if (letters == 0) return sound;
        return intercepted(sound, (exchange, deliver) -> {
            double lot = random.nextDouble();
            if (lot > letters) deliver.run();
            if (lot > 1 - letters) deliver.run();
        });
    }

    /** @param carrier takes the exchange of each letter, and a call that delivers it */
    static SideChannel intercepted(SideChannel sound, BiConsumer<String, Runnable> carrier) {
        return new SideChannel() {
            @Override
            public Listener listener(Set<String> exchanges, String key, BiConsumer<String, byte[]> receiver) {
                return sound.listener(
                        exchanges,
                        key,
                        (exchange, body) -> carrier.accept(exchange, () -> receiver.accept(exchange, body)));
            }

            @Override
            public boolean send(String exchange, String key, byte[] body) {
                return sound.send(exchange, key, body);
            }

            @Override
            public String grants(Set<String> read, Set<String> written) {
                return sound.grants(read, written);
            }
        };
    }
}
