package dev.tidings.simulation;

import static java.util.Objects.requireNonNull;

import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.broker.SideChannel;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import dev.tidings.testkit.internal.simulation.Service;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.SimulatedStore;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.Wiring;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated run of up to two publishing and three consuming instances under mishaps. The ledger judges the result
 * when all work is done. The seed determines everything.
 */
final class DeliverySchedule {

    private static final Duration LONGEST_CHAOS = Duration.ofSeconds(20);
    private static final Duration LONGEST_CALM = Duration.ofMinutes(20);

    private static final int MOST_STEPS = 400_000;
    private static final int MOST_REPLAYS = 20;
    static final int MOST_TRIES = 300;

    /** Polls rarely, because each poll costs the simulation as much as a message. */
    static final RelaySettings RELAY = RelaySettings.DEFAULT.poll(Duration.ofMillis(200), Duration.ofSeconds(3));

    private final long seed;
    private final Wiring wiring;
    private final SchedulePlan plan;
    private final BatchPlan batches;
    private final SendPlan sends;
    private final OrderPlan order;
    private final Losses losses;
    private final Traffic traffic;
    private final Business business;
    private final Simulation simulation;
    private final Chances chances;
    private final InMemoryBroker broker = InMemoryBroker.create();
    private final Failovers failovers;
    private final ReplicatedStore storeA;
    private final ReplicatedStore storeB;
    private final Ledger ledger = new Ledger();
    private final Bookkeeper bookkeeper;
    private final List<Service> services = new ArrayList<>();
    private final ScheduledSubscriber subscriber;
    private final int[] published;
    private final int[] publishing; // the threads of each instance that are not done

    DeliverySchedule(long seed) {
        this(seed, Wiring.SOUND);
    }

    DeliverySchedule(long seed, Wiring wiring) {
        this(seed, wiring, Failovers.NONE);
    }

    DeliverySchedule(long seed, Wiring wiring, Failovers failovers) {
        this(
                seed,
                wiring,
                failovers,
                failovers == Failovers.NONE
                        ? SendPlan.drawn(seed)
                        : SendPlan.drawn(seed).withFaults());
    }

    DeliverySchedule(long seed, Wiring wiring, Failovers failovers, SendPlan sends) {
        this.sends = sends;
        this.traffic = new Traffic(sends);
        this.order = OrderPlan.drawn(seed, sends, failovers);
        this.losses = new Losses(seed, sends, order);
        this.failovers = failovers;
        this.seed = seed;
        this.wiring = wiring;
        var lots = new SplittableRandom(~seed);
        this.plan = SchedulePlan.drawn(lots).fittedTo(sends).fittedTo(order);
        this.batches = BatchPlan.drawn(lots);
        this.simulation = new Simulation(seed);
        this.business = new Business(sends, order, simulation);
        this.bookkeeper = new Bookkeeper(ledger, business, losses.isLossy());
        this.published = new int[plan.publishing()];
        this.publishing = new int[plan.publishing()];
        this.chances = new Chances(plan.crash(), plan.outage(), plan.pause());
        var random = Failovers.random(seed);
        int ofA = failovers == Failovers.NONE ? 0 : random.nextInt(Failovers.MOST + 1);
        int ofB = failovers == Failovers.NONE ? 0 : random.nextInt(ofA == 0 ? 1 : 0, Failovers.MOST + 1);
        this.storeA = new ReplicatedStore(simulation, ofA, random.split(), wiring, (former, promoted) -> {});
        this.storeB = new ReplicatedStore(simulation, ofB, random.split(), wiring, this::failedOver);
        this.subscriber = new ScheduledSubscriber(
                new ScheduledSubscriber.Plans(seed, plan, batches, sends, order),
                new ScheduledSubscriber.Surroundings(simulation, chances, ledger, traffic, wiring),
                this::letsHandlersEnd);
        if (!losses.isLossy() && failovers == Failovers.NONE) subscriber.expectNoLoss();
    }

    ScheduleResult run() {
        try {
            runUntilQuiet();
            if (ledger.violation() == null) judge();
        } catch (RuntimeException | SQLException e) {
            ledger.violated(e + " because of " + e.getCause());
        }
        services.forEach(Service::kill);
        return new ScheduleResult(
                seed,
                Optional.ofNullable(ledger.violation()),
                simulation.steps(),
                chances.crashes(),
                chances.mishaps(),
                ledger.happened(),
                traffic.count());
    }

