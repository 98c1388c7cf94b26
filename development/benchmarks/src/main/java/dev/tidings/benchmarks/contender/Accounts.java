package dev.tidings.benchmarks.contender;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** Changes one row for each message, in turn, so that no transaction waits for another. Thread-safe. */
public final class Accounts {

    private static final String CHANGE = "update bench.account set balance = balance + 1 where id = ?";

    /** Begins anywhere, so that the instances of a service do not move in step. */
    private final AtomicInteger next =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(Schemas.ACCOUNTS));

    /** Like {@link #change}, for a library whose handlers must not throw checked exceptions. */
    public void changeIn(Connection transaction) {
        try {
            change(transaction);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    public void change(Connection transaction) throws SQLException {
        try (var update = transaction.prepareStatement(CHANGE)) {
            update.setInt(1, Math.floorMod(next.getAndIncrement(), Schemas.ACCOUNTS) + 1);
            update.executeUpdate();
        }
    }
}
