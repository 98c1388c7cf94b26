package dev.tidings.eventstore;

import java.util.List;

/** Events for one of several streams, for {@link EventStore#appendAll}. */
public record StreamAppend(StreamId stream, ExpectedVersion expected, List<? extends Record> events) {

    public StreamAppend {
        events = List.copyOf(events);
    }
}
