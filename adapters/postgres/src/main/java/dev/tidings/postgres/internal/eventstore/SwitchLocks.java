package dev.tidings.postgres.internal.eventstore;

import dev.tidings.postgres.internal.jdbc.SqlTexts;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** The limits on the locks of a {@link VersionSwitch}. */
final class SwitchLocks {

    /** Others wait behind the locks of a switch. So PostgreSQL ends its transaction if this process freezes. */
    private static final String LIMIT_WAITS =
            "select set_config('lock_timeout', ?, true), set_config('idle_in_transaction_session_timeout', '10s', true)";

    /** SQL states of a wait for a lock that was ended: lock timeout, statement timeout and deadlock. */
    private static final List<String> LOCKED = Arrays.asList("55P03", "57014", "40P01");

    private SwitchLocks() {}

    /** Sets the limits for the rest of the transaction. */
    static void limitWaits(Connection connection, Duration forEachLock) throws SQLException {
        SqlTexts.strings(connection, LIMIT_WAITS, Math.clamp(forEachLock.toMillis(), 1, Integer.MAX_VALUE) + "ms");
    }

    /** Returns whether a statement failed because another transaction holds a lock. */
    static boolean isBusy(SQLException failure) {
        return LOCKED.contains(failure.getSQLState());
    }
}
