package dev.tidings.testkit.crash;

import dev.tidings.spi.Transactions;
import dev.tidings.testkit.internal.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a handler that waits for something outside the simulation, such as a connection of its own. Simulated hours
 * pass meanwhile, so the schedule would report lost or unfinished work that is no fault of Tidings.
 */
final class Bypasses {

    /** The handler may wait for a lock of its own transaction. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private static final List<String> DATABASE = List.of("org.postgresql.", "java.sql.", "com.zaxxer.hikari.");
    private static final List<String> LIBRARIES = List.of(
            "java.",
            "javax.",
            "jakarta.",
            "jdk.",
            "sun.",
            "org.springframework.",
            "org.hibernate.",
            "org.jooq.",
            "org.jdbi.");

    private final Simulation simulation;
    private final List<Thread> inTransaction = new ArrayList<>();
    private @Nullable RuntimeException found;
    private long waitsUntil;

    Bypasses(Simulation simulation) {
        this.simulation = simulation;
        simulation.outside(this::look);
    }

    /** Returns the first bypass, with the stack of its handler; null if there was none. */
    @Nullable
    RuntimeException found() {
        return found;
    }

    /** @param transactions those of plain JDBC, which have the defaults of all other methods */
    Transactions watching(Transactions transactions) {
        return new Transactions() {
            @Override
            public <R extends @Nullable Object> R call(Work<R> work) throws Exception {
                inTransaction.add(Thread.currentThread());
                try {
                    return transactions.call(work);
                } finally {
                    inTransaction.remove(Thread.currentThread());
                }
            }
        };
    }

    /**
     * A simulated wait has no real timeout, and parks on an object. Only other waits need the stack. Reading that of a
     * ready thread would make the JDK submit the thread again, which changes the schedule.
     */
    private void look() {
        for (int i = inTransaction.size() - 1; i >= 0; i--) {
            var thread = inTransaction.get(i);
            var state = thread.getState();
            boolean mayWaitForSocket = state == Thread.State.WAITING && LockSupport.getBlocker(thread) == null;
            if (state != Thread.State.TIMED_WAITING && !mayWaitForSocket) continue;
            var stack = thread.getStackTrace();
            if (state == Thread.State.TIMED_WAITING || passes(stack, List.of("sun.nio.ch.")))
                awaitReturn(thread, stack);
            else if (Arrays.stream(stack)
                    .anyMatch(frame -> frame.getMethodName().equals("die"))) inTransaction.remove(i);
        }
    }

    /** Lets the handler finish, so that it leaves no connection and no lock behind for the next test. */
    private void awaitReturn(Thread thread, StackTraceElement[] stack) {
        if (found == null) {
            found = described(thread, stack);
            waitsUntil = System.nanoTime() + LONGEST_WAIT.toNanos();
        }
        while (!simulation.hasOthersReady() && System.nanoTime() - waitsUntil < 0) LockSupport.parkNanos(100_000);
    }

    private static RuntimeException described(Thread thread, StackTraceElement[] stack) {
        var place = Arrays.stream(stack)
                .filter(frame -> Stream.concat(DATABASE.stream(), LIBRARIES.stream())
                        .noneMatch(frame.getClassName()::startsWith))
                .findFirst()
                .map(frame -> ", at " + frame)
                .orElse("");
        var fault = passes(stack, DATABASE)
                ? "bypasses its transaction: it uses another connection than tx.connection()" + place + ". Changes on"
                        + " that connection do not commit with the message, so they can take effect twice. Give its SQL"
                        + " the connection of the transaction."
                : "sleeps or uses the network" + place + ". Replace that part by an object in memory.";
        var bypass = new IllegalStateException("The handler on thread " + thread.getName() + " " + fault);
        bypass.setStackTrace(stack);
        return bypass;
    }

    private static boolean passes(StackTraceElement[] stack, List<String> packages) {
        return Arrays.stream(stack).anyMatch(frame -> packages.stream().anyMatch(frame.getClassName()::startsWith));
    }
}
