package dev.tidings.simulation;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The random size and mishaps of one schedule for the event store.
 *
 * @param instances number of instances; each appends, and each can run the projections
 * @param requests requests per instance; a request is a transaction that appends
 * @param streams number of streams; all instances append to each
 * @param crash chance that a process dies at a port call
 * @param outage chance that the database does not answer a call, which may still take effect
 * @param pause chance that a process pauses at a port call
 * @param closing share of instances that are closed normally during the run
 * @param failing share of events that a projection cannot handle at first
 * @param broken share of events that a projection cannot handle until a person helps
 * @param open the longest time that a transaction stays open after its append
 * @param slow share of events whose handler takes seconds, often longer than the lease
 * @param stubborn share of events whose handler fails late or hangs until a person helps
 * @param deadly share of events whose handler ends the process until a person helps
 */
record EventPlan(
        int instances,
        int requests,
        int streams,
        int projections,
        double crash,
        double outage,
        double pause,
        double closing,
        double failing,
        double broken,
        Duration open,
        double slow,
        double stubborn,
        double deadly) {

    static EventPlan drawn(RandomGenerator random) {
        return new EventPlan(
                random.nextInt(4) > 0 ? 2 : 3,
                random.nextInt(1, 4),
                random.nextInt(1, 4),
                random.nextInt(3) > 0 ? 1 : 2,
                random.nextInt(4) == 0 ? 0 : random.nextDouble(0.05),
                random.nextBoolean() ? 0 : random.nextDouble(0.06),
                random.nextInt(3) > 0 ? 0 : random.nextDouble(0.03),
                random.nextInt(3) > 0 ? 0 : 0.4,
                random.nextInt(3) > 0 ? 0 : random.nextDouble(0.5),
                random.nextInt(3) > 0 ? 0 : random.nextDouble(0.4),
                Duration.ofMillis(random.nextBoolean() ? 0 : random.nextInt(1, random.nextInt(4) > 0 ? 500 : 20_000)),
                random.nextInt(10) > 0 ? 0 : random.nextDouble(0.5),
                random.nextInt(20) > 0 ? 0 : random.nextDouble(0.3),
                random.nextInt(50) > 0 ? 0 : random.nextDouble(0.3));
    }
}
