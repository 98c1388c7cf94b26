package dev.tidings.internal.consumer.concurrency;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Shares the places of a consumer between two lines: fresh items, and items that have come back for a retry.
 * Thread-safe.
 *
 * <p>The lines take turns, so that hundreds of returned items delay a fresh one by a single item. Returned items may
 * use a quarter of the places while fresh items arrive, and three quarters otherwise. Messages that fail again and
 * again therefore leave processors and database to the others.
 */
public final class FairQueue<T> {

    /** After this time without a fresh item, returned items get more places. */
    private static final long QUIET_NANOS = Duration.ofSeconds(1).toNanos();

    private final Predicate<T> isReturned;
    private final int places;
    private final LongSupplier nanoTime;
    private final Queue<T> fresh = new ConcurrentLinkedQueue<>();
    private final Queue<T> returned = new ConcurrentLinkedQueue<>();
    private final AtomicInteger returnedOut = new AtomicInteger();
    private volatile long lastFresh;
    private volatile boolean returnedIsNext; // a race may cost a turn, but never an item

    /** @param places how many items may be polled and not yet {@linkplain #ended ended} */
    public FairQueue(Predicate<T> isReturned, int places, LongSupplier nanoTime) {
        this.isReturned = isReturned;
        this.places = places;
        this.nanoTime = nanoTime;
        this.lastFresh = nanoTime.getAsLong() - QUIET_NANOS;
    }

    int places() {
        return places;
    }

    void add(T item) {
        if (isReturned.test(item)) {
            returned.add(item);
        } else {
            lastFresh = nanoTime.getAsLong();
            fresh.add(item);
        }
    }

    /** Returns whether {@link #poll} would find an item. */
    boolean hasNext() {
        return !fresh.isEmpty() || (!returned.isEmpty() && returnedOut.get() < mostReturned());
    }

    /** Returns at least 1. The limit may rise with time, so callers look again when an item ends. */
    private int mostReturned() {
        boolean alone = nanoTime.getAsLong() - lastFresh >= QUIET_NANOS;
        return alone ? placesOfReturned(places) : Math.max(1, places / 4);
    }

    /** Returns how many of these places returned items may use at most. */
    public static int placesOfReturned(int places) {
        return Math.max(1, places - Math.ceilDiv(places, 4));
    }

    /** Takes the next item, or returns null. The caller reports its end with {@link #ended}. */
    @Nullable
    T poll() {
        boolean returnedFirst = returnedIsNext;
        var item = returnedFirst ? pollReturned() : fresh.poll();
        if (item == null) return returnedFirst ? fresh.poll() : pollReturned();
        if (returnedFirst || !returned.isEmpty()) returnedIsNext = !returnedFirst;
        return item;
    }

    /** Counts the place first. Another thread may then miss a free place for a moment, so the caller looks again. */
    private @Nullable T pollReturned() {
        if (returned.isEmpty()) return null;
        if (returnedOut.incrementAndGet() <= mostReturned()) {
            var item = returned.poll();
            if (item != null) return item;
        }
        returnedOut.decrementAndGet();
        return null;
    }

    void ended(T item) {
        if (isReturned.test(item)) returnedOut.decrementAndGet();
    }

    /** Takes up to {@code atMost} fresh items. They need no {@link #ended}. */
    List<T> takeFresh(int atMost) {
        var taken = new ArrayList<T>();
        while (taken.size() < atMost) {
            var item = fresh.poll();
            if (item == null) break;
            taken.add(item);
        }
        return taken;
    }

    /** Returns the fresh items without taking them. */
    List<T> peekFresh() {
        return List.copyOf(fresh);
    }

    /** Returns the first fresh items without taking them. */
    public List<T> peekFresh(int atMost) {
        var first = new ArrayList<T>();
        for (var items = fresh.iterator(); first.size() < atMost && items.hasNext(); ) first.add(items.next());
        return first;
    }

    /** Takes all returned items. They need no {@link #ended}. */
    List<T> takeReturned() {
        var all = new ArrayList<T>();
        for (var item = returned.poll(); item != null; item = returned.poll()) all.add(item);
        return all;
    }

    /** Takes all items. They need no {@link #ended}. */
    List<T> drain() {
        var all = takeFresh(Integer.MAX_VALUE);
        all.addAll(takeReturned());
        return all;
    }
}
