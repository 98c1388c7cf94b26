package dev.tidings.simulation;

import static dev.tidings.simulation.EventRequest.Kind.UNDONE;

import dev.tidings.Backoff;
import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.TidingsException;
import dev.tidings.eventstore.EventHandler;
import dev.tidings.eventstore.Projection;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.simulation.Entry.Credited;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.internal.simulation.Service;
import dev.tidings.testkit.internal.simulation.SimulatedBroker;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.Wiring;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A simulated run of instances that append to the same streams and share projections, under mishaps. The ledger judges
 * the result when all work is done. The seed determines everything.
 */
final class EventSchedule {

    private static final Duration LONGEST_CHAOS = Duration.ofSeconds(20);
    private static final Duration LONGEST_CALM = Duration.ofMinutes(20);
    private static final int MOST_STEPS = 400_000;
    private static final int MOST_RETRIES = 20;
    private static final int MOST_EVENTS = 1_000;

    private static final RelaySettings RELAY =
            RelaySettings.DEFAULT.poll(Duration.ofMillis(200), Duration.ofSeconds(3));

    private static final Backoff BACKOFF = Backoff.exponential(Duration.ofMillis(200))
            .max(Duration.ofSeconds(2))
            .attempts(4);

    private final long seed;
    private final Wiring wiring;
    private final EventPlan plan;
    private final Simulation simulation;
    private final Chances chances;
    private final Traffic traffic;
    private final Failovers failovers;
    private final ReplicatedStore store;
    private final ReferenceFormat format = new ReferenceFormat();
    private final EventLedger ledger = new EventLedger();
    private final List<Service> services = new ArrayList<>();
    private final ProjectionFaults faults;
    private final int[] requested;
    private final boolean[] requesting;

    EventSchedule(long seed) {
        this(seed, Wiring.SOUND);
    }

    EventSchedule(long seed, Wiring wiring) {
        this(seed, wiring, Failovers.NONE);
    }

    EventSchedule(long seed, Wiring wiring, Failovers failovers) {
        this.failovers = failovers;
        this.seed = seed;
        this.traffic = new Traffic(SendPlan.drawn(seed));
        this.wiring = wiring;
        this.plan = EventPlan.drawn(new SplittableRandom(~seed));
        this.faults = new ProjectionFaults(seed, plan, ledger);
        this.simulation = new Simulation(seed);
        this.requested = new int[plan.instances()];
        this.requesting = new boolean[plan.instances()];
        this.chances = new Chances(plan.crash(), plan.outage(), plan.pause());
        var random = Failovers.random(seed);
        int count = failovers == Failovers.NONE ? 0 : random.nextInt(1, Failovers.MOST + 1);
        this.store = new ReplicatedStore(simulation, count, random, wiring, this::excuseLostRequests);
    }

    ScheduleResult run() {
        try {
            runUntilQuiet();
            judge();
        } catch (RuntimeException e) {
            ledger.violated(e + " because of " + e.getCause());
        }
        services.forEach(Service::kill);
        return new ScheduleResult(
                seed,
                Optional.ofNullable(ledger.violation()),
                simulation.steps(),
                chances.crashes(),
                chances.mishaps(),
                streams().map(stream -> events(stream).size()).sum(),
                traffic.count());
    }

    private void runUntilQuiet() {
        var world = new Service.World(
                simulation,
                InMemoryBroker.create(),
                format,
                store.besides(chances),
                SimulatedBroker.Network.PERFECT,
                wiring,
                traffic.besides(this::note));
        for (int i = 0; i < plan.instances(); i++)
            services.add(new Service(world, "e" + i, traffic.to(store), new Instance(i)));
        services.forEach(Service::start);
        for (var service : services)
            if (simulation.random().nextDouble() < plan.closing())
                simulation.after(Duration.ofMillis(simulation.random().nextInt(3_000)), service::close);
        supervise();
        simulation.run(this::isOver, MOST_STEPS, LONGEST_CHAOS);
        calm();
    }

    /**
     * Restarts dead instances. Sometimes also retries parked streams, as a person would, before their cause is fixed.
     */
    private void supervise() {
        simulation.after(Duration.ofMillis(simulation.random().nextInt(100, 2_000)), () -> {
            for (var service : services) if (!service.isAlive()) service.start();
            if (simulation.random().nextInt(4) == 0) retryParked();
            supervise();
        });
    }

    /** Ends all mishaps and retries parked streams, as a person would. */
    private void calm() {
        chances.end();
        store.end();
        faults.heal();
        for (int retries = 0; !isOver(); retries++) {
            boolean rests = simulation.run(() -> isOver() || hasParked(), MOST_STEPS, LONGEST_CALM);
            if (!rests || retries > MOST_RETRIES) {
                judge();
                ledger.violated("the work does not end: " + left());
                return;
            }
            retryParked();
        }
        // A paused instance still believes that it holds its lease.
        simulation.run(() -> services.stream().noneMatch(Service::isPaused), MOST_STEPS, LONGEST_CALM);
        simulation.run(() -> false, MOST_STEPS, Duration.ofSeconds(1));
        if (!isOver()) ledger.violated("paused instances left new work: " + left());
    }

    private boolean isOver() {
        return ledger.violation() != null
                || (IntStream.range(0, plan.instances()).allMatch(this::hasRequested) && isApplied() && hasLeft());
    }

    private boolean hasRequested(int instance) {
        return requested[instance] >= failovers.work(plan.requests()) && !requesting[instance];
    }

