package dev.tidings.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.faults.StepWorker.Habit;
import dev.tidings.torture.process.KillableProcess;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two processes share an ordered subscription with one hot subject. The active process is killed, suspended for longer
 * than its claims last, and restarted. Then a downstream system fails until the circuit breaker has opened, and
 * recovers. Some steps fail once, others until an operator helps.
 *
 * <p>Use {@code -Dtidings.order.steps=200000}, {@code -Dtidings.order.walkers=1000} and
 * {@code -Dtidings.order.broken=20} for a long run. The hot subject adds one step for every five others.
 */
@Tag("rabbitmq")
@Timeout(3_600)
@Tag("release-large")
class OrderUnderFaultsTest {

    private static final int WALKERS = Integer.getInteger("tidings.order.walkers", 100);
    private static final int STEPS = Integer.getInteger("tidings.order.steps", 4_000) / WALKERS;
    private static final int BROKEN = Integer.getInteger("tidings.order.broken", 6);
    private static final int ATTEMPTS = 5;
    private static final Duration LONGER_THAN_A_CLAIM = Duration.ofSeconds(32);
    /** Longer than all attempts of a step that always fails. */
    private static final Duration LONGER_THAN_ITS_ATTEMPTS = Duration.ofSeconds(5);

    /** Two workers try up to 32 steps at a time until their breakers open; then each probes once a second. */
    private static final int MOST_OFFERS = 130;

    /** Share of the steps that are published before the operator helps. */
    private static final double HELP_BEGINS = 0.8;

    private static final String REFUSED = "select count(*) from refused";

    /** Time from the first opening to the first closing, in milliseconds. */
    private static final String OPEN_FOR = """
            select (extract(epoch from min(at) filter (where state = 'CLOSED') - min(at)) * 1000)::bigint
              from breaker_change""";

    @TempDir
    Path directory;

    @Test
    void h23_subjects_keep_their_order_and_never_stay_blocked() throws Exception {
        long began = System.nanoTime();
        try (var walkers = StepWorld.start(directory);
                var first = walkers.worker("first", ATTEMPTS, Habit.ORDERED, Habit.CALLS_DOWNSTREAM);
                var second = walkers.worker("second", ATTEMPTS, Habit.ORDERED, Habit.CALLS_DOWNSTREAM)) {
            first.start();
            walkers.awaitWorker();
            second.start();
            walkers.awaitSubscribed(2);
            var casualties = new FailingSteps(walkers, BROKEN, STEPS / 2);
            try (var traffic = new Traffic(walkers, casualties, WALKERS, STEPS)) {
                kill(first, traffic);
                pause(second, walkers, traffic);
                restart(first, traffic);
                breakDownstream(walkers, traffic);
                help(casualties, traffic);
                assertThatAllWentInOrder(walkers, casualties, traffic.total());
                tell(walkers, traffic.total(), began);
            }
        }
    }

    private static void kill(KillableProcess active, Traffic traffic) throws Exception {
        traffic.allow(0.15);
        traffic.awaitWritten(0.08);
        active.kill();
        active.start();
    }

    private static void pause(KillableProcess active, StepWorld walkers, Traffic traffic) throws Exception {
        traffic.allow(0.55);
        traffic.awaitWritten(0.18);
        active.pause();
        awaitElapsed(LONGER_THAN_A_CLAIM);
        walkers.awaitSubscribed(1);
        active.goOn();
        walkers.awaitSubscribed(2);
    }

    private static void restart(KillableProcess active, Traffic traffic) throws Exception {
        traffic.allow(0.65);
        traffic.awaitWritten(0.60);
        active.terminate();
        active.start();
    }

    /**
     * Stops the downstream system for longer than all attempts last. Without the circuit breaker, these steps would
     * become dead letters.
     */
    private static void breakDownstream(StepWorld walkers, Traffic traffic) throws SQLException {
        traffic.allow(HELP_BEGINS);
        long began = System.nanoTime();
        walkers.execute("insert into away default values");
        await().until(() -> changes(walkers, "OPEN") > 0);
        awaitElapsed(LONGER_THAN_ITS_ATTEMPTS);
        assertThat(changes(walkers, "CLOSED")).as("closed while it is away").isZero();
        walkers.execute("delete from away");
        await().until(() -> changes(walkers, "CLOSED") > 0);
        long probes = 2 * Duration.ofNanos(System.nanoTime() - began).toSeconds();
        assertThat(walkers.count(REFUSED)).as("offers while it was away").isLessThan(MOST_OFFERS + probes);
        assertThat(walkers.count("select count(*) from tidings.unhandled where state = 'DEAD'"
                        + " and convert_from(body, 'UTF8')::json -> 'data' ->> 'kind' <> 'FAILS_UNTIL_HEALED'"))
                .as("dead letters of the outage")
                .isZero();
    }

    private static long changes(StepWorld walkers, String state) throws SQLException {
        return walkers.count("select count(*) from breaker_change where state = '" + state + "'");
    }

    /** Helps one walker after the other, while new steps arrive for all of them. */
    private static void help(FailingSteps casualties, Traffic traffic) throws Exception {
        casualties.awaitDead();
        double part = (1 - HELP_BEGINS) / (BROKEN + 2);
        traffic.allow(HELP_BEGINS + part);
        casualties.replayInVain();
        for (int walker = 0; walker < BROKEN; walker++) {
            double written = HELP_BEGINS + part * (walker + 1);
            traffic.allow(written + part);
            traffic.awaitWritten(written);
            casualties.help(walker);
        }
        traffic.allow(1);
        traffic.awaitWritten(1);
    }

    private static void assertThatAllWentInOrder(StepWorld walkers, FailingSteps casualties, int written)
            throws SQLException {
        int taken = written - casualties.givenUp().size();
        await().atMost(Duration.ofMinutes(20))
                .failFast("there is an unexpected dead letter", () -> casualties.dead() > 0)
                .until(() -> walkers.count("select count(*) from step where walker <> 'probe'") >= taken);
        assertThat(walkers.reordered()).as("reordered").isEmpty();
        assertThat(walkers.missing()).as("missing").containsExactlyInAnyOrderElementsOf(casualties.givenUp());
        await().untilAsserted(() -> assertThat(
                        walkers.count("select count(*) from tidings.unhandled where state <> 'DISCARDED'"))
                .as("left behind")
                .isZero());
    }

    private static void awaitElapsed(Duration time) {
        long began = System.nanoTime();
        await().until(() -> System.nanoTime() - began > time.toNanos());
    }

    private static void tell(StepWorld walkers, int written, long began) throws SQLException {
        System.out.printf(
                "order under faults: %,d steps of %,d walkers, %,d of them the hot one's, in %d s; breakers of %d workers open"
                        + " for %d ms, %d offers refused%n",
                written,
                WALKERS + 1,
                walkers.count("select number from pace where walker = '" + Traffic.HOT + "'"),
                (System.nanoTime() - began) / 1_000_000_000,
                walkers.count("select count(distinct worker) from breaker_change"),
                walkers.count(OPEN_FOR),
                walkers.count(REFUSED));
    }
}
