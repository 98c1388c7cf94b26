package dev.tidings.operations.job;

import dev.tidings.deadletter.ReplayPace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A bulk job at one moment. Times are those of the database.
 *
 * @param about the selection in words
 * @param queues the queues of its letters
 * @param hold why the job stands still; null if it moves, or has ended
 * @param asOf the time of the count; letters that failed later are not part of the job
 * @param movedAt the time of the last progress, or of the end
 */
public record Job(
        String service,
        UUID id,
        Verb verb,
        State state,
        String about,
        List<String> queues,
        String who,
        String why,
        ReplayPace pace,
        Progress progress,
        @Nullable Hold hold,
        Instant asOf,
        @Nullable Instant startedAt,
        Instant movedAt) {

    /** Returns the share of new failures that stops the job, such as {@code 10} or {@code 2.5}. */
    public String stopAbovePercent() {
        return JobRows.percent(pace.stopAbove());
    }

    Job failedAtLeast(long failed) {
        var now = new Progress(
                progress.total(),
                progress.changed(),
                progress.skipped(),
                Math.max(failed, progress.failedAgain()),
                progress.perSecond(),
                progress.onTrial());
        return new Job(service, id, verb, state, about, queues, who, why, pace, now, hold, asOf, startedAt, movedAt);
    }

    public enum State {
        COUNTING,
        /** The set is frozen, and the job waits for a person's consent. */
        COUNTED,
        RUNNING,
        /** A person may continue or cancel it. */
        STOPPED,
        DONE,
        CANCELLED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public boolean hasEnded() {
            return this == DONE || this == CANCELLED;
        }

        /** Returns whether the job moves without a person. */
        public boolean isActive() {
            return this == COUNTING || this == RUNNING;
        }
    }

    /**
     * @param total the size of the frozen set; it grows while the job counts
     * @param changed letters that the job has replayed or discarded
     * @param skipped letters that somebody else has changed since the count
     * @param perSecond the measured rate since the start, or since a person continued the job
     * @param onTrial whether the job still tries its first letters
     */
    public record Progress(
            long total, long changed, long skipped, long failedAgain, double perSecond, boolean onTrial) {

        public long remaining() {
            return total - changed - skipped;
        }

        /** Returns 0 to 100; 100 only if nothing remains. */
        public int percent() {
            return total == 0 ? 0 : (int) (100 * (changed + skipped) / total);
        }

        /** Returns the time that the rest takes at the measured rate; null if there is no rate yet. */
        public @Nullable Duration timeLeft() {
            return perSecond <= 0 || onTrial ? null : Duration.ofSeconds((long) Math.ceil(remaining() / perSecond));
        }
    }

    /** The reason why a job stands still, and what a person can do. */
    public record Hold(Cause cause, String text, String remedy) {}

    public enum Cause {
        FAILED_AGAIN,
        UNCONSUMED,
        PAUSED,
        HANDLER_BUSY,
        NO_OUTCOME,
        INTERRUPTED,
        NO_RUNNER,
        ERROR;

        /** Returns the code in the API, such as {@code failed-again}. */
        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
