package dev.tidings.testkit.crash;

import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.eventstore.EventStore;
import dev.tidings.internal.store.OutboxView;
import dev.tidings.saga.Sagas.SagaFilter;
import dev.tidings.saga.Sagas.SagaView;
import dev.tidings.saga.StepPhase;
import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.MessageType;
import dev.tidings.testkit.internal.simulation.Service;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A run of one schedule: the service starts, messages arrive, mishaps happen, and all work comes to an end. */
final class CrashRun {

    private static final int MOST_STEPS = 400_000;
    private static final int MOST_DEAD_LETTERS = 10_000;
    private static final int MOST_SAGAS = 10_000;
    private static final int MOST_EVENTS = 10_000;

    private static final Duration LONGEST_START = Duration.ofMinutes(5);
    /** Long enough for long backoffs. */
    private static final Duration LONGEST = Duration.ofHours(12);

    private static final Duration WHAT_COMES_AGAIN = Duration.ofSeconds(3);

    /** Polls rarely, because each poll costs the simulation as much as a message. */
    private static final RelaySettings RELAY =
            RelaySettings.DEFAULT.poll(Duration.ofMillis(200), Duration.ofSeconds(3));

    private final Simulation simulation;
    private final CrashDatabase database;
    private final Stated stated;
    private final InMemoryBroker broker = InMemoryBroker.create();
    private final PlannedMishaps mishaps;
    private final OtherServices others;
    private final Bypasses bypasses;
    private final Witness witness;
    private final NotingFormat noting;
    private final List<Service> services = new ArrayList<>();

    CrashRun(
            ScheduleNumber number, Simulation simulation, CrashDatabase database, MessageFormat format, Stated stated) {
        this.simulation = simulation;
        this.database = database;
        this.stated = stated;
        this.mishaps = new PlannedMishaps(number, broker::dropConnections);
        this.noting = new NotingFormat(format);
        this.others = new OtherServices(simulation, broker, number.disturbance(), noting);
        this.bypasses = new Bypasses(simulation);
        this.witness = new Witness(noting, others, bypasses);
        var world = new Service.World(
                simulation, broker, noting, mishaps, number.disturbance().network(), witness, witness);
        for (int i = 0; i < stated.instances(); i++)
            services.add(new Service(world, "s" + i, database::connect, new Instance()));
    }

    /** The user's definition of the schedule. */
    record Stated(BiConsumer<Tidings.Builder, Supplier<EventStore>> wiring, int instances, List<Record> arriving) {}

    /** An instance of the service. Each of its processes has its own event store. */
    private final class Instance implements Service.Application {

        private CompletableFuture<EventStore> events = new CompletableFuture<>();

        @Override
        public void configure(Tidings.Builder builder, SimulatedProcess process) {
            var ofProcess = new CompletableFuture<EventStore>();
            events = ofProcess;
            stated.wiring().accept(builder.relay(RELAY), ofProcess::join);
        }

        @Override
        public void built(Tidings tidings) {
            events.complete(tidings.events());
        }
    }

    PlannedMishaps mishaps() {
        return mishaps;
    }

    CrashOutcome run() throws SQLException {
        try {
            supervise();
            services.getFirst().start();
            must(simulation.run(this::isSubscribed, MOST_STEPS, LONGEST_START), "the service declares no queue");
            services.stream().skip(1).forEach(Service::start);
            others.publish(stated.arriving());
            must(simulation.run(this::isAtRest, MOST_STEPS, LONGEST), "the service does not finish its work");
            mishaps.end();
            // Unsettled messages come again and must not change anything.
            broker.dropConnections();
            simulation.run(() -> false, MOST_STEPS, WHAT_COMES_AGAIN);
            must(simulation.run(this::isAtRest, MOST_STEPS, LONGEST), "redelivered messages left new work");
            var deadLetters = deadLetters();
            witness.objection(deadLetters).ifPresent(what -> {
                throw new AssertionError(what);
            });
            requireNothingParked();
            return new CrashOutcome(witness.published(), deadLetters, appended());
        } finally {
            services.forEach(Service::kill);
            others.end();
            database.leave();
        }
    }

