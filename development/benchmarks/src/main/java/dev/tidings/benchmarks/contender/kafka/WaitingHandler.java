package dev.tidings.benchmarks.contender.kafka;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Tally;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReference;

/** A handler that waits, and checks that each event begins after the end of its key's previous one. Thread-safe. */
public final class WaitingHandler {

    public static final int WAIT_MILLIS = 50;

    private final AtomicIntegerArray ended = new AtomicIntegerArray(Numbered.KEYS);
    private final AtomicReference<String> firstFault = new AtomicReference<>("");
    private final Tally tally;

    WaitingHandler(Tally tally) {
        this.tally = tally;
    }

    /** Only notes a fault. After an exception, the library would try the event again and so hide it. */
    void handle(Numbered event) throws InterruptedException {
        tally.beginAt(System.nanoTime());
        int due = ended.get(event.keyIndex());
        if (event.number() != due)
            firstFault.compareAndSet(
                    "", "key " + event.keyIndex() + " got event " + event.number() + " instead of " + due);
        Thread.sleep(WAIT_MILLIS);
        ended.incrementAndGet(event.keyIndex());
        tally.allDone(1);
    }

    void requireOrder() {
        if (!"".equals(firstFault.get())) throw new BenchException("the order is broken: " + firstFault.get() + ".");
    }
}
