package dev.tidings.simulation;

import static java.util.Objects.requireNonNull;

import dev.tidings.PublishOptions;
import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.saga.SagaRequest;
import dev.tidings.simulation.ReviewSaga.Ended;
import dev.tidings.simulation.ReviewSaga.Ordered;
import dev.tidings.simulation.ReviewSaga.Reviewed;
import dev.tidings.simulation.ReviewSaga.Worked;
import dev.tidings.simulation.WaitPlan.Move;
import dev.tidings.simulation.WaitPlan.Pace;
import dev.tidings.simulation.WaitPlan.Story;
import dev.tidings.testkit.internal.simulation.PortCalls.Call;
import dev.tidings.testkit.internal.simulation.PortCalls.Mishaps;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.internal.simulation.Service;
import dev.tidings.testkit.internal.simulation.SimulatedBroker.Network;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.SimulatedStore;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import dev.tidings.testkit.internal.simulation.Wiring;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * A simulated run of sagas that wait. A service without mishaps publishes their events at the times of a plan. Each
 * saga's ledger judges the result when all work is done. The seed determines everything.
 */
final class WaitSchedule {

    private static final Duration LONGEST_CHAOS = Duration.ofSeconds(20);
    private static final Duration LONGEST_CALM = Duration.ofMinutes(20);
    private static final int LONGEST_COMMIT_MILLIS = 60;
    private static final int MOST_STEPS = 2_000_000;
    private static final int MOST_REPLAYS = 20;
    private static final RelaySettings RELAY =
            RelaySettings.DEFAULT.poll(Duration.ofMillis(200), Duration.ofSeconds(3));

    private final long seed;
    private final WaitPlan plan;
    private final Wiring wiring;
    private final Simulation simulation;
    private final Chances chances;
    private final Traffic traffic;
    private final InMemoryStore store;
    private final InMemoryStore customersStore;
    private final InMemoryBroker broker = InMemoryBroker.create();
    private final ReferenceFormat format = new ReferenceFormat();
    private final List<Service> services = new ArrayList<>();
    private final Map<String, WaitLedger> ledgers = new LinkedHashMap<>();
    private @Nullable Instant begin;
    private boolean hasCrashed;
    private int played;
    private int published;

    WaitSchedule(long seed, Wiring wiring) {
        this(seed, wiring, WaitPlan.drawn(new SplittableRandom(~seed)));
    }

    WaitSchedule(long seed, Wiring wiring, WaitPlan plan) {
        this.seed = seed;
        this.traffic = new Traffic(SendPlan.drawn(seed));
        this.plan = plan;
        this.wiring = wiring;
        this.simulation = new Simulation(seed);
        this.chances = new Chances(plan.mishap(), plan.mishap(), plan.mishap());
        this.store = InMemoryStore.create(simulation);
        this.customersStore = InMemoryStore.create(simulation);
        for (var story : plan.stories()) ledgers.put(story.key(), new WaitLedger(plan, story));
    }

    ScheduleResult run() {
        String violation;
        try {
            start();
            violation = runUntilQuiet();
        } catch (RuntimeException | InterruptedException e) {
            violation = e + " because of " + e.getCause();
        }
        services.forEach(Service::kill);
        return new ScheduleResult(
                seed,
                Optional.ofNullable(violation),
                simulation.steps(),
                chances.crashes(),
                chances.mishaps(),
                published,
                traffic.count());
    }

    private void start() {
        var world = new Service.World(
                simulation, broker, format, new Faults(), plan.network(), wiring, traffic.besides(new Notes()));
        for (int i = 0; i < plan.instances(); i++)
            services.add(new Service(
                    world,
                    "b" + i,
                    traffic.to(StoreFixture.of(store)),
                    (builder, process) -> ReviewSaga.configure(builder.relay(RELAY), plan)));
        services.forEach(Service::start);
        // The instances declare their queues, and their timers get out of step with the plan.
        simulation.run(
                () -> false, MOST_STEPS, Duration.ofMillis(simulation.random().nextInt(2_000)));
        begin = simulation.instant();
        var calm = new Service.World(
                simulation,
                broker,
                format,
                Mishaps.NONE,
                Network.PERFECT,
                Wiring.SOUND,
                messages -> published += messages.size());
        services.add(new Service(calm, "a", StoreFixture.of(customersStore), new Customers()));
        services.getLast().start();
        simulation.after(LONGEST_CHAOS, chances::end);
        simulation.after(plan.crash(), () -> {
            services.get(simulation.random().nextInt(plan.instances())).kill();
            chances.crashed();
            hasCrashed = true;
        });
        supervise();
    }

    /** Restarts dead instances after a while. */
    private void supervise() {
        simulation.after(Duration.ofMillis(simulation.random().nextInt(100, 2_000)), () -> {
            for (var service : services) if (!service.isAlive()) service.start();
            supervise();
        });
    }

