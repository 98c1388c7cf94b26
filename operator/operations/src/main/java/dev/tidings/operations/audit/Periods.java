package dev.tidings.operations.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The value of a {@code tstzmultirange}.
 *
 * @param bounds the start and the end of each period in turn; the last one may have no end
 */
record Periods(List<Instant> bounds) {

    static final Periods NONE = new Periods(List.of());

    /** Returns the expression that {@link #read} reads. */
    static String sql(String column) {
        return "array(select " + EpochMicros.sql("t") + " from unnest(" + column
                + ") r, unnest(array[lower(r), upper(r)]) t where t is not null order by t)";
    }

    static Periods read(ResultSet row, int column) throws SQLException {
        return new Periods(Arrays.stream((Long[]) row.getArray(column).getArray())
                .map(EpochMicros::toInstant)
                .toList());
    }

    boolean contain(Instant time) {
        int found = Collections.binarySearch(bounds, time);
        return (found >= 0 ? found + 1 : -found - 1) % 2 == 1;
    }

    /** Returns whether one period has both times. */
    boolean span(Instant from, Instant to) {
        return contain(from) && bounds.stream().noneMatch(bound -> bound.isAfter(from) && !bound.isAfter(to));
    }
}
