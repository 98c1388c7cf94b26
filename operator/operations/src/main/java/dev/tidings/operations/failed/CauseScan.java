package dev.tidings.operations.failed;

import dev.tidings.operations.Service;
import dev.tidings.operations.cause.Cause;
import dev.tidings.operations.cause.CauseCode;
import dev.tidings.operations.cause.CauseTally;
import dev.tidings.operations.cause.LetterFilter;
import java.sql.SQLException;
import java.util.List;

/** Counts any number of dead letters by cause, in steps of a bounded size. */
public final class CauseScan {

    private static final String STEP = """
        select %1$s, min(id) as first
          from (select id, last_failure, detail, %2$s from {schema}.unhandled
                 where state = 'DEAD' and id < ? and {filter} order by id desc limit {limit}) step
         group by %2$s""".formatted(CauseTally.COLUMNS, CauseCode.COLUMNS);

    private record Read(long count, long first) {}

    private CauseScan() {}

    /** Returns the causes of all chosen letters, the largest first. */
    public static List<Cause> all(Service service, LetterFilter filter) throws SQLException {
        return newest(service, filter, Long.MAX_VALUE);
    }

    /** Does the same, but stops after this many letters. */
    public static List<Cause> newest(Service service, LetterFilter filter, long most) throws SQLException {
        var condition = new Condition(filter.conditions());
        var tally = new CauseTally(filter.cause());
        long before = Long.MAX_VALUE;
        for (long left = most; left > 0; left -= Rows.COUNTED) {
            var sql = condition.in(STEP).replace("{limit}", String.valueOf(Math.min(left, Rows.COUNTED)));
            var step = service.query(
                    sql,
                    row -> new Read(tally.add(row, most == Long.MAX_VALUE), row.getLong("first")),
                    condition.after(before));
            if (step.stream().mapToLong(Read::count).sum() < Rows.COUNTED) break;
            before = step.stream().mapToLong(Read::first).min().orElseThrow();
        }
        return tally.causes();
    }
}
