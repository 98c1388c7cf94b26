package dev.tidings.torture.world;

import java.sql.SQLException;

/** A server that can lose its queues, exchanges and bindings. */
public interface Erasable {

    void erase() throws SQLException;
}
