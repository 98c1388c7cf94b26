package dev.tidings.postgres.internal.jdbc;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Array parameters, so that one statement can send many rows. */
public final class SqlArrays {

    /** The server's own format, which also works for years before 1. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss.SSSSSSX G", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private SqlArrays() {}

    /** Returns the value of a row for one array. */
    public interface Column<T> {
        @Nullable
        Object of(T value);
    }

    public static <T> Array of(Connection connection, String type, Collection<T> values, Column<T> column)
            throws SQLException {
        boolean areTexts = type.equals("text"); // the driver sends strings in binary form, at half of the cost
        var elements = areTexts ? new @Nullable String[values.size()] : new @Nullable Object[values.size()];
        int i = 0;
        for (var value : values) {
            var element = column.of(value);
            elements[i++] = areTexts && element != null ? element.toString() : element;
        }
        return connection.createArrayOf(type, elements);
    }

    /** Formats the same moment that {@link SqlTimes#setTime} binds. */
    public static String time(Instant time) {
        return TIME.format(time);
    }
}
