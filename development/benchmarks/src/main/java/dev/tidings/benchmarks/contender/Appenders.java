package dev.tidings.benchmarks.contender;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Threads that append events and commit. */
record Appenders(Appending appending, Tally tally, Append append) {

    /** Events in one transaction of {@link #fill}. */
    private static final int BATCH = 100;

    /** Every tenth event has the type that projections handle. */
    private static final int PASSED = 10;

    interface Append {
        void commit(String stream, List<Record> events) throws Exception;
    }

    /**
     * Appends as fast as possible, or at a steady rate. At a steady rate, the latency starts when an append was due.
     */
    void run(Pace pace) throws Exception {
        long end = pace.endsAt();
        tally.begin();
        inThreads(() -> {
            if (pace.isSteady()) {
                new Pace(pace.seconds(), pace.perSecond() / appending.writers()).each(this::commitDue);
                return null;
            }
            while (System.nanoTime() < end) commit(System.nanoTime());
            return null;
        });
    }

    void fill(int events) throws Exception {
        tally.begin();
        var left = new AtomicInteger(events / BATCH);
        inThreads(() -> {
            while (left.getAndDecrement() > 0) {
                append.commit(stream(), mixed());
                tally.allDone(BATCH);
            }
            return null;
        });
    }

    private void inThreads(Callable<Void> work) throws Exception {
        try (var threads = Executors.newFixedThreadPool(appending.writers())) {
            var all = new ArrayList<Future<?>>();
            for (int i = 0; i < appending.writers(); i++) all.add(threads.submit(work));
            for (var each : all) each.get();
        }
    }

    private void commitDue(long due, int appends) throws Exception {
        for (int i = 0; i < appends; i++) commit(due);
    }

    private void commit(long began) throws Exception {
        var events = new ArrayList<Record>();
        for (int i = 0; i < appending.events(); i++) events.add(TidingsContender.event(began));
        append.commit(stream(), events);
        tally.allDone(appending.events() - 1);
        tally.done(began);
    }

    private static List<Record> mixed() {
        var events = new ArrayList<Record>();
        for (int i = 0; i < BATCH; i++) {
            var event = TidingsContender.event(0);
            events.add(i % PASSED == 0 ? event : new Passed(event.orderId(), event.sentAt(), event.filler()));
        }
        return events;
    }

    private String stream() {
        return appending.streams() == 0
                ? UUID.randomUUID().toString()
                : Integer.toString(ThreadLocalRandom.current().nextInt(appending.streams()));
    }
}
