package dev.tidings.internal.store;

import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * The message types that subscribers have announced, for publishers. An announcement stays when the application stops,
 * because its queue still gets messages. Each call is a transaction of its own. Thread-safe.
 */
public interface Announcements {

    /** Replaces all announcements of an application. */
    void replace(String application, Collection<Announcement> all);

    /** Returns all announcements, ordered by queue, type and application. */
    List<Announcement> list();

    /**
     * Deletes the announcements of a queue that nobody consumes any more, and its entry in the {@link ServiceRecords}.
     *
     * @return false if there was none
     */
    boolean retire(String queue);

    /**
     * One type that the subscriber of a queue reads.
     *
     * @param application the source, a space, and an id for the set of contracts, so that versions of an application
     *     stand side by side
     * @param version the version that the subscriber knows
     * @param contract the text form of {@code tidings contracts}
     * @param since the time of the last renewal
     */
    record Announcement(
            String application, String queue, String type, String version, String contract, Instant since) {}
}
