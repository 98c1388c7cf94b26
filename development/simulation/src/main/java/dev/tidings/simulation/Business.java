package dev.tidings.simulation;

import dev.tidings.PublishOptions;
import dev.tidings.Tidings;
import dev.tidings.TidingsException;
import dev.tidings.Transaction;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.SimulatedStore;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;

/** The transactions of the publishing instances. They lock the row of their subject if the plan says so. */
final class Business {

    private static final int LONGEST_FREEZE_MILLIS = 8_000;

    private final SendPlan plan;
    private final OrderPlan order;
    private final Map<String, RowLock> locks = new HashMap<>();
    private final InstantSource clock;

    /** By the number of the event. */
    private final List<Instant> began = new ArrayList<>();

    /** Each thread waits for a permit of its own, so that a dead one holds up no other. */
    private static final class RowLock {
        final SimulatedProcess process;
        final List<Semaphore> waiting = new ArrayList<>();

        RowLock(SimulatedProcess process) {
            this.process = process;
        }
    }

    Business(SendPlan plan, OrderPlan order, InstantSource clock) {
        this.clock = clock;
        this.order = order;
        this.plan = plan;
    }

    /** Runs one transaction, or two if the caller repeats its message. */
    void publish(Tidings tidings, String subject, SimulatedProcess process) {
        var event = new Happened(subject, nextNumber());
        var options = routed(process.random()).subject(subject);
        if (order.hasRoutes() && process.random().nextInt(3) == 0)
            transact(tidings, subject, process, tx -> tx.publish(new Aside(subject)));
        if (!plan.isVaried()) {
            transact(tidings, subject, process, tx -> tx.publish(event, options));
        } else if (process.random().nextInt(6) == 0) {
            var repeated = options.id("caller-" + event.number()).time(process.now());
            for (int i = 0; i < 2; i++) transact(tidings, subject, process, tx -> tx.publish(event, repeated));
        } else {
            transact(tidings, subject, process, tx -> {
                if (!plan.isFaultless() && process.random().nextInt(8) == 0)
                    SimulatedStore.undoAtCommit(tx.connection());
                tx.publish(event, options);
                for (int i = process.random().nextInt(4); i > 0; i--) publishMore(tx, event, process.random());
            });
        }
    }

    private int nextNumber() {
        began.add(clock.instant());
        return began.size() - 1;
    }

    /** Returns a time before the event's row was written. */
    Instant beganAt(Happened event) {
        return began.get(event.number());
    }

    private PublishOptions routed(RandomGenerator random) {
        return PublishOptions.none().routingKey("simulation.happened." + (order.hasRoutes() ? random.nextInt(3) : 0));
    }

    /** Messages without a subject keep the order of their transaction only while nothing fails (ADR 40). */
    private void publishMore(Transaction tx, Happened first, RandomGenerator random) throws SQLException {
        var savepoint = random.nextInt(5) == 0 ? tx.connection().setSavepoint() : null;
        int number = nextNumber();
        // Without a subject, a joined connection chooses the lane by its identity, which no seed determines.
        // A burst without subjects lets all instances read, which can reorder the first events without a link (ADR 56).
        if (random.nextBoolean() || !order.locksRows() || !order.hasLinks())
            tx.publish(new Happened(first.subject(), number), routed(random).subject(first.subject()));
        else tx.publish(new Happened("none" + (plan.isFaultless() ? first.number() : number), number), routed(random));
        if (savepoint != null) tx.connection().rollback(savepoint);
    }

    private void transact(Tidings tidings, String subject, SimulatedProcess process, Tidings.Work work) {
        if (!order.locksRows()) {
            transactWithoutLock(tidings, process, work);
            return;
        }
        var mine = new RowLock(process);
        for (var other = locks.putIfAbsent(subject, mine); other != null; other = locks.putIfAbsent(subject, mine)) {
            var freed = new Semaphore(0);
            other.waiting.add(freed);
            freed.acquireUninterruptibly();
        }
        process.atDeath(() -> unlock(subject, mine));
        try {
            tidings.inTransaction(work);
        } catch (TidingsException e) {
            // The ledger knows whether the transaction has committed.
        }
        unlock(subject, mine);
    }

    private static void transactWithoutLock(Tidings tidings, SimulatedProcess process, Tidings.Work work) {
        boolean joins = process.random().nextBoolean();
        try {
            tidings.inTransaction(tx -> work.run(joins ? tidings.join(tx.connection()) : tx));
        } catch (TidingsException e) {
            // The ledger knows whether the transaction has committed.
        }
    }

    /** Frees the row at the commit, before the publisher hears of it. */
    void committed(Happened event) {
        var lock = locks.get(event.subject());
        if (lock == null) return;
        unlock(event.subject(), lock);
        var random = lock.process.random();
        if (plan.freeze() > 0 && random.nextDouble() < plan.freeze())
            lock.process.pause(Duration.ofMillis(random.nextInt(LONGEST_FREEZE_MILLIS)));
    }

    private void unlock(String subject, RowLock lock) {
        if (locks.remove(subject, lock)) lock.waiting.forEach(Semaphore::release);
    }
}
