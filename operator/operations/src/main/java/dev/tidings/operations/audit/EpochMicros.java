package dev.tidings.operations.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Finite times as numbers, for statements with many rows. The driver is slow at parsing them from text. */
final class EpochMicros {

    private EpochMicros() {}

    /** Returns the expression that {@link #read} reads. */
    static String sql(String time) {
        return "(extract(epoch from " + time + ") * 1e6)::bigint";
    }

    static Instant read(ResultSet row, int column) throws SQLException {
        return toInstant(row.getLong(column));
    }

    static Instant toInstant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    static long of(Instant time) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time);
    }
}
