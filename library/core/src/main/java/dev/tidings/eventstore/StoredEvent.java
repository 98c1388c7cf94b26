package dev.tidings.eventstore;

import dev.tidings.Message;

/** An event in a stream. Immutable. */
public interface StoredEvent<T> {

    /** Returns the stream. */
    StreamId stream();

    /** Returns the number of the event in its stream, 1 for the first. */
    long version();

    /**
     * Returns the place of the event among the events of all streams. Positions have gaps, and rise with the versions
     * of a stream.
     */
    long position();

    /** Returns the event as a message, with its id, time and correlation. */
    Message<T> message();

    /** Returns the data, a record of the application. */
    default T data() {
        return message().data();
    }
}