    private void runUntilQuiet() throws SQLException {
        var format = new ReferenceFormat();
        var mishaps = storeA.besides(storeB.besides(chances));
        var world = new Service.World(
                simulation,
                broker,
                format,
                mishaps,
                plan.network(),
                wiring,
                traffic.besides(new SimulatedStore.Commits() {
                    @Override
                    public void published(List<PendingMessage> messages) {
                        for (var each : messages)
                            bookkeeper.note(
                                    format.named(each.message().properties().messageId()),
                                    storeA.isLosing(),
                                    storeB.isLosing());
                    }

                    @Override
                    public void sent(OutgoingMessage message) {
                        subscriber.sent(String.valueOf(message.properties().messageId()));
                    }

                    @Override
                    public boolean loses(OutgoingMessage message) {
                        return losses.losesEvent();
                    }

                    @Override
                    public SideChannel sideChannel(SideChannel sound) {
                        return losses.appliedTo(sound);
                    }
                }));
        for (int i = 0; i < plan.consuming(); i++)
            services.add(new Service(world, "b" + i, traffic.to(storeB), subscriber::configure));
        var subscribers = List.copyOf(services);
        if (losses.subscriberStartsAfter().isZero()) {
            subscribers.getFirst().start();
            simulation.run(this::isSubscribed, MOST_STEPS, LONGEST_CALM);
            subscribers.subList(1, plan.consuming()).forEach(Service::start);
        }
        for (int i = 0; i < plan.publishing(); i++) {
            var service =
                    new Service(world, "a" + i, traffic.to(Traffic.with(order, storeA), sends.isRush()), publishing(i));
            services.add(service);
            service.start();
        }
        disrupt();
        simulation.run(() -> isOver() || services.stream().noneMatch(Service::isAlive), MOST_STEPS, LONGEST_CHAOS);
        calm();
    }

    private boolean isSubscribed() {
        if (!services.getFirst().isAlive()) services.getFirst().start();
        return plan.queues().stream().allMatch(broker::isDeclared);
    }

    private void disrupt() {
        var random = simulation.random();
        for (int i = 0; i < plan.disruptions(); i++)
            simulation.after(Duration.ofMillis(random.nextInt(5_000)), broker::dropConnections);
        for (var service : services)
            if (random.nextDouble() < plan.closing())
                simulation.after(Duration.ofMillis(random.nextInt(3_000)), service::close);
        if (order.renamesAfter().isPositive()) simulation.after(order.renamesAfter(), this::rename);
        losses.planPurges(simulation, broker);
        if (losses.subscriberStartsAfter().isZero()) supervise();
        else simulation.after(losses.subscriberStartsAfter(), this::supervise);
        if (losses.isLossy()) excuseUnowed();
    }

    private void excuseUnowed() {
        for (var queue : plan.queues()) {
            var stored = storeB.cursors().of(subscriber.nameOf(queue));
            if (stored != null) bookkeeper.excuseUnowed(queue, stored.state());
        }
        simulation.after(Duration.ofSeconds(5), this::excuseUnowed);
    }

    private void failedOver(InMemoryStore former, InMemoryStore promoted) {
        bookkeeper.failedOver(former, promoted);
        subscriber.forgetDeaths(); // the new server has not counted the last ones
    }

    /** Rolls out a version with other names for the queues. It would be refused before the store has recorded the former ones. */
    private void rename() {
        var recorded = storeB.primary().parts().changes().read("").routes().stream()
                .map(each -> each.route().queue());
        if (!recorded.toList().containsAll(plan.queues())) {
            simulation.after(order.renamesAfter().plusSeconds(1), this::rename);
            return;
        }
        subscriber.rename();
        for (var service : services.subList(0, plan.consuming()))
            simulation.after(Duration.ofMillis(simulation.random().nextInt(3_000)), service::close);
    }

    /** Restarts dead instances after a while. */
    private void supervise() {
        simulation.after(Duration.ofMillis(simulation.random().nextInt(100, 2_000)), () -> {
            for (var service : services) if (!service.isAlive()) service.start();
            supervise();
        });
    }

    /** Ends all mishaps and replays dead letters, as a person would. */
    private void calm() throws SQLException {
        chances.end();
        losses.end();
        storeA.end();
        storeB.end();
        subscriber.heal();
        for (int replays = 0; !isOver(); replays++) {
            boolean rests = simulation.run(() -> isOver() || hasDeadLetters(), MOST_STEPS, LONGEST_CALM);
            if (!rests || replays > MOST_REPLAYS) {
                judge();
                ledger.violated("the work does not end: " + left());
                return;
            }
            replay();
        }
        // Unsettled messages come again and must not change anything.
        broker.dropConnections();
        simulation.run(() -> false, MOST_STEPS, losses.afterWork());
        // The only instance that can handle them may still be paused.
        simulation.run(this::isOver, MOST_STEPS, LONGEST_CALM);
        if (!isOver()) ledger.violated("redelivered messages left new work: " + left());
    }

