package dev.tidings.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.internal.broker.SideChannel;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.internal.simulation.PortCalls.Call;
import dev.tidings.testkit.internal.simulation.PortCalls.Mishaps;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.internal.simulation.Service;
import dev.tidings.testkit.internal.simulation.SimulatedBroker;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.SimulatedStore;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import dev.tidings.testkit.internal.simulation.Wiring;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A first deployment at a moment that random schedules excuse. */
class LateStartTest {

    private static final PublishOptions OF_ADA =
            PublishOptions.none().routingKey("simulation.happened.0").subject("ada");

    private final Simulation simulation = new Simulation(1);
    private @Nullable SimulatedProcess pausesAtCommit;

    /** Both events wait in the outbox while the subscriber starts. The broker loses the first, and its body takes a second. */
    @Test
    void an_event_waits_for_its_lost_predecessor_that_was_archived_after_its_commit() {
        var handled = new ArrayList<Integer>();
        var sent = new AtomicInteger();
        var slowBodies = new Mishaps() {
            @Override
            public void before(SimulatedProcess process, Call call) throws InterruptedException {
                if (call.method().equals("bodiesOf")) process.await(new CountDownLatch(1), Duration.ofSeconds(1));
            }
        };
        var world = world(slowBodies, () -> sent.getAndIncrement() == 0, (exchange, deliver) -> deliver.run());
        var publisher = publisherOfTwo(world);
        var subscription = Subscription.of("q")
                .on(Happened.class, (message, tx) -> handled.add(message.data().number()));
        var subscriber = new Service(world, "b", newStore(), (builder, process) -> builder.subscribe(subscription));
        publisher.start();
        simulation.after(Duration.ofSeconds(1), subscriber::start);

        simulation.run(() -> handled.size() == 2, 100_000, Duration.ofMinutes(2));

        publisher.kill();
        subscriber.kill();
        assertThat(handled).containsExactly(1, 2);
    }

    /** The queue exists already, so it gets no history. The broker loses one event before the start, and one after it. */
    @ParameterizedTest
    @CsvSource({"0, 3", "5, 0", "-5, 0"})
    void neither_a_slow_ask_nor_the_clock_of_the_publisher_moves_a_start(int leadSeconds, int transitSeconds) {
        var handled = new ArrayList<Integer>();
        var world = world(
                new Mishaps() {},
                () -> true,
                (exchange, deliver) -> simulation.after(
                        Duration.ofSeconds(exchange.equals(SideChannel.ASKS) ? transitSeconds : 0), deliver));
        var store = InMemoryStore.create(() -> simulation.instant().plusSeconds(leadSeconds));
        var publisher = new Service(world, "a", StoreFixture.of(store), new Service.Application() {
            private @Nullable SimulatedProcess running;

            @Override
            public void configure(Tidings.Builder builder, SimulatedProcess process) {
                running = process;
                builder.types(Happened.class);
            }

            @Override
            public void run(Tidings tidings) {
                for (int number = 1; number <= 2; number++) {
                    var event = new Happened("s" + number, number);
                    tidings.inTransaction(
                            tx -> tx.publish(event, PublishOptions.none().routingKey("simulation.happened.0")));
                    requireNonNull(running).pause(Duration.ofSeconds(2));
                }
            }
        });
        var subscription = Subscription.of("q")
                .on(Happened.class, (message, tx) -> handled.add(message.data().number()));
        var former = new Service(world, "c", newStore(), (builder, process) -> builder.subscribe(subscription));
        var subscriber = new Service(world, "b", newStore(), (builder, process) -> builder.subscribe(subscription));

        former.start();
        simulation.after(Duration.ofSeconds(1), former::close);
        simulation.after(Duration.ofSeconds(10), publisher::start);
        simulation.after(Duration.ofSeconds(11), subscriber::start);
        simulation.run(() -> handled.contains(2), 100_000, Duration.ofMinutes(2));
        publisher.kill();
        subscriber.kill();

        assertThat(handled).containsExactly(2);
    }

    /** No ask arrives until the follower gives up. Its note is then slower than the predecessor, whose handler is slow too. */
    @Test
    void an_event_does_not_overtake_a_predecessor_that_comes_just_as_it_gives_up() {
        var handled = new ArrayList<Integer>();
        var givesUp = new AtomicBoolean();
        var firstRuns = new CountDownLatch(1);
        var sent = new AtomicInteger();
        var slowNote = new Mishaps() {
            @Override
            public void before(SimulatedProcess process, Call call) throws InterruptedException {
                if (call.method().equals("pass") && !givesUp.getAndSet(true))
                    process.await(firstRuns, Duration.ofSeconds(25));
            }
        };
        var world = world(slowNote, () -> sent.getAndIncrement() == 0, (exchange, deliver) -> {
            if (givesUp.get()) deliver.run();
        });
        var publisher = publisherOfTwo(world);
        var store = newStore();
        Service.Application handling =
                (builder, process) -> builder.subscribe(Subscription.of("q").on(Happened.class, (message, tx) -> {
                    if (message.data().number() == 1) {
                        firstRuns.countDown();
                        process.await(new CountDownLatch(1), Duration.ofSeconds(3));
                    }
                    handled.add(message.data().number());
                }));
        var services = List.of(
                publisher, new Service(world, "b0", store, handling), new Service(world, "b1", store, handling));

        publisher.start();
        simulation.after(Duration.ofSeconds(1), services.get(1)::start);
        simulation.after(Duration.ofSeconds(20), services.get(2)::start);
        simulation.run(() -> handled.size() == 2, 100_000, Duration.ofMinutes(5));
        services.forEach(Service::kill);

        assertThat(givesUp).isTrue();
        assertThat(handled).containsExactly(1, 2);
    }

