package dev.tidings.eventstore;

import dev.tidings.UnavailableException;
import java.time.Duration;
import java.util.List;

/** The projections of a database, for operators. Each call commits by itself. Thread-safe. */
public interface Projections {

    /** Returns the progress of all projections, ordered by name. */
    List<ProjectionStatus> list();

    /**
     * Makes a projection handle a parked stream again within a few seconds, beginning with the failed event.
     *
     * @param projection the name with the version, such as {@code customer-orders.v2}
     * @return false if the projection has not parked this stream
     */
    boolean retry(String projection, StreamId stream);

    /**
     * Makes another version of a projection live: readers see its tables, and its messages are published. Both versions
     * must run. They halt at the same event while their tables are compared. The old version stays up to date, so that
     * you can switch back.
     *
     * <p>The view keeps its grants and options. After a switch back, columns that the old table lacks are null. If the
     * old version no longer runs, retire it first. Nothing is compared then, and the messages from the time without it
     * are never published.
     *
     * @param projection the name of the new version, such as {@code customer-orders.v2}
     * @param differences whether to switch even if rows differ
     * @param atMost how long to wait until both versions have reached the same event, and for each batch that is
     *     still running
     * @throws UnavailableException if the database does not answer
     */
    SwitchResult switchTo(String projection, Differences differences, Duration atMost);

    /** Whether to switch even if rows differ. */
    enum Differences {
        /** If rows differ, nothing changes. */
        REFUSED,
        /** The switch happens even if rows differ. */
        ACCEPTED
    }

    /**
     * Removes a projection that no instance runs any more. If it runs again, it continues after its last event.
     *
     * @param projection the name with the version, such as {@code customer-orders.v2}
     * @return false if the projection does not exist, or an instance still runs it
     */
    boolean retire(String projection);
}
