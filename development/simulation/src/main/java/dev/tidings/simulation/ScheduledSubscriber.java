package dev.tidings.simulation;

import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** The consuming service of a {@link DeliverySchedule}. Its handlers fail as planned, and judge each attempt. */
final class ScheduledSubscriber {

    /** The backoff is at most 2 s, and a person helps after 20 s. */
    private static final Duration LONGEST_BETWEEN_TRIES = Duration.ofSeconds(25);

    /** More than the slowest network needs, and less than the sweep of the store. */
    private static final Duration LONGEST_WAKE_UP = Duration.ofSeconds(5);

    /** The report of an instance that pauses so long may expire. It then counts as dead, and its deliveries as lost. */
    private static final Duration FROZEN = Duration.ofSeconds(24);

    /** The attempts of the backoff, and a margin for deaths that do not count, such as the first one. */
    private static final int MOST_DEATHS = 6;

    private static final Backoff BACKOFF = Backoff.exponential(Duration.ofMillis(200))
            .max(Duration.ofSeconds(2))
            .attempts(4);

    private final long seed;
    private final SchedulePlan plan;
    private final BatchPlan batches;
    private final SendPlan sends;
    private final OrderPlan order;
    private final Simulation simulation;
    private final Chances chances;
    private final Ledger ledger;
    private final Traffic traffic;
    private final Wiring wiring;
    private final BooleanSupplier letsHandlersEnd;
    private final Map<String, Integer> tries = new HashMap<>();
    private final Map<String, Long> triedAt = new HashMap<>();
    private final Map<String, Integer> deaths = new HashMap<>();
    private final Map<String, Long> sentAt = new HashMap<>();
    private final Map<String, Long> beganAt = new HashMap<>(); // by queue and subject
    private boolean healed;
    private boolean isRenamed;
    private boolean expectsNoLoss;

    record Plans(long seed, SchedulePlan plan, BatchPlan batches, SendPlan sends, OrderPlan order) {}

    record Surroundings(Simulation simulation, Chances chances, Ledger ledger, Traffic traffic, Wiring wiring) {}

    ScheduledSubscriber(Plans plans, Surroundings surroundings, BooleanSupplier letsHandlersEnd) {
        this.seed = plans.seed();
        this.plan = plans.plan();
        this.batches = plans.batches();
        this.sends = plans.sends();
        this.order = plans.order();
        this.simulation = surroundings.simulation();
        this.chances = surroundings.chances();
        this.ledger = surroundings.ledger();
        this.traffic = surroundings.traffic();
        this.wiring = surroundings.wiring();
        this.letsHandlersEnd = letsHandlersEnd;
    }

    void sent(String id) {
        sentAt.putIfAbsent(id, simulation.now());
    }

    /** Gives the queues other names in the instances that start from now on. */
    void rename() {
        isRenamed = true;
    }

    boolean isRenamed() {
        return isRenamed;
    }

    /** Lets all handlers succeed from now on. */
    void heal() {
        healed = true;
    }

    void expectNoLoss() {
        expectsNoLoss = true;
    }

    void forgetDeaths() {
        deaths.clear();
    }

    void configure(Tidings.Builder builder, SimulatedProcess process) {
        builder.types(Handled.class).relay(DeliverySchedule.RELAY);
        for (var queue : plan.queues()) {
            var subscription = Subscription.of(nameOf(queue))
                    .concurrency(plan.concurrency())
                    .retry(BACKOFF);
            if (isRenamed) subscription = subscription.formerly(queue);
            // A queue whose types declare a subject begins with one reader.
            if (!order.hasLinks()) subscription = subscription.on(Applied.class, (message, tx) -> {});
            subscription = batches.takesLists() && plan.batch() > 1
                    ? subscription.onBatch(
                            Happened.class,
                            (messages, tx) -> messages.forEach(each -> handle(queue, each, tx, process)))
                    : subscription.on(Happened.class, (message, tx) -> handle(queue, message, tx, process));
            if (plan.hasBreaker())
                subscription = subscription.circuitBreaker(
                        wiring.breaker(new SimulatedBreaker(simulation, process + " " + queue)));
            if (queue.equals(SchedulePlan.ORDERED)) subscription = subscription.ordered();
            builder.subscribe(subscription.batched(plan.batch()));
        }
    }

    String nameOf(String queue) {
        return isRenamed ? queue + ".renamed" : queue;
    }

    /** Without a fault, an event begins as soon as it has come and its predecessor is done. */
    private void requireNoLostWakeUp(String queue, Message<Happened> message) {
        var before = beganAt.put(queue + " " + message.data().subject(), simulation.now());
        long free = Math.max(before == null ? 0 : before, sentAt.getOrDefault(message.id(), simulation.now()));
        if (sends.isFaultless() && simulation.now() - free > LONGEST_WAKE_UP.toNanos())
            ledger.violated(queue + " let " + message.data() + " sleep after its predecessor");
    }

    private void handle(String queue, Message<Happened> message, Transaction tx, SimulatedProcess process) {
        int tried = tries.merge(queue + " " + message.id(), 1, Integer::sum);
        if (tried > DeliverySchedule.MOST_TRIES)
            ledger.violated(queue + " tried " + message.data() + " " + tried + " times");
        // A batch rolls back whole if another instance commits a copy of one of its messages first.
        int mostTries = plan.batch() > 1 ? 1 + traffic.repeatedCommits() : traffic.commitsOf(message.id());
        if (sends.isFaultless() && tried > mostTries)
            ledger.violated(queue + " ran its handler twice for " + message.data() + " without a fault");
        var before = triedAt.put(queue + " " + message.id(), simulation.now());
        if (before != null
                && letsHandlersEnd.getAsBoolean()
                && simulation.now() - before > LONGEST_BETWEEN_TRIES.toNanos())
            ledger.violated(queue + " left " + message.data() + " waiting longer than its backoff");
        if (expectsNoLoss && message.headers().containsKey(FollowerRecords.FETCHED) && !chances.hasPaused("b", FROZEN))
            ledger.violated(queue + " fetched " + message.data() + " without a loss");
        requireNoLostWakeUp(queue, message);
        tx.publish(new Handled(message.data().subject(), queue, message.id()));
        if (healed) return;
        if (simulation.now() < plan.away().toNanos()) throw new IllegalStateException("no answer");
        double lot = new SplittableRandom(seed + message.id().hashCode() + queue.length()).nextDouble();
        if (lot < plan.killers()) {
            if (deaths.merge(queue + " " + message.id(), 1, Integer::sum) > MOST_DEATHS)
                ledger.violated(queue + " dies repeatedly because of " + message.data());
            chances.crashed();
            process.die();
        }
        if (lot < plan.killers() + plan.broken()) throw new IllegalStateException("broken");
        if (lot < plan.killers() + plan.broken() + plan.failing() && tried <= 2)
            throw new IllegalStateException("not the first time");
    }
}
