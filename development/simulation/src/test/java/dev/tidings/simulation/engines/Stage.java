package dev.tidings.simulation.engines;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.MessageHandler;
import dev.tidings.MessageProperties;
import dev.tidings.PublishOptions;
import dev.tidings.RelaySettings;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.internal.simulation.Service;
import dev.tidings.testkit.internal.simulation.SimulatedBroker;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A service in simulated time, without random mishaps. For the thread of the test. */
final class Stage {

    static final String QUEUE = "bell.queue";

    private static final int MOST_STEPS = 100_000;
    private static final Duration LONGEST = Duration.ofHours(3);
    private static final int MOST_DEAD_LETTERS = 100;
    static final RelaySettings RELAY = RelaySettings.DEFAULT.poll(Duration.ofMillis(200), Duration.ofSeconds(3));

    /** It has an order only in a subscription that asks for one. */
    @EventType("bell.pressed")
    record BellPressed(@Subject(ordered = false) String door, int time) {}

    @EventType("door.opened")
    record DoorOpened(@Subject String door, int time) {}

    @ReplyType("door.is-open")
    record IsOpen(String door) {}

    @CommandType("door.open")
    record Open(@Subject String door) implements Command<IsOpen> {}

    private final Simulation simulation;
    private final InMemoryBroker broker = InMemoryBroker.create();
    private final InMemoryStore store;
    private final ReferenceFormat format = new ReferenceFormat();
    private final List<Begun> begun = new ArrayList<>();
    private final List<DoorOpened> opened = new ArrayList<>();
    private final Ports ports = new Ports(this::now);
    private final Service.World world;
    private final Tidings others;
    private UnaryOperator<StoreParts> adapting = store -> store;

    Stage() {
        this(1);
    }

    /** @param seed determines the order in which threads run */
    Stage(long seed) {
        this.simulation = new Simulation(seed);
        this.store = InMemoryStore.create(simulation);
        this.world = new Service.World(
                simulation, broker, format, ports, SimulatedBroker.Network.PERFECT, ports, messages -> {
                    for (var each : messages)
                        if (format.named(each.message().properties().messageId())
                                        .data()
                                instanceof DoorOpened door) opened.add(door);
                });
        this.others = Tidings.builder()
                .source("urn:simulation:others")
                .broker(broker.connect())
                .format(format)
                .types(BellPressed.class, DoorOpened.class, Open.class)
                .environment(new SimulatedProcess(simulation, "others", Duration.ZERO))
                .build();
    }

    /** A call of a handler. */
    record Begun(String instance, BellPressed bell, Duration at) {}

    Simulation simulation() {
        return simulation;
    }

    InMemoryBroker broker() {
        return broker;
    }

    StoreParts store() {
        return store.parts();
    }

    MessageFormat format() {
        return format;
    }

    Duration now() {
        return Duration.ofNanos(simulation.now());
    }

    Instant time() {
        return simulation.instant();
    }

    List<Begun> begun() {
        return begun;
    }

    List<DoorOpened> opened() {
        return opened;
    }

    /** Returns the times at which this method of the store or the broker was called. */
    List<Duration> called(String port) {
        return ports.called(port);
    }

    /** Returns the number of calls of each method so far. */
    Map<String, Integer> calls() {
        return ports.calls();
    }

    /** Makes these calls fail from now on, as if the database did not answer. */
    void silence(String port) {
        refuse(port, "08006");
    }

    /** Lets these calls take effect from now on, but loses their answers. */
    void loseAnswers(String port) {
        ports.loseAnswers(port);
    }

    /** Makes these calls fail with this SQL state from now on. */
    void refuse(String port, String state) {
        ports.refuse(port, state);
    }

    /** Changes the store of each instance that starts from now on. */
    void adaptStores(UnaryOperator<StoreParts> change) {
        adapting = change;
    }

    /** Ends all these failures. */
    void heal() {
        ports.heal();
    }

    /** Runs the mishap whenever the data of a new event reaches a projection. */
    void atRead(Consumer<EventRecord> mishap) {
        ports.atRead(mishap);
    }

    Object data(OutgoingMessage message) {
        return format.named(message.properties().messageId()).data();
    }

    List<DeadLetter> deadLetters() {
        return store.parts().deadLetters().list(UnhandledFilter.ALL, 0, MOST_DEAD_LETTERS);
    }

    Instance start(String name, Function<Instance, Subscription> subscription) {
        return start(name, subscription, builder -> {});
    }

    Instance start(String name, Function<Instance, Subscription> subscription, Consumer<Tidings.Builder> further) {
        var instance = new Instance(name, subscription, further);
        instance.start();
        until(() -> broker.isDeclared(QUEUE));
        return instance;
    }

    void publish(BellPressed... bells) {
        for (var bell : bells) publish(bell, PublishOptions.none());
    }

