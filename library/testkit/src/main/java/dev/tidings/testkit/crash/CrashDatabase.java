package dev.tidings.testkit.crash;

import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The database of one schedule of a crash matrix. */
interface CrashDatabase extends AutoCloseable {

    /** Connects a process. Its connections end when it dies. */
    StoreFixture connect(SimulatedProcess process);

    /** Returns a store that only observes the schedule. */
    Store seen();

    /** Returns why the result of the schedule is invalid; null if it is valid. */
    default @Nullable RuntimeException unfit() {
        return null;
    }

    /** Ends all connections after the last process has died. The data stays. */
    default void leave() throws SQLException {}

    @Override
    default void close() throws SQLException {}
}
