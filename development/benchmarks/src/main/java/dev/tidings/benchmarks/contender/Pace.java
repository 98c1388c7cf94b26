package dev.tidings.benchmarks.contender;

import java.util.concurrent.locks.LockSupport;

/**
 * Duration and rate of a load.
 *
 * @param perSecond messages per second; 0 for as many as possible
 */
public record Pace(double seconds, int perSecond) {

    private static final long NANOS_PER_MILLI = 1_000_000;

    boolean isSteady() {
        return perSecond > 0;
    }

    long endsAt() {
        return System.nanoTime() + (long) (seconds * 1e9);
    }

    /**
     * Sends at a steady rate, in one group for each millisecond, because waking up for each message would cost more
     * than the message. Passes the time at which the messages were due, so that the latency includes any delay before
     * sending.
     */
    public void each(Send send) throws Exception {
        long began = System.nanoTime();
        long ticks = (long) (seconds * 1_000);
        for (long tick = 0; tick < ticks; tick++) {
            long due = began + tick * NANOS_PER_MILLI;
            for (long early = due - System.nanoTime(); early > 0; early = due - System.nanoTime())
                LockSupport.parkNanos(early);
            int messages = (int) ((tick + 1) * perSecond / 1_000 - tick * perSecond / 1_000);
            send.send(due, messages);
        }
    }

    public interface Send {
        void send(long due, int messages) throws Exception;
    }
}
