package dev.tidings.postgres.internal.due;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The due time at which a search for due rows begins.
 *
 * <p>Rows below it are gone, but an old snapshot may keep them in the index. A search from the lowest time would read
 * all of them again.
 *
 * <p>A transaction that stays open for longer than {@link #LATE} can add a row below the floor. So once a second, a
 * search begins at the lowest time. It does so less often if such searches take more than a twentieth of the time.
 * Thread-safe.
 */
public final class DueFloor {

    private static final Instant LOWEST = Instant.parse("-4000-01-01T00:00:00Z");
    private static final Duration LATE = Duration.ofSeconds(1);
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
    private static final int PAUSES_PER_LOOK = 20;

    private Instant floor = LOWEST; // all fields are guarded by this
    private long nextAtAll = System.nanoTime();

    /**
     * The beginning of a search.
     *
     * @param atAll true if it begins at the lowest time
     */
    public record Look(Instant from, boolean atAll, long began) {}

    /** Returns the time until {@code due}, rounded up to milliseconds: zero if it has passed, null if there is none. */
    public static @Nullable Duration until(@Nullable Instant due, Instant now) {
        if (due == null) return null;
        return due.isAfter(now)
                ? Duration.ofMillis(
                        Duration.between(now, due).plusNanos(999_999).toMillis())
                : Duration.ZERO;
    }

    public synchronized Look look() {
        long now = System.nanoTime();
        boolean atAll = now - nextAtAll >= 0;
        return new Look(atAll ? LOWEST : floor, atAll, now);
    }

    /**
     * Moves the floor after a search.
     *
     * @param now the database's time of the search
     * @param first the earliest due time that is left; null if there is none
     */
    public synchronized void found(Look look, Instant now, @Nullable Instant first) {
        var late = now.minus(LATE);
        floor = first != null && first.isBefore(late) ? first : late;
        if (!look.atAll()) return;
        long ended = System.nanoTime();
        long pause =
                Math.clamp(PAUSES_PER_LOOK * (ended - look.began()), SHORTEST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos());
        nextAtAll = ended + pause;
    }
}