    /** Returns the first violation, or null. Only repeated deaths excuse a dead letter, which a person then replays. */
    private @Nullable String runUntilQuiet() throws InterruptedException {
        for (int replays = 0; ; replays++) {
            simulation.run(this::isQuiet, MOST_STEPS, LONGEST_CALM);
            var dead = store.parts().deadLetters().list(UnhandledFilter.ALL, 0, MOST_REPLAYS);
            if (dead.isEmpty()) break;
            for (var letter : dead)
                if (!plan.hasMishaps() || letter.failure().exception() != null || replays == MOST_REPLAYS)
                    return letter.message().queue() + " has a dead letter: " + letter.failure();
            store.parts().deadLetters().replay(UnhandledFilter.ALL, ReplayPace.DEFAULT);
        }
        for (var ledger : ledgers.values()) {
            var violation = ledger.violation(store.parts().sagas());
            if (violation != null) return violation;
        }
        return isQuiet() ? null : "the work does not end: " + store.parts().backlogs();
    }

    private boolean isQuiet() {
        if (played < ledgers.size() || !hasCrashed) return false;
        if (!store.parts().deadLetters().list(UnhandledFilter.ALL, 0, 1).isEmpty()) return true;
        return ledgers.values().stream().allMatch(WaitLedger::hasEnded)
                && customersStore.parts().outboxView().status().pending() == 0
                && store.parts().outboxView().status().pending() == 0
                && store.parts().retries().list(UnhandledFilter.ALL, 0, 1).isEmpty()
                && ReviewSaga.QUEUES.stream().allMatch(queue -> broker.waiting(queue) + broker.unsettled(queue) == 0);
    }

    private WaitLedger ledger(String key) {
        return requireNonNull(ledgers.get(key));
    }

    private Duration elapsed() {
        return Duration.between(requireNonNull(begin), simulation.instant());
    }

    private static void rest(SimulatedProcess process, Duration time) {
        try {
            process.await(new CountDownLatch(1), time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The plan's mishaps. Slow commits let transactions overlap that begin at different times. */
    private final class Faults implements Mishaps {

        @Override
        public void before(SimulatedProcess process, Call call) throws SQLException {
            if (begin == null) return;
            if (plan.pace() == Pace.RACING && call.method().equals("commit"))
                rest(process, Duration.ofMillis(process.random().nextInt(LONGEST_COMMIT_MILLIS)));
            chances.before(process, call);
        }

        @Override
        public void after(SimulatedProcess process, Call call) throws SQLException {
            if (begin != null) chances.after(process, call);
        }
    }

    /** Tells the ledgers of each commit. */
    private final class Notes implements SimulatedStore.Commits {

        @Override
        public void published(List<PendingMessage> messages) {
            for (var each : messages) {
                Object data =
                        format.named(each.message().properties().messageId()).data();
                if (data instanceof Worked worked) ledger(worked.key()).worked(worked.work());
                if (data instanceof Ended ended) ledger(ended.key()).ended(ended);
            }
        }

        @Override
        public void handled(List<InboxKey> keys) {
            for (var key : keys)
                if (format.named(key.id()).data() instanceof Reviewed event)
                    ledger(event.key()).kept(elapsed());
        }
    }

    /** Makes the moves of each saga, in a thread of its own. */
    private final class Customers implements Service.Application {

        private @Nullable SimulatedProcess running;

        @Override
        public void configure(Tidings.Builder builder, SimulatedProcess process) {
            running = process;
            builder.types(Ordered.class, Reviewed.class).relay(RELAY);
        }

        @Override
        public void run(Tidings tidings) {
            var process = requireNonNull(running);
            for (var story : plan.stories()) process.start(story.key(), () -> play(story, tidings, process));
        }

        private void play(Story story, Tidings tidings, SimulatedProcess process) {
            int events = 0;
            for (var move : story.inOrder()) {
                rest(process, move.getValue().minus(elapsed()));
                switch (move.getKey()) {
                    case START -> order(story, tidings);
                    case EVENT, DUPLICATE -> review(story, events++ == 0 || story.repeats(), tidings);
                    case CANCELLATION -> cancel(story);
                    case TIMEOUT, CRASH -> {} // timers make these moves
                }
            }
            played++;
        }

        private void order(Story story, Tidings tidings) {
            var limit = requireNonNull(begin).plus(story.times().getOrDefault(Move.TIMEOUT, ReviewSaga.NEVER));
            tidings.inTransaction(tx -> tx.publish(new Ordered(story.key(), limit, story.lenient(), story.skips())));
        }

        private void review(Story story, boolean isFirst, Tidings tidings) {
            var options = PublishOptions.none()
                    .id(story.key() + (isFirst ? ".first" : ".second"))
                    .time(requireNonNull(begin));
            tidings.inTransaction(tx -> tx.publish(new Reviewed(story.key(), isFirst == story.approves()), options));
        }

        private void cancel(Story story) {
            var saga = store.parts().sagas().find(ReviewSaga.NAME, story.key());
            if (saga != null && store.parts().sagas().request(saga.id(), SagaRequest.CANCEL, "not wanted"))
                ledger(story.key()).cancelled();
        }
    }
}
