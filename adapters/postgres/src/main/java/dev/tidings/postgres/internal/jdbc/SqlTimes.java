package dev.tidings.postgres.internal.jdbc;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Times as parameters and in columns. */
public final class SqlTimes {

    private SqlTimes() {}

    /** Truncates the time to microseconds, because driver and server would round it differently. */
    public static void setTime(PreparedStatement statement, int index, Instant time) throws SQLException {
        var stored = time.truncatedTo(ChronoUnit.MICROS).atOffset(ZoneOffset.UTC);
        statement.setObject(index, stored, Types.TIMESTAMP_WITH_TIMEZONE);
    }

    /** Returns null if the column is null. */
    public static @Nullable Instant instant(ResultSet row, String column) throws SQLException {
        var time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }

    /** Reads milliseconds. Returns null if the column is null, and zero for a negative number. */
    public static @Nullable Duration age(ResultSet row, int column) throws SQLException {
        long millis = row.getLong(column);
        return row.wasNull() ? null : Duration.ofMillis(Math.max(0, millis));
    }
}
