package dev.tidings.torture.world;

import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.TimeoutException;

/** The bindings of a server that routes each message when it is published. */
public interface Bindings {

    /** Binds or unbinds a queue. Messages for an unbound queue cannot be routed. */
    void bind(BoundQueue queue, boolean bound) throws IOException, SQLException, TimeoutException;
}
