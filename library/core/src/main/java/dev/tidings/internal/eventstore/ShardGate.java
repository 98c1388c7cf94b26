package dev.tidings.internal.eventstore;

import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which shards of an instance work at the same time. A death counts for each event that is being tried, so the
 * last attempts at an event run alone. The timeout of a batch bounds each wait. Thread-safe.
 *
 * <p>No method blocks, because a shard that waits must still extend its lease.
 */
final class ShardGate {

    private static final Logger log = LoggerFactory.getLogger(Projection.class);

    /** The pause of a shard that was not admitted. */
    static final Duration WAIT = Duration.ofMillis(100);

    /** Fewer deaths may be chance, and are no reason to hold up all projections. */
    private static final int DEATHS_UNTIL_ALONE = 2;

    /** Suspects give way to each other for five seconds, because they may have used up the memory together. */
    private static final int MOST_WAITS = 50;

    private final Set<Turn> working = new HashSet<>();
    private @Nullable Turn suspect;

    /** Works alone, or waits for the batches under way. No other shard begins meanwhile. */
    private @Nullable Turn alone;

    Turn turnOf(String shard) {
        return new Turn(shard);
    }

    /** The right of one shard to work. For the thread of this shard. */
    final class Turn {

        private final String shard;
        private boolean isRefused;
        private int waits;
        private String lastAlone = "";

        private Turn(String shard) {
            this.shard = shard;
        }

        /**
         * Returns whether the shard may read and apply events now.
         *
         * @param isSuspect whether it tries its events one by one
         */
        boolean begin(boolean isSuspect) {
            synchronized (ShardGate.this) {
                isRefused = alone == null ? isSuspect && givesWay() : alone != this || !working.isEmpty();
                if (!isRefused) working.add(this);
                return !isRefused;
            }
        }

        private boolean givesWay() {
            if (suspect != null) return ++waits < MOST_WAITS;
            suspect = this;
            waits = 0;
            return false;
        }

        /**
         * Returns whether the shard may try this event now. After false, it must ask again in its next turn.
         *
         * @param deaths how many attempts at the event have ended without a result
         */
        boolean admits(StreamId stream, long version, int deaths) {
            if (deaths < DEATHS_UNTIL_ALONE) return true;
            var event = "event " + version + " of " + stream;
            if (!event.equals(lastAlone))
                log.warn("{}: {} may have ended instances, so the other projections wait for it", shard, event);
            lastAlone = event;
            synchronized (ShardGate.this) {
                if (alone == null) alone = this;
                isRefused = alone != this || working.size() > 1;
                return !isRefused;
            }
        }

        /** Returns whether the shard was refused in this pass. */
        boolean isRefused() {
            return isRefused;
        }

        /** Ends each pass, also one without a lease. Only a shard that was refused keeps its place. */
        void end() {
            synchronized (ShardGate.this) {
                working.remove(this);
                if (suspect == this) suspect = null;
                if (alone == this && !isRefused) alone = null;
                isRefused = false;
            }
        }
    }
}
