package dev.tidings.simulation;

import dev.tidings.testkit.internal.simulation.SimulatedBroker.Network;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The random size and mishaps of one schedule. Some schedules are calm, so that a violation has one cause.
 *
 * @param publishing number of publishing instances, which share an outbox
 * @param consuming number of consuming instances, which share an inbox
 * @param events events per publishing instance
 * @param subjects subjects per publishing instance
 * @param oneLane whether all messages have the same lane, so that concurrent writers meet
 * @param crash chance that a process dies at a port call
 * @param outage chance that the database does not answer a call, which may still take effect
 * @param pause chance that a process pauses at a port call
 * @param disruptions how often all connections to the broker are lost
 * @param closing share of instances that are closed normally during the run
 * @param failing share of messages whose handlers fail at first
 * @param broken share of messages whose handlers fail until a person helps
 * @param away time for which the services that handlers call do not answer; without batches, a circuit breaker guards
 *     them
 * @param killers share of messages that kill their process until a person helps
 * @param queues each gets all events: {@link #PLAIN}, {@link #ORDERED} or both
 */
record SchedulePlan(
        int publishing,
        int consuming,
        int events,
        int subjects,
        boolean oneLane,
        double crash,
        double outage,
        double pause,
        int disruptions,
        double closing,
        double failing,
        double broken,
        double killers,
        Duration away,
        int batch,
        int concurrency,
        List<String> queues,
        Network network) {

    /** The queue with the default order, which all instances read. */
    static final String PLAIN = "b.plain.queue";

    /** The queue of the ordered subscription. */
    static final String ORDERED = "b.ordered.queue";

    /** Returns whether every handler runs to its end. */
    boolean letsHandlersEnd() {
        return crash == 0 && outage == 0 && pause == 0 && closing == 0 && killers == 0;
    }

    /** Returns whether handlers have a circuit breaker. Handlers of batches call no other service. */
    boolean hasBreaker() {
        return away.isPositive() && batch == 1;
    }

    /** Returns whether handlers fail only because of an outage that the breaker detects. */
    boolean failsOnlyForWantOfOthers() {
        return hasBreaker() && letsHandlersEnd() && failing == 0 && broken == 0;
    }

    /**
     * Draws a plan. Most plans are small: two or three instances are enough to show a bug in a protocol, and many small
     * schedules cover more interleavings than a few large ones.
     */
    static SchedulePlan drawn(RandomGenerator random) {
        return random.nextInt(10) == 0 ? large(random) : small(random);
    }

    /** Returns this plan with two publishers if they share subjects, and without faults if there must be none. */
    SchedulePlan fittedTo(SendPlan sends) {
        return (sends.isRush() ? rushed() : this).withPublishersOf(sends);
    }

    /** Returns this plan with three consuming instances and longer runs of a subject, if the order's plan wants that. */
    SchedulePlan fittedTo(OrderPlan order) {
        return order.isCrowded()
                ? new SchedulePlan(
                        publishing,
                        3,
                        events + 3,
                        1,
                        oneLane,
                        crash,
                        outage,
                        pause,
                        disruptions,
                        closing,
                        failing,
                        broken,
                        killers,
                        away,
                        batch,
                        concurrency,
                        List.of(PLAIN),
                        network)
                : this;
    }

    private SchedulePlan rushed() {
        return new SchedulePlan(
                publishing,
                consuming,
                Rush.EVENTS,
                Rush.SUBJECTS,
                oneLane,
                crash / Rush.CALMER,
                outage / Rush.CALMER,
                pause / Rush.CALMER,
                disruptions,
                closing,
                failing / Rush.CALMER,
                broken / Rush.CALMER,
                killers / Rush.CALMER,
                away,
                batch,
                concurrency,
                queues,
                new Network(
                        network.lost() / Rush.CALMER,
                        network.refused() / Rush.CALMER,
                        network.slowest().dividedBy(Rush.CALMER)));
    }

    private SchedulePlan withPublishersOf(SendPlan sends) {
        int publishers = sends.sharesSubjects() ? 2 : publishing;
        return sends.isFaultless()
                ? new SchedulePlan(
                        publishers,
                        consuming,
                        events,
                        subjects,
                        oneLane,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        Duration.ZERO,
                        batch,
                        concurrency,
                        queues,
                        new Network(0, 0, network.slowest()))
                : new SchedulePlan(
                        publishers,
                        consuming,
                        events,
                        subjects,
                        oneLane,
                        crash,
                        outage,
                        pause,
                        disruptions,
                        closing,
                        failing,
                        broken,
                        killers,
                        away,
                        batch,
                        concurrency,
                        queues,
                        network);
    }

    private static SchedulePlan large(RandomGenerator random) {
        return new SchedulePlan(
                random.nextInt(1, 3),
                1 + random.nextInt(1 + random.nextInt(3)),
                random.nextInt(2, 7),
                random.nextInt(1, 4),
                random.nextInt(4) == 0,
                random.nextInt(4) == 0 ? 0 : random.nextDouble(0.02),
                random.nextBoolean() ? 0 : random.nextDouble(0.03),
                random.nextInt(3) > 0 ? 0 : random.nextDouble(0.01),
                random.nextInt(3),
                random.nextBoolean() ? 0 : 0.3,
                random.nextBoolean() ? 0 : random.nextDouble(0.5),
                random.nextInt(3) > 0 ? 0 : random.nextDouble(0.2),
                random.nextInt(6) > 0 ? 0 : 0.1,
                random.nextInt(4) > 0 ? Duration.ZERO : Duration.ofMillis(random.nextInt(1, 8_000)),
                random.nextInt(3) > 0 ? 1 : 3,
                random.nextInt(1, 5),
                List.of(PLAIN, ORDERED),
                network(random));
    }

    private static SchedulePlan small(RandomGenerator random) {
        return new SchedulePlan(
                random.nextInt(4) > 0 ? 1 : 2,
                random.nextInt(3) > 0 ? 1 : 2,
                random.nextInt(1, 4),
                random.nextInt(1, 3),
                random.nextBoolean(),
                random.nextInt(5) == 0 ? 0 : random.nextDouble(0.08),
                random.nextInt(3) > 0 ? 0 : random.nextDouble(0.06),
                random.nextInt(4) > 0 ? 0 : random.nextDouble(0.03),
                random.nextInt(2),
                random.nextInt(3) > 0 ? 0 : 0.4,
                random.nextInt(3) > 0 ? 0 : random.nextDouble(0.5),
                random.nextInt(6) > 0 ? 0 : random.nextDouble(0.4),
                random.nextInt(10) > 0 ? 0 : 0.3,
                random.nextInt(4) > 0 ? Duration.ZERO : Duration.ofMillis(random.nextInt(1, 5_000)),
                random.nextInt(3) > 0 ? 1 : 3,
                random.nextInt(1, 4),
                List.of(random.nextBoolean() ? PLAIN : ORDERED),
                network(random));
    }

    private static Network network(RandomGenerator random) {
        return new Network(
                random.nextBoolean() ? 0 : random.nextDouble(0.3),
                random.nextInt(3) > 0 ? 0 : random.nextDouble(0.2),
                random.nextBoolean() ? Duration.ZERO : Duration.ofMillis(random.nextInt(1, 3_000)));
    }
}
