package dev.tidings.internal.consumer.intake;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.Inbox;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Combines the inbox queries of several threads. While one query runs, new requests wait; the first of them then asks
 * for all. A query begins after its requests, so no answer is older than its request. Thread-safe.
 */
public final class SharedInboxQuery {

    /** Requests in one query. */
    static final int MOST = 256;

    private final Inbox inbox;
    private final Queue<Asked> waiting = new ConcurrentLinkedQueue<>();
    private final ReentrantLock turn = new ReentrantLock();

    SharedInboxQuery(Inbox inbox) {
        this.inbox = inbox;
    }

    /** A question. */
    static final class Asked {
        private final Inbox.Sought message;
        private final @Nullable Followers followers;
        private volatile @Nullable DeduplicationResult sighting;
        private @Nullable Exception failure; // guarded by turn

        Asked(Inbox.Sought message, @Nullable Followers followers) {
            this.message = message;
            this.followers = followers;
        }

        Inbox.Sought message() {
            return message;
        }
    }

    /** Questions that will soon be asked. No thread waits for them yet. */
    interface Followers {
        /** Adds them to a query that begins now, until it has this size. */
        void addTo(List<Asked> query, int most);
    }

    /** Waits for the query of a follower. Returns null if it has failed. */
    @Nullable
    DeduplicationResult answerOf(Asked follower) throws InterruptedException {
        if (follower.sighting == null) {
            turn.lockInterruptibly();
            turn.unlock();
        }
        return follower.sighting;
    }

    DeduplicationResult look(Inbox.Sought message) throws SQLException, InterruptedException {
        return look(message, null);
    }

    /**
     * Asks the inbox. All threads that share a query get its failure too, so that they do not wait for a dead database
     * one after another.
     */
    DeduplicationResult look(Inbox.Sought message, @Nullable Followers followers)
            throws SQLException, InterruptedException {
        var mine = new Asked(message, followers);
        waiting.add(mine);
        turn.lockInterruptibly();
        try {
            while (mine.sighting == null && mine.failure == null) lookForThoseWho(nextOnes(mine));
            return answer(mine);
        } finally {
            turn.unlock();
        }
    }

    private static DeduplicationResult answer(Asked asked) throws SQLException {
        if (asked.failure instanceof SQLException e) throw e;
        if (asked.failure instanceof RuntimeException e) throw e;
        return requireNonNull(asked.sighting);
    }

    /** @param mine asked again if an {@link Error} has lost it */
    private List<Asked> nextOnes(Asked mine) {
        var next = new ArrayList<Asked>();
        for (var asked = waiting.poll(); asked != null; asked = next.size() < MOST ? waiting.poll() : null)
            next.add(asked);
        if (next.isEmpty()) next.add(mine);
        var followers = new LinkedHashSet<Followers>();
        for (var asked : next) if (asked.followers != null) followers.add(asked.followers);
        for (var each : followers) each.addTo(next, MOST);
        return next;
    }

    private void lookForThoseWho(List<Asked> ask) {
        try {
            var sightings = inbox.look(ask.stream().map(asked -> asked.message).toList());
            for (int i = 0; i < ask.size(); i++) ask.get(i).sighting = sightings.get(i);
        } catch (SQLException | RuntimeException e) {
            for (var asked : ask) asked.failure = e;
        } catch (Error e) {
            waiting.addAll(ask); // the other threads ask again
            throw e;
        }
    }
}
