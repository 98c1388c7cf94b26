package dev.tidings.rabbitmq;

import com.rabbitmq.client.Connection;
import java.io.IOException;
import java.net.Socket;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/** The socket of a connection of an untested {@link ClientVersion}. It gathers nothing, but it can be cut. */
record PlainSocket(Socket socket) implements Gathering {

    /** The client's API does not tell the socket of a connection. */
    private static final Map<Connection, Gathering> KNOWN = Collections.synchronizedMap(new WeakHashMap<>());

    static void note(Connection connection, Socket socket) {
        KNOWN.put(connection, new PlainSocket(socket));
    }

    static Gathering of(Connection connection) {
        return KNOWN.getOrDefault(connection, NONE);
    }

    @Override
    public void gather() {}

    @Override
    public void release() {}

    @Override
    public void cut() {
        try (socket) {
            socket.setSoLinger(true, 0); // otherwise, TLS waits for the writing thread to say goodbye
        } catch (IOException e) {
            // The socket is closed.
        }
    }
}