    /** Restarts dead instances after a while. */
    private void supervise() {
        simulation.after(Duration.ofMillis(simulation.random().nextInt(100, 2_000)), () -> {
            for (var service : services) if (!service.isAlive()) service.start();
            supervise();
        });
    }

    private void must(boolean holds, String otherwise) throws SQLException {
        var unfit = unfit();
        if (unfit != null) throw unfit;
        var unroutable = others.unroutable();
        if (unroutable != null)
            throw new IllegalStateException("No queue of the service under test takes " + unroutable + ".");
        if (!holds) throw new AssertionError(otherwise + ": " + left());
    }

    /** Returns why the schedule says nothing about the guarantees; null if it does. */
    private @Nullable RuntimeException unfit() {
        var bypass = bypasses.found();
        return bypass != null ? bypass : database.unfit();
    }

    private boolean isSubscribed() {
        return !broker.queues().isEmpty();
    }

    private boolean isAtRest() {
        if (unfit() != null || others.unroutable() != null) return true;
        if (!others.isDone() || !broker.queues().stream().allMatch(this::isEmpty)) return false;
        try {
            var retries = retries();
            return outbox().pending() == 0
                    && retries.waiting() == 0
                    && retries.underWay() == 0
                    && (retries.behind() == 0 || !deadLetters().isEmpty())
                    && areSagasAtRest()
                    && areProjectionsAtRest();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean areProjectionsAtRest() {
        return database.seen().parts().projections().list().stream().allMatch(each -> each.position() >= each.newest());
    }

    private void requireNothingParked() {
        for (var each : database.seen().parts().projections().list())
            for (var parked : each.parked())
                throw new AssertionError("projection " + each.name() + " has parked " + parked.stream() + " at version "
                        + parked.version() + ": " + parked.why());
    }

    private List<Record> appended() {
        var types = noting.types().all().stream().map(MessageType::name).toList();
        var events = database.seen().parts().events();
        var appended = new ArrayList<Record>();
        for (var page = events.next(0, types, MOST_EVENTS);
                !page.events().isEmpty();
                page = events.next(page.upTo(), types, MOST_EVENTS))
            for (var event : page.events())
                appended.add(noting.data(event.content().data()));
        return appended;
    }

    /** Returns whether each saga has ended, waits for a person, or waits longer than a run lasts. */
    private boolean areSagasAtRest() throws SQLException {
        if (database.seen().parts().sagaStore().unended().isEmpty()) return true;
        return database.seen().parts().sagas().list(SagaFilter.ALL, MOST_SAGAS).stream()
                .allMatch(CrashRun::rests);
    }

    /** A waiting step runs without having sent a command. */
    private static boolean rests(SagaView saga) {
        var due = saga.due();
        if (due == null) return true;
        return due.isAfter(saga.changed().plus(LONGEST))
                && saga.steps().stream().anyMatch(step -> step.phase() == StepPhase.RUNNING && step.attempt() == 0);
    }

    private boolean isEmpty(String queue) {
        return broker.waiting(queue) == 0 && broker.unsettled(queue) == 0;
    }

    private OutboxView.Status outbox() throws SQLException {
        return database.seen().parts().outboxView().status();
    }

    private Retries.Status retries() throws SQLException {
        return database.seen().parts().retries().status(UnhandledFilter.ALL);
    }

    private List<DeadLetter> deadLetters() throws SQLException {
        return database.seen().parts().deadLetters().list(UnhandledFilter.ALL, 0, MOST_DEAD_LETTERS);
    }

    private String left() throws SQLException {
        var waiting = broker.queues().stream()
                .filter(queue -> !isEmpty(queue))
                .map(queue -> queue + ": " + broker.waiting(queue) + " and " + broker.unsettled(queue) + " not settled")
                .toList();
        return outbox() + ", " + retries() + ", on the broker: " + waiting;
    }
}