    void publish(BellPressed bell, PublishOptions options) {
        others.start();
        others.publisher().publish(bell, options);
    }

    /** The publisher has no store, so the event has no link. */
    void publish(DoorOpened event) {
        others.start();
        others.publisher().publish(event);
    }

    void send(Open command) {
        others.start();
        others.publisher().send(command);
    }

    void publish(byte[] body) {
        var stranger = broker.connect();
        stranger.start();
        stranger.publish(new OutgoingMessage("", QUEUE, MessageProperties.none(), body), null, true);
    }

    /** Runs the simulation until the condition holds. */
    void until(BooleanSupplier condition) {
        assertThat(simulation.run(condition, MOST_STEPS, LONGEST))
                .as("within %s; begun: %s, opened: %s", LONGEST, begun, opened)
                .isTrue();
    }

    void passes(Duration time) {
        var over = new boolean[1];
        simulation.after(time, () -> over[0] = true);
        until(() -> over[0]);
    }

    /** Checks pauses, half of which are random. */
    static void assertPauses(List<Long> millis, int... longest) {
        for (int i = 0; i < longest.length; i++)
            assertThat(millis.get(i)).as("pause %d", i + 1).isBetween(longest[i] / 2L, longest[i] + 1L);
    }

    /** An instance of the service. */
    final class Instance implements Service.Application {

        private final String name;
        private final Function<Instance, Subscription> subscription;
        private final Consumer<Tidings.Builder> further;
        private final Service service;
        private @Nullable SimulatedProcess process;
        private @Nullable Tidings tidings;
        private boolean stopped;

        private Instance(
                String name, Function<Instance, Subscription> subscription, Consumer<Tidings.Builder> further) {
            this.name = name;
            this.subscription = subscription;
            this.further = further;
            this.service = new Service(world, name, StoreFixture.of(store), this);
        }

        @Override
        public void configure(Tidings.Builder builder, SimulatedProcess started) {
            process = started;
            further.accept(builder.types(DoorOpened.class).relay(RELAY).subscribe(subscription.apply(this)));
        }

        @Override
        public StoreParts adapt(StoreParts own) {
            return adapting.apply(own);
        }

        @Override
        public void run(Tidings running) {
            tidings = running;
        }

        void start() {
            service.start();
        }

        void kill() {
            service.kill();
        }

        /** For handlers: kills the process. */
        void dies() {
            requireNonNull(process).die();
        }

        /** Restarts the process within a second after each death. */
        void supervised() {
            simulation.after(Duration.ofSeconds(1), () -> {
                if (!service.isAlive()) service.start();
                supervised();
            });
        }

        /** Returns the time on its own clock, which is up to five seconds wrong. */
        Instant time() {
            return requireNonNull(process).now();
        }

        Map<String, Duration> lateMessages() {
            return requireNonNull(tidings).lateMessages();
        }

        Map<String, Integer> stuckHandlers() {
            return requireNonNull(tidings).stuckHandlers();
        }

        EventStore events() {
            return requireNonNull(tidings).events();
        }

        boolean isAlive() {
            return service.isAlive();
        }

        boolean hasStopped() {
            return stopped;
        }

        void stopConsuming() {
            requireNonNull(process).start("stopping", () -> {
                requireNonNull(tidings).stopConsuming();
                stopped = true;
            });
        }

        void close() {
            service.close();
        }

        void closesAndLives() {
            requireNonNull(process)
                    .start("closing", () -> requireNonNull(tidings).close());
        }

        /** Returns a transaction that stores each message at once, and not with the commit. */
        Transaction join(Connection connection) {
            return requireNonNull(tidings).join(connection);
        }

        void transacts(Tidings.Work work) {
            requireNonNull(process)
                    .start("transaction", () -> requireNonNull(tidings).inTransaction(work));
        }

        /** Runs code of the application on a new thread. */
        void runs(Consumer<Tidings> code) {
            requireNonNull(process).start("application", () -> code.accept(requireNonNull(tidings)));
        }

        void freezes(Duration time) {
            requireNonNull(process).pause(time);
        }

        /** Appends an event to the stream of a door. */
        void appends(String door, Record event) {
            var running = requireNonNull(tidings);
            transacts(tx ->
                    running.events().append(tx, StreamId.of("door", door), ExpectedVersion.any(), List.of(event)));
        }

        /** For handlers: waits in simulated time. */
        void waits(Duration time) throws InterruptedException {
            requireNonNull(process).await(new CountDownLatch(1), time);
        }

        /** @param work runs before the effect, and may throw */
        MessageHandler<BellPressed> opens(MessageHandler<BellPressed> work) {
            return (message, tx) -> {
                begun.add(new Begun(name, message.data(), now()));
                work.on(message, tx);
                tx.publish(new DoorOpened(message.data().door(), message.data().time()));
            };
        }
    }
}
