package dev.tidings.benchmarks.contender.eventstore;

import dev.tidings.benchmarks.contender.Contender;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Tally;
import dev.tidings.benchmarks.contender.TidingsContender;
import dev.tidings.benchmarks.contender.Writers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/** An event store. Publishing appends events to random streams, as fast as possible. */
public abstract class EventStoreContender implements Contender {

    private static final int STREAMS = 1_000;

    /** Describes the load, for the report. */
    public static final String LOAD = Writers.COUNT + " writers, 1 event each, " + STREAMS + " streams";

    /** One connection for each writer, and some for the library. */
    static final int CONNECTIONS = Writers.COUNT + 4;

    /** Appends the events to the end of the stream, in one transaction. */
    abstract void append(String stream, List<Record> events) throws Exception;

    @Override
    public final void publish(Pace pace, Tally tally) throws Exception {
        long end = pace.endsAt();
        tally.begin();
        try (var threads = Executors.newFixedThreadPool(Writers.COUNT)) {
            var writers = new ArrayList<Future<?>>();
            for (int i = 0; i < Writers.COUNT; i++)
                writers.add(threads.submit(() -> {
                    while (System.nanoTime() < end) appendOne(tally);
                    return null;
                }));
            for (var writer : writers) writer.get();
        }
    }

    private void appendOne(Tally tally) throws Exception {
        long began = System.nanoTime();
        append(Integer.toString(ThreadLocalRandom.current().nextInt(STREAMS)), List.of(TidingsContender.event(began)));
        tally.done(began);
    }
}