    private boolean isOver() {
        return ledger.violation() != null
                || (IntStream.range(0, plan.publishing()).allMatch(this::hasPublished)
                        && ledger.isComplete(plan.queues())
                        && isEmpty());
    }

    private void judge() {
        if (sends.isFaultless())
            traffic.duplicate().ifPresent(id -> ledger.violated(id + " was sent twice without a fault"));
        ledger.judge(
                plan.queues(),
                (queue, event) ->
                        queue.equals(SchedulePlan.ORDERED) || !event.subject().startsWith("none"));
    }

    private boolean hasPublished(int which) {
        return published[which] >= failovers.work(plan.events()) && publishing[which] == 0;
    }

    private boolean isEmpty() {
        return waiting() == 0
                && plan.queues().stream()
                        .allMatch(queue -> broker.waiting(queue) + broker.waiting(subscriber.nameOf(queue)) == 0);
    }

    private long waiting() {
        var retries = storeB.primary().parts().retries().status(UnhandledFilter.ALL);
        return storeA.primary().parts().outboxView().status().pending()
                + storeB.primary().parts().outboxView().status().pending()
                + retries.waiting()
                + retries.underWay()
                + retries.behind();
    }

    private String left() throws SQLException {
        return storeA.primary().parts().outboxView().status() + ", "
                + storeB.primary().parts().outboxView().status() + ", "
                + storeB.primary().parts().retries().status(UnhandledFilter.ALL) + ", dead: "
                + storeB.primary().parts().deadLetters().groups(UnhandledFilter.ALL) + ", on the broker: "
                + plan.queues().stream().map(broker::waiting).toList();
    }

    private boolean hasDeadLetters() {
        return !storeB.primary()
                .parts()
                .deadLetters()
                .list(UnhandledFilter.ALL, 0, 1)
                .isEmpty();
    }

    private void replay() throws SQLException {
        for (var dead : storeB.primary().parts().deadLetters().list(UnhandledFilter.ALL, 0, MOST_TRIES)) {
            // A failover of the publisher may lose a predecessor that the broker has lost too.
            if (dead.failure().reason().equals("predecessor-missing") && storeA.server() > 0) continue;
            if (dead.failure().reason().equals("overtaken")) { // the person chooses to handle it out of order
                ledger.lost(requireNonNull(dead.message().id()));
                continue;
            }
            // Each restart brings a closed breaker, and its first failure uses an attempt.
            if (plan.failsOnlyForWantOfOthers() && letsHandlersEnd() && !subscriber.isRenamed())
                ledger.violated(
                        dead.message().queue() + " gave up " + dead.message().id() + " because of an outage");
            if (letsHandlersEnd() && dead.failure().exception() == null)
                ledger.violated(
                        dead.message().queue() + " took " + dead.message().id() + " for a killer, but no process died");
        }
        try {
            storeB.primary().parts().deadLetters().replay(UnhandledFilter.ALL, ReplayPace.DEFAULT);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A failover cuts transactions, as an outage does. */
    private boolean letsHandlersEnd() {
        return plan.letsHandlersEnd() && storeB.server() == 0;
    }

    private Service.Application publishing(int which) {
        return new Service.Application() {
            private @Nullable SimulatedProcess running;

            @Override
            public void configure(Tidings.Builder builder, SimulatedProcess process) {
                running = process;
                builder.types(Happened.class, Aside.class).relay(RELAY.batch(batches.rows()));
            }

            @Override
            public void run(Tidings tidings) {
                var process = requireNonNull(running);
                publishing[which] = sends.threads();
                for (int i = 1; i < sends.threads(); i++)
                    process.start("publisher", () -> publish(tidings, which, process));
                publish(tidings, which, process);
            }
        };
    }

    private void publish(Tidings tidings, int which, SimulatedProcess process) {
        while (published[which] < failovers.work(plan.events())) {
            failovers.rest(process);
            if (!sends.isRush()) batches.rest(process);
            int number = published[which]++;
            if (sends.isRush()) Rush.rest(process, number);
            business.publish(tidings, subject(sends.sharesSubjects() ? 0 : which, number % plan.subjects()), process);
        }
        publishing[which]--;
    }

    private String subject(int which, int number) {
        var name = "s" + which + "." + number;
        if (!plan.oneLane()) return name;
        var inLane = name;
        for (int i = 0; Lane.of(inLane, "") != 0; i++) inLane = name + "-" + i;
        return inLane;
    }
}
