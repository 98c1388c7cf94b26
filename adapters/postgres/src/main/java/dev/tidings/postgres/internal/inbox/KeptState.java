package dev.tidings.postgres.internal.inbox;

import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.postgres.internal.jdbc.StoredText;
import dev.tidings.spi.store.Failure;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of a stored message.
 *
 * @param due delay until the next attempt; null if none is planned
 * @param attempts attempts that have begun
 * @param ended attempts that have ended
 */
record KeptState(
        String name,
        @Nullable Duration due,
        int attempts,
        int ended,
        @Nullable Failure failure) {

    private static final String RETRY = "RETRY";

    static KeptState of(Failure failure) {
        var after = failure.retryAfter();
        int ended = failure.attempts() - failure.deaths();
        return new KeptState(after == null ? "DEAD" : RETRY, after, failure.attempts(), ended, failure);
    }

    static KeptState of(FollowerRecords.Fetched fetched) {
        var parked = fetched.parked();
        if (parked != null) return of(parked);
        return fetched.follower().message().blocks() ? behind() : new KeptState(RETRY, Duration.ZERO, 0, 0, null);
    }

    /** The state during the first attempt. */
    static KeptState begun(Duration lease) {
        return new KeptState(RETRY, lease, 1, 0, null);
    }

    /** The state of a message that waits for an earlier one of its subject. */
    static KeptState behind() {
        return new KeptState("BEHIND", null, 0, 0, null);
    }

    /** Binds state, delay, begun attempts and ended attempts. Returns the last index. */
    int bind(PreparedStatement statement, int before) throws SQLException {
        int i = before;
        statement.setString(++i, name);
        if (due == null) statement.setNull(++i, Types.BIGINT);
        else statement.setLong(++i, due.toMillis());
        statement.setInt(++i, attempts);
        statement.setInt(++i, ended);
        return i;
    }

    /** Binds reason, detail, exception and stack. Returns the last index. */
    int bindFailure(PreparedStatement statement, int before) throws SQLException {
        int i = before;
        statement.setString(++i, failure == null ? null : StoredText.of(failure.reason()));
        statement.setString(++i, failure == null ? null : StoredText.of(failure.detail()));
        statement.setString(++i, failure == null ? null : StoredText.orNull(failure.exception()));
        statement.setString(++i, failure == null ? null : StoredText.orNull(failure.stack()));
        return i;
    }
}
