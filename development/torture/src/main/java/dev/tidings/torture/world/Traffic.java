package dev.tidings.torture.world;

import java.util.concurrent.Semaphore;

/** The requests to the producers. A fault that needs a quiet moment holds them back. Thread-safe. */
public final class Traffic {

    private static final int ALL = Integer.MAX_VALUE;

    private final Semaphore permits = new Semaphore(ALL, true);

    /** Ends a request or a quiet moment. */
    public interface Turn {
        void end();
    }

    /** Returns when a request may be sent. */
    public Turn request() throws InterruptedException {
        return take(1);
    }

    /** Returns when all requests have ended. New ones wait. */
    public Turn hold() throws InterruptedException {
        return take(ALL);
    }

    private Turn take(int count) throws InterruptedException {
        permits.acquire(count);
        return () -> permits.release(count);
    }
}
