package dev.tidings.rabbitmq;

import com.rabbitmq.client.Connection;
import java.io.IOException;

/**
 * A socket that can send several frames in one write. The client flushes after each message and each ack, which costs a
 * system call each. Between {@link #gather()} and {@link #release()}, these flushes are skipped. Thread-safe.
 */
interface Gathering {

    /** For connections of which Tidings does not know the socket. */
    Gathering NONE = new Gathering() {
        @Override
        public void gather() {}

        @Override
        public void release() {}

        @Override
        public void cut() {}
    };

    static Gathering of(Connection connection) {
        return BrokerSocket.of(connection);
    }

    /**
     * Begins to gather. The caller must write and call {@link #release()}, without waiting for the broker in between.
     */
    void gather();

    /** Sends everything that any thread has written since. */
    void release() throws IOException;

    /** Closes the socket, even while a thread hangs in a write. */
    void cut();
}
