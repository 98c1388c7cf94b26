package dev.tidings.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.eventstore.Projection;
import dev.tidings.testkit.internal.simulation.PortCalls.Call;
import dev.tidings.testkit.internal.simulation.PortCalls.Mishaps;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.internal.simulation.Service;
import dev.tidings.testkit.internal.simulation.SimulatedBroker;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.Wiring;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Failovers at moments that random schedules rarely hit. */
class AnotherServerTest {

    private final Simulation simulation = new Simulation(1);
    private final Servers servers = new Servers(simulation, 1);

    private Service start(Mishaps mishaps, Service.Application application) {
        var world = new Service.World(
                simulation,
                InMemoryBroker.create(),
                new ReferenceFormat(),
                mishaps,
                SimulatedBroker.Network.PERFECT,
                Wiring.SOUND,
                messages -> {});
        var service = new Service(world, "a", new ServerPorts(servers, Wiring.SOUND), application);
        service.start();
        return service;
    }

    @Test
    void a_projection_works_if_its_registration_is_lost_before_its_first_claim() {
        servers.lag();
        var service = start(
                new Mishaps() {
                    @Override
                    public void before(SimulatedProcess process, Call call) {
                        if (servers.isLagging() && call.toString().equals("ProjectionLog.claim")) servers.promote();
                    }
                },
                (builder, process) ->
                        builder.types(Entry.class).project(Projection.named("p").on(Entry.class, (event, tx) -> {})));

        boolean hasOwner = simulation.run(
                () -> servers.number() == 1
                        && servers.primary().parts().projections().list().stream()
                                .anyMatch(each -> each.shards().getFirst().owner() != null),
                100_000,
                Duration.ofMinutes(1));
        service.kill();

        assertThat(hasOwner).isTrue();
    }

    @Test
    void an_attempt_that_a_failover_has_cut_waits_for_its_lost_predecessor() {
        assertThat(callsAfterFailover(true)).containsExactly(1, 2, 1, 2);
    }

    @Test
    void an_attempt_that_begins_its_transaction_after_a_failover_waits_for_its_lost_predecessor() {
        assertThat(callsAfterFailover(false)).containsExactly(1, 2, 1, 2);
    }

    @Test
    void a_duplicate_does_not_hide_an_effect_that_a_failover_has_lost() {
        var calls = new AtomicInteger();
        var subscription = Subscription.of("q").on(Happened.class, (message, tx) -> {
            tx.connection();
            if (calls.incrementAndGet() == 1) servers.lag();
        });
        var failover = new Mishaps() {
            @Override
            public void after(SimulatedProcess process, Call call) {
                if (servers.isLagging() && call.toString().equals("Inbox.look")) servers.promote();
            }
        };
        var service = start(failover, new Service.Application() {
            @Override
            public void configure(Tidings.Builder builder, SimulatedProcess process) {
                builder.subscribe(subscription);
            }

            @Override
            public void run(Tidings tidings) {
                var options = PublishOptions.none()
                        .routingKey("simulation.happened.0")
                        .id("chosen");
                tidings.inTransaction(tx -> {
                    tx.publish(new Happened("ada", 1), options.subject("ada"));
                    tx.publish(new Happened("ada", 1), options.subject("ada"));
                });
            }
        });

        simulation.run(() -> calls.get() == 2, 100_000, Duration.ofMinutes(2));
        service.kill();

        assertThat(servers.number()).isOne();
        assertThat(calls).hasValue(2);
    }

    /** The standby lacks the commit of the first event, and takes over while the second is handled. */
    private List<Integer> callsAfterFailover(boolean beginsEarly) {
        var calls = new ArrayList<Integer>();
        var subscription = Subscription.of("q").on(Happened.class, (message, tx) -> {
            calls.add(message.data().number());
            if (beginsEarly) tx.connection();
            if (calls.size() == 1) servers.lag();
            if (calls.size() == 2) servers.promote();
        });
        var service = start(Mishaps.NONE, new Service.Application() {
            @Override
            public void configure(Tidings.Builder builder, SimulatedProcess process) {
                builder.subscribe(subscription);
            }

            @Override
            public void run(Tidings tidings) {
                var options = PublishOptions.none().routingKey("simulation.happened.0");
                tidings.inTransaction(tx -> {
                    tx.publish(new Happened("ada", 1), options.subject("ada"));
                    tx.publish(new Happened("ada", 2), options.subject("ada"));
                });
            }
        });

        simulation.run(() -> calls.size() == 4, 100_000, Duration.ofMinutes(2));

        service.kill();
        return calls;
    }
}
