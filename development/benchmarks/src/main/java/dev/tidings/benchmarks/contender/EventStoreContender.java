package dev.tidings.benchmarks.contender;

import java.util.List;

/** An event store. Publishing appends events; consuming reads all events of type {@link Measured}. */
abstract class EventStoreContender implements Contender {

    /** One connection for each writer, and some for readers. */
    static final int CONNECTIONS = Appending.MOST_WRITERS + 4;

    /** Appends the events to the end of the stream, in one transaction. */
    abstract void append(String stream, List<Record> events) throws Exception;

    @Override
    public final void publish(Pace pace, Tally tally) throws Exception {
        append(Appending.USUAL, pace, tally);
    }

    final void append(Appending appending, Pace pace, Tally tally) throws Exception {
        new Appenders(appending, tally, this::append).run(pace);
    }

    /** Appends this many events. A tenth of them has the type that projections handle. */
    final void fill(int events, Tally tally) throws Exception {
        new Appenders(Appending.USUAL, tally, this::append).fill(events);
    }
}
