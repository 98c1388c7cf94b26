package dev.tidings.testkit.internal.simulation;

import dev.tidings.spi.Broker;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.ForwardingDelivery;
import dev.tidings.testkit.internal.simulation.PortCalls.Call;
import dev.tidings.testkit.internal.simulation.PortCalls.Mishaps;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The broker connection of a simulated process. Answers can be late or lost. */
public final class SimulatedBroker extends ForwardingBroker {

    private final SimulatedProcess process;
    private final Mishaps mishaps;
    private final Network network;
    private final Wiring wiring;
    private final SimulatedStore.Commits traffic;

    SimulatedBroker(
            Broker broker,
            SimulatedProcess process,
            Mishaps mishaps,
            Network network,
            Wiring wiring,
            SimulatedStore.Commits traffic) {
        super(broker);
        this.process = process;
        this.mishaps = mishaps;
        this.network = network;
        this.wiring = wiring;
        this.traffic = traffic;
        process.atDeath(broker::close);
    }

    /**
     * The faults between a process and the broker.
     *
     * @param lost share of publishes with an unknown outcome; the broker stores half of them
     * @param refused share of publishes that the broker refuses
     * @param slowest the longest time until an answer
     */
    public record Network(double lost, double refused, Duration slowest) {

        public static final Network PERFECT = new Network(0, 0, Duration.ZERO);

        boolean isLost(RandomGenerator random) {
            return lost > 0 && random.nextDouble() < lost;
        }

        boolean isRefused(RandomGenerator random) {
            return refused > 0 && random.nextDouble() < refused;
        }

        Duration delay(RandomGenerator random) {
            return slowest.isZero() ? slowest : Duration.ofNanos(random.nextLong(slowest.toNanos()));
        }
    }

    @Override
    public CompletionStage<PublishOutcome> publish(OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        step("publish", true);
        traffic.sent(message);
        var outcome = send(message, key, mustRoute);
        step("publish", false);
        return outcome;
    }

    private CompletionStage<PublishOutcome> send(OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        var random = process.world().random();
        if (network.isRefused(random)) return answer(new PublishOutcome.Refused("the simulation refuses it"));
        if (!network.isLost(random)) return answer(sent(message, key, mustRoute));
        if (random.nextBoolean()) sent(message, key, mustRoute);
        return answer(new PublishOutcome.Unknown(Duration.ofSeconds(1)));
    }

    /** Publishes the message. The in-memory broker answers at once. */
    private PublishOutcome sent(OutgoingMessage message, @Nullable String key, boolean mustRoute) {
        if (traffic.loses(message)) return new PublishOutcome.Confirmed();
        return super.publish(message, key, mustRoute).toCompletableFuture().join();
    }

    private CompletionStage<PublishOutcome> answer(PublishOutcome sound) {
        var outcome = wiring.outcome(sound);
        var delay = network.delay(process.world().random());
        if (delay.isZero()) return CompletableFuture.completedStage(outcome);
        var answer = new CompletableFuture<PublishOutcome>();
        process.world().after(delay, () -> {
            if (process.isAlive()) answer.complete(outcome);
        });
        return answer;
    }

    @Override
    public BrokerAdmin admin() {
        var admin = super.admin();
        return new BrokerAdmin(
                admin.queues(),
                admin.routing(),
                admin.tags(),
                admin.readers(),
                admin.prefetches(),
                admin.turns(),
                admin.local(),
                admin.types(),
                admin.host(),
                traffic.sideChannel(admin.sideChannel()),
                admin.created());
    }

    @Override
    public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
        return super.consume(queue, prefetch, delivery -> receiver.accept(new Stepping(wiring.delivery(delivery))));
    }

    /** A delivery at whose ack or requeue the process may die. */
    private final class Stepping extends ForwardingDelivery {

        Stepping(Delivery delivery) {
            super(delivery);
        }

        @Override
        public void ack() {
            step("ack", true);
            super.ack();
            step("ack", false);
        }

        @Override
        public void requeue() {
            step("requeue", true);
            super.requeue();
            step("requeue", false);
        }
    }

    private void step(String method, boolean before) {
        try {
            PortCalls.around(process, mishaps, new Call("Broker", method, false), before);
        } catch (Exception e) {
            throw new IllegalStateException("a mishap of the broker must not throw", e);
        }
    }
}
