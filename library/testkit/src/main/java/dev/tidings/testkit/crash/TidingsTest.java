package dev.tidings.testkit.crash;

import static java.util.Objects.requireNonNull;

import dev.tidings.spi.MessageFormat;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.ReferenceFormat;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/**
 * The crash matrix of a service. It runs the service in many simulated schedules:
 * <ol>
 * <li>once undisturbed
 * <li>once for each side of each port call, such as a publish, commit or ack: the process dies there and starts again
 * <li>with random disturbances: several deaths, pauses, duplicate or reordered messages, lost connections, a silent
 * database, and refused, late or lost confirms
 * </ol>
 *
 * <p>The invariants are checked when all work is done. Each schedule has a number, and the same number always gives the
 * same schedule.
 *
 * <p>Run the matrix with {@link #check}, or as a JUnit extension with one test per schedule, see {@link CrashMatrix}.
 * Immutable: each setting returns a new object. Needs {@code --add-opens
 * java.base/java.lang=ALL-UNNAMED}.
 *
 * <p>Turn off the logger {@code dev.tidings} in these tests. Thousands of schedules log a lot. A wait for the log's
 * lock changes a schedule, and a simulated process that dies during that wait can block the log forever.
 */
public final class TidingsTest implements TestTemplateInvocationContextProvider {

    private static final int USUAL_LOTS = 20;

    private final CrashSchedule.Databases databases;
    private final int interleavings;
    private final int lots;
    private final Supplier<MessageFormat> format;

    private TidingsTest(
            CrashSchedule.Databases databases, int interleavings, int lots, Supplier<MessageFormat> format) {
        this.databases = databases;
        this.interleavings = interleavings;
        this.lots = lots;
        this.format = format;
    }

    /** Returns a fast crash matrix with broker and store in memory, for handlers without their own SQL. */
    public static TidingsTest inMemory() {
        return new TidingsTest(MemoryOnly::new, 1, USUAL_LOTS, ReferenceFormat::new);
    }

    /**
     * Returns a crash matrix on PostgreSQL, for handlers with SQL. Use a database for this test only: after each
     * schedule, its tables get back the data that they had before the first one.
     *
     * <p>{@code now()} and {@code clock_timestamp()} return simulated time, but {@code current_timestamp} does not.
     *
     * <p>For this, the matrix creates the schema {@code tidings_simulation}, and changes defaults of columns and search
     * paths of functions.
     *
     * @param dataSource connects as the owner of the tables; a pool saves time
     *
     * @param store creates the store on a data source of the simulation: {@code PostgresStore::of}
     */
    public static TidingsTest on(DataSource dataSource, Function<DataSource, Store> store) {
        var databases = new OutsideDatabases(requireNonNull(dataSource, "dataSource"), requireNonNull(store, "store"));
        return new TidingsTest(databases, 1, USUAL_LOTS, ReferenceFormat::new);
    }

    /** Sets how many orders of threads to test (default 1). Each order has its own matrix. */
    public TidingsTest interleavings(int interleavings) {
        if (interleavings < 1) throw new IllegalArgumentException("interleavings must be positive: " + interleavings);
        return new TidingsTest(databases, interleavings, lots, format);
    }

    /** Sets the number of schedules for each random disturbance (default 20, at most 1000). */
    public TidingsTest lots(int lots) {
        if (lots < 0 || lots > ScheduleNumber.MOST_LOTS)
            throw new IllegalArgumentException("lots must be 0 to " + ScheduleNumber.MOST_LOTS + ": " + lots);
        return new TidingsTest(databases, interleavings, lots, format);
    }

    /** Sets the message format. By default, messages stay the same objects and are not serialized. */
    public TidingsTest format(MessageFormat format) {
        requireNonNull(format, "format");
        return new TidingsTest(databases, interleavings, lots, () -> format);
    }

    /** The definition of a schedule: service, arriving events and invariants. Called once for each schedule. */
    @FunctionalInterface
    public interface Scenario {
        void of(CrashSchedule schedule) throws Exception;
    }

    /**
     * Runs all schedules, or stops at the first violation.
     *
     * @return the number of schedules
     * @throws AssertionError with the violated invariant, the number of the schedule and its mishap
     */
    public int check(Scenario scenario) throws Exception {
        int count = 0;
        for (int interleaving = 0; interleaving < interleavings; interleaving++) {
            var undisturbed = ScheduleNumber.undisturbed(interleaving);
            var others = disturbed(undisturbed, run(undisturbed, scenario));
            for (var each : others) run(each.number(), scenario);
            count += 1 + others.size();
        }
        return count;
    }

    /** Runs only the schedule with this number. Fails like {@link #check}. */
    public void replay(long number, Scenario scenario) throws Exception {
        run(new ScheduleNumber(number), scenario);
    }

    private List<PlannedMishaps.Point> run(ScheduleNumber number, Scenario scenario) throws Exception {
        prepare();
        var schedule = new CrashSchedule(number);
        scenario.of(schedule);
        return run(schedule);
    }

    void prepare() throws SQLException {
        databases.prepare();
    }

    List<PlannedMishaps.Point> run(CrashSchedule schedule) throws SQLException {
        return schedule.run(databases, format.get());
    }

    record Planned(ScheduleNumber number, String what) {}

    private List<Planned> disturbed(ScheduleNumber undisturbed, List<PlannedMishaps.Point> points) {
        var planned = new ArrayList<Planned>();
        for (int i = 1; i <= points.size(); i++)
            planned.add(new Planned(undisturbed.diesAt(i), "dies " + points.get(i - 1)));
        for (var kind : Disturbance.values())
            if (kind != Disturbance.NONE)
                for (int lot = 0; lot < lots; lot++)
                    planned.add(new Planned(undisturbed.disturbed(kind, lot), kind.toString()));
        return planned;
    }

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return context.getRequiredTestMethod().isAnnotationPresent(CrashMatrix.class);
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        long replay =
                context.getRequiredTestMethod().getAnnotation(CrashMatrix.class).replay();
        if (replay != CrashMatrix.ALL)
            return Stream.of(new ScheduleInvocation(this, new Planned(new ScheduleNumber(replay), "replayed")));
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(new Invocations(), Spliterator.ORDERED), false);
    }

    /**
     * Adds the disturbed schedules after the undisturbed one, which finds the port calls. JUnit asks for one schedule
     * at a time.
     */
    private final class Invocations implements Iterator<TestTemplateInvocationContext> {

        private int begun;
        private @Nullable ScheduleInvocation undisturbed;
        private Iterator<Planned> others = Collections.emptyIterator();

        @Override
        public boolean hasNext() {
            var points = undisturbed == null ? null : undisturbed.points();
            if (undisturbed != null && points != null)
                others = disturbed(undisturbed.planned().number(), points).iterator();
            undisturbed = null;
            return others.hasNext() || begun < interleavings;
        }

        @Override
        public TestTemplateInvocationContext next() {
            if (!hasNext()) throw new NoSuchElementException();
            if (others.hasNext()) return new ScheduleInvocation(TidingsTest.this, others.next());
            var first = new ScheduleInvocation(
                    TidingsTest.this, new Planned(ScheduleNumber.undisturbed(begun++), Disturbance.NONE.toString()));
            undisturbed = first;
            return first;
        }
    }
}