    /** The queue is taken over with its first event, so the second has only a short patience. */
    @Test
    void an_event_does_not_overtake_a_predecessor_that_a_frozen_instance_holds() {
        var handled = new ArrayList<Integer>();
        var world = world(new Mishaps() {}, () -> false, (exchange, deliver) -> deliver.run());
        var store = newStore();
        Service.Application handling =
                (builder, process) -> builder.subscribe(Subscription.of("q").on(Happened.class, (message, tx) -> {
                    if (message.data().number() == 1) {
                        process.await(new CountDownLatch(1), Duration.ofSeconds(8));
                        process.pause(Duration.ofSeconds(90));
                        process.await(new CountDownLatch(1), Duration.ofSeconds(1));
                    }
                    handled.add(message.data().number());
                }));
        var former = new Service(world, "c", newStore(), handling);
        var publisher = publisher(world, (tidings, process) -> {
            tidings.inTransaction(tx -> tx.publish(new Happened("ada", 1), OF_ADA));
            Runnable second = () -> tidings.inTransaction(tx -> {
                tx.publish(new Happened("bob", 0), OF_ADA.subject("bob")); // so that the other instance is next
                tx.publish(new Happened("ada", 2), OF_ADA);
            });
            simulation.after(Duration.ofSeconds(10), () -> process.start("second", second));
        });
        var services = List.of(
                publisher, new Service(world, "b0", store, handling), new Service(world, "b1", store, handling));
        former.start();
        simulation.after(Duration.ofSeconds(1), former::close);
        simulation.after(Duration.ofSeconds(10), publisher::start);
        simulation.after(Duration.ofSeconds(16), services.get(1)::start);
        simulation.after(Duration.ofSeconds(17), services.get(2)::start);
        simulation.run(() -> handled.size() == 3, 100_000, Duration.ofMinutes(5));
        services.forEach(Service::kill);

        assertThat(handled).containsSubsequence(1, 2);
    }

    /** Both have one time, because they have one transaction. The broker loses the first. */
    @Test
    void a_fetched_event_without_a_link_is_parked_if_a_later_one_of_the_same_time_has_gone_first() {
        var handled = new ArrayList<Integer>();
        var sent = new AtomicInteger();
        var world = world(new Mishaps() {}, () -> sent.getAndIncrement() == 0, (exchange, deliver) -> deliver.run());
        var store = newStore();
        var subscription = Subscription.of("q")
                .on(Happened.class, (message, tx) -> handled.add(message.data().number()));
        var subscriber = new Service(world, "b", store, (builder, process) -> builder.subscribe(subscription));
        var publisher = publisher(world, (tidings, process) -> {
            for (int number = 1; number <= 2; number++)
                tidings.publisher().publish(new Happened("ada", number), OF_ADA);
        });
        subscriber.start();
        simulation.after(Duration.ofSeconds(10), publisher::start);
        simulation.run(() -> false, 100_000, Duration.ofMinutes(2));
        publisher.kill();
        subscriber.kill();

        assertThat(handled).containsExactly(2);
    }

    private Service publisher(Service.World world, BiConsumer<Tidings, SimulatedProcess> work) {
        return new Service(world, "a", newStore(), new Service.Application() {
            private @Nullable SimulatedProcess running;

            @Override
            public void configure(Tidings.Builder builder, SimulatedProcess process) {
                running = process;
                builder.types(Happened.class);
            }

            @Override
            public void run(Tidings tidings) {
                work.accept(tidings, requireNonNull(running));
            }
        });
    }

    /** Publishes two events of one subject at its start. */
    private Service publisherOfTwo(Service.World world) {
        return publisher(world, (tidings, process) -> {
            pausesAtCommit = process;
            tidings.inTransaction(tx -> {
                tx.publish(new Happened("ada", 1), OF_ADA);
                tx.publish(new Happened("ada", 2), OF_ADA);
            });
        });
    }

    private Service.World world(Mishaps mishaps, BooleanSupplier losesNext, BiConsumer<String, Runnable> carrier) {
        var commits = new SimulatedStore.Commits() {
            @Override
            public void published(List<PendingMessage> messages) {
                if (pausesAtCommit != null) pausesAtCommit.pause(Duration.ofSeconds(2));
            }

            @Override
            public boolean loses(OutgoingMessage message) {
                return losesNext.getAsBoolean();
            }

            @Override
            public SideChannel sideChannel(SideChannel sound) {
                return Losses.intercepted(sound, carrier);
            }
        };
        return new Service.World(
                simulation,
                InMemoryBroker.create(),
                new ReferenceFormat(),
                mishaps,
                SimulatedBroker.Network.PERFECT,
                Wiring.SOUND,
                commits);
    }

    private StoreFixture newStore() {
        return StoreFixture.of(InMemoryStore.create(simulation));
    }
}
