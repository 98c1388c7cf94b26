package dev.tidings.torture.world;

import java.io.IOException;
import java.sql.SQLException;

/** A subscriber that counts messages that are published more than once. */
public interface Witness extends AutoCloseable {

    long repeated() throws SQLException;

    @Override
    default void close() throws IOException {}
}
