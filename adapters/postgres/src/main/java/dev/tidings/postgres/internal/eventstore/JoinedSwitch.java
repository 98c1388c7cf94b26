package dev.tidings.postgres.internal.eventstore;

import dev.tidings.eventstore.Projections;
import dev.tidings.eventstore.Projections.Differences;
import dev.tidings.eventstore.SwitchResult;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * {@link Projections} whose switch commits together with further work. A caller cannot put a switch into a transaction
 * of its own: the switch first commits a halt, and waits until the running instances have obeyed it.
 */
public interface JoinedSwitch {

    /** Work in the transaction that makes a version live. If it fails, the version does not become live. */
    interface Companion {
        void in(Connection transaction) throws SQLException;
    }

    SwitchResult switchTo(String projection, Differences differences, Duration atMost, Companion companion);
}
