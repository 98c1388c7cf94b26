package dev.tidings.internal.store;

import dev.tidings.Trouble;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The troubles that a store shows, and the notes of instances about their own. Thread-safe. */
public interface TroubleRecords {

    /** A store may stop counting a kind of trouble here, to limit the cost. */
    int BOUND = 1000;

    /** A saga with fewer failures in a row may still recover by itself. */
    int FAILURES = 3;

    /**
     * Returns the troubles of the stored work, without the notes. Its cost is bounded: it counts at most
     * {@value #BOUND} of a kind for each name.
     *
     * @throws dev.tidings.UnavailableException if the database does not answer
     */
    List<Trouble> find();

    /**
     * Replaces the note of an instance, for operators' tools. Commits by itself.
     *
     * @param troubles empty deletes the note
     * @param validity the note no longer counts after this time
     * @throws dev.tidings.UnavailableException if the database does not answer
     */
    void note(String instance, List<Trouble> troubles, Duration validity);

    /**
     * Returns the leases of running instances.
     *
     * @throws dev.tidings.UnavailableException if the database does not answer
     */
    List<Lease> leases();

    /** Returns server, database and schema, without credentials. Asks no server. */
    String address();

    record Lease(String instance, Instant end) {}
}
