package dev.tidings.internal.route;

import dev.tidings.internal.store.RouteRecords;
import dev.tidings.internal.store.RouteRecords.Address;
import dev.tidings.internal.store.RouteRecords.News;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What one instance knows of the events of one address, and what it has not told the store yet. Thread-safe. */
final class RouteState {

    /** Another instance may reach a queue meanwhile. Each report renews the store's answer. */
    private static final long ANSWER_LASTS = Duration.ofSeconds(30).toNanos();

    final Address address;
    private volatile boolean isReachNoted;
    private boolean hasReached;
    private boolean isReached;
    private boolean hasNews;
    private boolean wasReachedLately; // since the last news
    private long missed;
    private @Nullable Long dropsUntil;
    private boolean isLogged;

    RouteState(Address address) {
        this.address = address;
    }

    /** Returns whether this is news. Takes no lock if it is not. */
    boolean reached() {
        if (isReachNoted) return false;
        synchronized (this) {
            boolean isNew = !hasReached || !isMixed();
            isReachNoted = true;
            hasReached = true;
            isReached = true;
            hasNews = true;
            wasReachedLately = true;
            if (!isNew) return false;
            dropsUntil = null;
            isLogged = false;
        }
        return true;
    }

    /** Queues may take only some of the keys that this route stands for, so a change of its state is no urgent news. */
    private boolean isMixed() {
        return address.routingKey().equals(RouteRecords.OTHER_KEYS);
    }

    /** Lets the next event tell the store again, which a restore may have set back. */
    void renew() {
        isReachNoted = false;
    }

    synchronized void missed() {
        isReachNoted = false;
        isReached = false;
        hasNews = true;
        missed++;
    }

    synchronized boolean hasReached() {
        return hasReached;
    }

    /** Returns whether the store has said lately that it does not keep these events. */
    synchronized boolean drops(long now) {
        return dropsUntil != null && dropsUntil - now > 0;
    }

    /** Returns null if there is nothing to tell, unless the caller needs an answer. */
    synchronized @Nullable News take(boolean isAsked) {
        if (!hasNews && !isAsked) return null;
        var news = new News(address, hasReached, isReached || (isMixed() && wasReachedLately), missed);
        wasReachedLately = false;
        hasNews = false;
        missed = 0;
        return news;
    }

    synchronized void notTold(News news) {
        hasNews = true;
        missed += news.missed();
    }

    synchronized void answered(boolean keeps, long now) {
        dropsUntil = keeps || (isReached && !isMixed()) ? null : now + ANSWER_LASTS;
    }

    /** Returns true only once, until the next reach. */
    synchronized boolean mustLog() {
        boolean isNew = !isLogged;
        isLogged = true;
        return isNew;
    }
}