    private boolean isApplied() {
        var all = store.primary().parts().projections().list();
        return all.size() == plan.projections()
                && all.stream()
                        .allMatch(each -> each.position() >= each.newest()
                                && each.parked().isEmpty());
    }

    private boolean hasLeft() {
        return store.primary().parts().outboxView().status().pending() == 0;
    }

    private String left() {
        return store.primary().parts().projections().list() + ", "
                + store.primary().parts().outboxView().status();
    }

    private boolean hasParked() {
        return store.primary().parts().projections().list().stream()
                .anyMatch(each -> each.parked().stream().anyMatch(parked -> !parked.isRetryRequested()));
    }

    private void retryParked() {
        for (var each : store.primary().parts().projections().list())
            for (var parked : each.parked()) {
                faults.parked(each.name(), parked.stream(), parked.why());
                store.store().projections().retry(each.name(), parked.stream());
            }
    }

    private IntStream streams() {
        return IntStream.range(0, plan.streams());
    }

    private List<EventRecord> events(int stream) {
        return store.primary().parts().events().read(EventRequest.streamId("" + stream), 0, MOST_EVENTS);
    }

    private Entry entry(EventRecord event) {
        return (Entry) format.data(event.content().data());
    }

    private void judge() {
        streams().forEach(number -> {
            var events = events(number);
            var stream = "" + number;
            ledger.judgeStream(stream, events, this::entry);
            for (int i = 0; i < plan.projections(); i++) {
                var projection = "p" + i;
                ledger.judgeReadModel(
                        projection,
                        stream,
                        events.stream()
                                .filter(event -> handles(projection, entry(event)))
                                .map(EventRecord::version)
                                .toList());
            }
        });
        requests().forEach(request -> ledger.judgeRequest(request, versions(request, store.primary())));
    }

    private Stream<EventRequest> requests() {
        return IntStream.range(0, plan.instances())
                .boxed()
                .flatMap(instance -> IntStream.range(0, failovers.work(plan.requests()))
                        .mapToObj(number -> request(instance, number)));
    }

    private List<Long> versions(EventRequest request, InMemoryStore server) {
        return server.parts().events().read(request.streamId(), 0, MOST_EVENTS).stream()
                .filter(event -> entry(event).request().equals(request.id()))
                .map(EventRecord::version)
                .toList();
    }

    private void excuseLostRequests(InMemoryStore former, InMemoryStore promoted) {
        requests()
                .filter(request -> !versions(request, former).equals(versions(request, promoted)))
                .forEach(request -> ledger.lost(request, store.server() - 1));
    }

    private void note(List<PendingMessage> messages) {
        if (store.isLosing()) return; // the read model goes back with its position
        for (var each : messages)
            ledger.applied((Applied)
                    format.named(each.message().properties().messageId()).data());
    }

    /** Returns whether the projection handles the event. The second projection skips some. */
    private static boolean handles(String projection, Entry entry) {
        return projection.equals("p0") || entry instanceof Credited;
    }

    private EventRequest request(int instance, int number) {
        var random = new SplittableRandom(seed + 1_000L * instance + number);
        var kinds = EventRequest.Kind.values();
        return new EventRequest(
                instance + "." + number,
                "" + random.nextInt(plan.streams()),
                random.nextInt(1, 4),
                kinds[random.nextInt(kinds.length)],
                random.nextBoolean()
                        ? Duration.ZERO
                        : plan.open().multipliedBy(random.nextInt(100)).dividedBy(100));
    }

    private final class Instance implements Service.Application {

        private final int number;
        private SimulatedProcess process;

        Instance(int number) {
            this.number = number;
            this.process = new SimulatedProcess(simulation, "none", Duration.ZERO);
        }

        @Override
        public void configure(Tidings.Builder builder, SimulatedProcess started) {
            process = started;
            builder.types(Applied.class, Entry.class).relay(RELAY);
            for (int i = 0; i < plan.projections(); i++) {
                var projection = Projection.named("p" + i).retry(BACKOFF).timeout(ProjectionFaults.TIMEOUT);
                var name = projection.name();
                EventHandler<Entry> handler = (event, tx) -> {
                    tx.publish(new Applied(name, event.stream().id(), event.version()));
                    faults.strike(started, name, event, tx);
                };
                builder.project(i == 0 ? projection.on(Entry.class, handler) : projection.on(Credited.class, handler));
            }
        }

        @Override
        public void run(Tidings tidings) {
            while (requested[number] < failovers.work(plan.requests())) {
                failovers.rest(process);
                var request = request(number, requested[number]);
                requesting[number] = true;
                if (request.kind().isRepeated()) {
                    if (isAnswered(tidings, request)) requested[number]++;
                } else {
                    requested[number]++;
                    isAnswered(tidings, request);
                }
            }
            requesting[number] = false;
        }

        private boolean isAnswered(Tidings tidings, EventRequest request) {
            try {
                var server = new int[1];
                long version = tidings.callInTransaction(tx -> {
                    long appended = request.append(tidings.events(), tx);
                    server[0] = store.server(); // a transaction that spans a failover cannot commit
                    process.await(new CountDownLatch(1), request.open());
                    if (request.kind() == UNDONE) throw new Undone();
                    return appended;
                });
                ledger.answered(request, server[0], version);
                return true;
            } catch (Undone e) {
                return true;
            } catch (TidingsException e) {
                return false;
            }
        }
    }

    private static final class Undone extends RuntimeException {

        private static final long serialVersionUID = 1;
    }
}
