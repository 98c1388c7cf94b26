package dev.tidings.internal.monitoring;

import dev.tidings.spi.QueueDepth;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The time of the last sample, if it found a queue empty. A message that is delivered now was published after it. This
 * dates messages without a time, and costs a delivery no reading of the clock. One thread writes, and any may read.
 */
public final class LastEmpty {

    private volatile @Nullable Instant time;
    private boolean wasEmpty;

    /** Needs two empty samples in a row, because at the first one the rest of a backlog may be on its way here. */
    void sampled(Instant now, @Nullable QueueDepth depth) {
        boolean isEmpty = depth != null && depth.waiting() == 0 && depth.consumers() > 0;
        time = isEmpty && wasEmpty ? now : null;
        wasEmpty = isEmpty;
    }

    /** Returns null if messages may have waited at the last sample. */
    public @Nullable Instant time() {
        return time;
    }
}
