package dev.tidings.operations.access;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGPooledConnection;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A source of connections that keeps one session between statements, because a login costs far more than a query.
 *
 * <p>A pool would repeat a failed login until its own timeout. An operator needs the database's answer at once.
 */
@SuppressWarnings("serial") // never serialized
final class KeptSession extends PGSimpleDataSource implements AutoCloseable {

    private final AtomicReference<@Nullable Connection> idle = new AtomicReference<>();

    KeptSession() {
        setPrepareThreshold(0); // behind a pooler, the next transaction may run in another session
    }

    /** Lends the kept session. Logs in again if it is in use or has ended. */
    @Override
    public Connection getConnection() throws SQLException {
        var kept = idle.getAndSet(null);
        if (kept != null && kept.isValid(getSocketTimeout())) return lend(kept);
        end(kept);
        return lend(super.getConnection());
    }

    private Connection lend(Connection session) throws SQLException {
        var loan = new PGPooledConnection(session, true);
        loan.addConnectionEventListener(new ConnectionEventListener() {
            @Override
            public void connectionClosed(ConnectionEvent event) {
                end(idle.getAndSet(session));
            }

            @Override
            public void connectionErrorOccurred(ConnectionEvent event) {
                // the next borrower checks the session
            }
        });
        return loan.getConnection();
    }

    @Override
    public void close() {
        end(idle.getAndSet(null));
    }

    private static void end(@Nullable Connection session) {
        try {
            if (session != null) session.close();
        } catch (SQLException alreadyGone) {
            // the server ends its side by itself
        }
    }
}
