package dev.tidings.benchmarks.contender;

import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Eight threads that write one event per transaction as fast as possible. They pause while too many rows wait. */
public final class Writers {

    public static final int COUNT = 8;

    /** Limit of committed rows that the relay has not removed. More rows would only measure a growing backlog. */
    public static final int MOST_WAITING = 5_000;

    /** Time until rows arrive and leave at the same rate. */
    private static final double LEAD_IN_SECONDS = 2;

    private final Tally tally;
    private final int mostWaiting;
    private final Semaphore room;
    private final CountDownLatch relaying = new CountDownLatch(1);
    private volatile boolean counting;
    private volatile boolean ended;

    Writers(Tally tally) {
        this(tally, MOST_WAITING);
    }

    /** @param mostWaiting limit of started tasks that have not ended */
    public Writers(Tally tally, int mostWaiting) {
        this.tally = tally;
        this.mostWaiting = mostWaiting;
        this.room = new Semaphore(mostWaiting);
    }

    public interface Write {
        void commit() throws Exception;
    }

    /** Counts rows that the relay has removed. */
    public void gone(int rows) {
        room.release(rows);
        if (rows > 0) relaying.countDown();
        if (counting) tally.allDone(rows);
    }

    /** Counts the removed rows during this time, and returns when no row is left. */
    public void run(double seconds, Write write) throws Exception {
        try (var threads = Executors.newFixedThreadPool(COUNT)) {
            var all = new ArrayList<Future<?>>();
            for (int i = 0; i < COUNT; i++)
                all.add(threads.submit(() -> {
                    while (!ended) {
                        if (!room.tryAcquire(100, TimeUnit.MILLISECONDS)) continue;
                        write.commit();
                    }
                    return null;
                }));
            count(seconds);
            for (var writer : all) writer.get();
        }
        if (!room.tryAcquire(mostWaiting, Load.PATIENCE.toSeconds(), TimeUnit.SECONDS))
            throw new TimeoutException("rows are left");
    }

    /** Starts to count after the first row has gone, because a new relay first has to take its lanes. */
    private void count(double seconds) throws InterruptedException {
        try {
            if (!relaying.await(Load.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                throw new BenchException("no row left the outbox within " + Load.PATIENCE.toSeconds() + " s.");
            Thread.sleep((long) (Math.min(LEAD_IN_SECONDS, seconds / 2) * 1_000));
            tally.restart();
            tally.begin();
            counting = true;
            Thread.sleep((long) (seconds * 1_000));
            counting = false;
            tally.close();
        } finally {
            ended = true;
        }
    }
}
