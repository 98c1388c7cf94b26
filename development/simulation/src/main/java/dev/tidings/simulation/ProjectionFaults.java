package dev.tidings.simulation;

import dev.tidings.Transaction;
import dev.tidings.eventstore.StoredEvent;
import dev.tidings.eventstore.StreamId;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.SimulatedStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/**
 * The faults of the handlers of projections in one schedule. Failing events heal with the end of all mishaps. Slow
 * events stay slow. A stubborn event fails late or hangs until its stream is parked, so the projection must get past it
 * by itself. So must it get past a deadly event, which ends the process.
 */
final class ProjectionFaults {

    /** Longer than a slow event, and than the time in which a process can begin further pauses. */
    static final Duration TIMEOUT = Duration.ofSeconds(45);

    private static final int MOST_TRIES = 40;

    /** For each stream. Six are usual; lost answers and failovers lower the stored count. */
    private static final int MOST_KILLS = 12;

    // From more than the time of a batch to more than twice the lease.
    private static final int SHORTEST_DELAY_MILLIS = 2_000;
    private static final int LONGEST_DELAY_MILLIS = 25_000;

    private final long seed;
    private final EventPlan plan;
    private final EventLedger ledger;
    private final Map<String, Integer> tries = new HashMap<>();
    private final Set<String> repaired = new HashSet<>();
    private final Set<Object> slowTransactions = new HashSet<>();
    private final Set<String> killers = new HashSet<>();
    private int kills;
    private boolean healed;

    ProjectionFaults(long seed, EventPlan plan, EventLedger ledger) {
        this.seed = seed;
        this.plan = plan;
        this.ledger = ledger;
    }

    void heal() {
        healed = true;
    }

    /** A person sees a parked stream. After the end of all mishaps, the person repairs the cause. */
    void parked(String projection, StreamId stream, String why) {
        boolean mayHaveFailed = (plan.broken() > 0 || plan.stubborn() > 0) && !why.contains("instances ended");
        if (!mayHaveFailed && !killers.contains(projection + " " + stream))
            ledger.violated(projection + " parked " + stream + " for no reason: " + why);
        if (healed) repaired.add(projection + " " + stream);
    }

    /** Called by the handler. It may take long, throw an exception, or never return. */
    void strike(SimulatedProcess process, String projection, StoredEvent<?> event, Transaction tx)
            throws InterruptedException, SQLException {
        var key = projection + " " + event.position();
        var transaction = SimulatedStore.transactionOf(tx.connection());
        if (slowTransactions.contains(transaction)) ledger.violated(key + " follows a slow event in its transaction");
        int tried = tries.merge(key, 1, Integer::sum);
        if (tried > MOST_TRIES + kills) ledger.violated(key + " was tried " + tried + " times");
        var random = new SplittableRandom(seed + key.hashCode());
        double lot = random.nextDouble();
        var delay = Duration.ofMillis(random.nextInt(SHORTEST_DELAY_MILLIS, LONGEST_DELAY_MILLIS));
        if (random.nextDouble() < plan.slow()) {
            slowTransactions.add(transaction);
            process.await(new CountDownLatch(1), delay);
        } else if (random.nextDouble() < plan.stubborn() && !repaired.contains(projection + " " + event.stream())) {
            failLateOrHang(process, random.nextInt(3), delay);
        }
        if (random.nextDouble() < plan.deadly()) kill(process, projection + " " + event.stream());
        if (healed) return;
        if (lot < plan.broken()) throw new IllegalStateException("broken");
        if (lot < plan.broken() + plan.failing() && tried <= 2) throw new IllegalStateException("not the first time");
    }

    private void kill(SimulatedProcess process, String stream) {
        if (repaired.contains(stream)) return;
        killers.add(stream);
        if (++kills > MOST_KILLS * killers.size()) ledger.violated(killers + " ended " + kills + " processes");
        process.die();
    }

    private static void failLateOrHang(SimulatedProcess process, int kind, Duration delay) throws InterruptedException {
        switch (kind) {
            case 0 -> new Semaphore(0).acquireUninterruptibly();
            case 1 -> new Semaphore(0).acquire();
            default -> process.await(new CountDownLatch(1), delay);
        }
        throw new IllegalStateException("too late");
    }
}
