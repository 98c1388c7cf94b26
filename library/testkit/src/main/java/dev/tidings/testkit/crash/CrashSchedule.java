package dev.tidings.testkit.crash;

import static java.util.Objects.requireNonNull;

import dev.tidings.Tidings;
import dev.tidings.eventstore.EventStore;
import dev.tidings.spi.MessageFormat;
import dev.tidings.testkit.internal.simulation.Simulation;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One schedule of a crash matrix. The test defines the service, the arriving events and the invariants. Then the
 * schedule runs. Create objects that outlive a process, such as a mailbox, anew for each schedule.
 *
 * <p>Handlers run one at a time, on simulated threads. They must not sleep, start threads, use the network or read the
 * system clock. For SQL, use {@link TidingsTest#on}. Not thread-safe.
 */
public final class CrashSchedule {

    private final ScheduleNumber number;
    private final List<Record> arriving = new ArrayList<>();
    private final List<Invariant> invariants = new ArrayList<>();
    private @Nullable BiConsumer<Tidings.Builder, Supplier<EventStore>> wiring;
    private int instances = 1;

    CrashSchedule(ScheduleNumber number) {
        this.number = number;
    }

    /** A check of the outcome. It throws an exception or an {@link AssertionError} if the invariant does not hold. */
    @FunctionalInterface
    public interface Holds {
        void in(CrashOutcome outcome) throws Exception;
    }

    private record Invariant(String name, Holds holds) {}

    /** Returns the number with which {@link TidingsTest#replay} runs this schedule alone. */
    public long number() {
        return number.value();
    }

    /**
     * Sets the service under test. The callback adds its subscriptions, published types and other settings. Broker,
     * store, format and environment are already set.
     *
     * <p>The callback runs at each start of a process. Objects that it creates die with the process.
     */
    public CrashSchedule service(Consumer<Tidings.Builder> wiring) {
        return service((tidings, events) -> wiring.accept(tidings));
    }

    /**
     * Sets the service under test, for handlers that append events. The callback also gets the event store of its
     * process. Call the supplier in handlers only.
     */
    public CrashSchedule service(BiConsumer<Tidings.Builder, Supplier<EventStore>> wiring) {
        if (this.wiring != null)
            throw new IllegalStateException("A crash matrix has one service, and this is a second one.");
        this.wiring = requireNonNull(wiring, "wiring");
        return this;
    }

    /** Sets the number of processes of the service (default 1). */
    public CrashSchedule instances(int instances) {
        if (instances < 1) throw new IllegalArgumentException("instances must be positive: " + instances);
        this.instances = instances;
        return this;
    }

    /** Adds events that other services publish, in this order. Use the record types that the handlers subscribe to. */
    public CrashSchedule arrives(Record... events) {
        arriving.addAll(List.of(events));
        return this;
    }

    /**
     * Adds a condition that must hold when all work is done.
     *
     * <p>Tidings always checks its own guarantees first. Each arrived message took effect once or is a dead letter. All
     * messages of committed transactions have left. Projections have applied all events and parked no stream.
     */
    public CrashSchedule invariant(String name, Holds holds) {
        invariants.add(new Invariant(name, requireNonNull(holds, "holds")));
        return this;
    }

    /** @return the points that the schedule passed */
    List<PlannedMishaps.Point> run(Databases databases, MessageFormat format) throws SQLException {
        var said = new CrashRun.Stated(requireService(), instances, List.copyOf(arriving));
        var simulation = new Simulation(number.seed());
        try (var database = databases.open(simulation)) {
            var run = new CrashRun(number, simulation, database, format, said);
            check(run);
            return run.mishaps().points();
        }
    }

    /** A factory for the databases of schedules. */
    interface Databases {

        /** Called before each schedule. Only the first call has an effect. */
        default void prepare() throws SQLException {}

        CrashDatabase open(Simulation simulation) throws SQLException;
    }

    private BiConsumer<Tidings.Builder, Supplier<EventStore>> requireService() {
        if (wiring == null)
            throw new IllegalStateException("The schedule has no service. Call schedule.service(tidings -> …).");
        if (arriving.isEmpty())
            throw new IllegalStateException("Nothing arrives in the schedule. Call schedule.arrives(…).");
        return wiring;
    }

    private void check(CrashRun run) {
        CrashOutcome outcome;
        try {
            outcome = run.run();
        } catch (AssertionError e) {
            throw violated("A guarantee of Tidings", run, e);
        } catch (Exception e) {
            throw new IllegalStateException("Schedule " + number + " (" + run.mishaps() + ") cannot be run: " + e, e);
        }
        for (var invariant : invariants) {
            try {
                invariant.holds().in(outcome);
            } catch (Exception | AssertionError e) {
                throw violated("'" + invariant.name() + "'", run, e);
            }
        }
    }

    private AssertionError violated(String what, CrashRun run, Throwable because) {
        return new AssertionError(
                "%s does not hold in schedule %s, which %s:%n%s%nTo run it alone: replay(%d, …), or @CrashMatrix(replay = %d)"
                        .formatted(
                                what,
                                number,
                                run.mishaps(),
                                String.valueOf(because.getMessage()).strip(),
                                number(),
                                number()),
                because);
    }

    @Override
    public String toString() {
        return "schedule " + number;
    }
}
