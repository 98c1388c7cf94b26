package dev.tidings.benchmarks.contender;

import java.io.IOException;

/** A library that does the same work as the others. Each runs in its own JVM. */
public interface Contender extends AutoCloseable {

    /** Publishes at this pace and returns when all messages are confirmed. Counts each message at its confirm. */
    default void publish(Pace pace, Tally tally) throws Exception {
        throw new UnsupportedOperationException("this contender only consumes");
    }

    /** Starts to consume and counts each handled message. Closing the result sends the remaining acks. */
    default Consuming consume(Tally tally) throws Exception {
        throw new UnsupportedOperationException("this contender only publishes");
    }

    /** Returns the settings for publishing, for the report. */
    default String publishing() {
        return "";
    }

    /** Returns the settings for consuming, for the report. */
    default String consuming() {
        return "";
    }

    @Override
    default void close() throws IOException {}

    interface Consuming {
        void end() throws Exception;
    }
}
