package dev.tidings.postgres.internal.eventstore;

import static dev.tidings.postgres.internal.eventstore.NotSwitchedException.notReady;
import static java.util.stream.Collectors.joining;

import dev.tidings.eventstore.SwitchResult.Difference;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The tables of a version of a read model, by the views through which readers see them. */
final class ReadModelTables {

    /** A replaced view loses each option that the statement does not repeat, such as {@code security_invoker}. */
    private static final String OPTIONS_OF_VIEW =
            "select coalesce(' with (' || array_to_string(reloptions, ', ') || ')', '') from pg_class where oid = ?::regclass";

    private static final String COMMON_COLUMNS = """
        select quote_ident(a.attname) from pg_attribute a join pg_attribute b on b.attname = a.attname
         where a.attrelid = ?::regclass and b.attrelid = ?::regclass
           and a.attnum > 0 and b.attnum > 0 and not a.attisdropped and not b.attisdropped
         order by a.attnum""";

    /**
     * Selects the columns for a view that gets another table. A view cannot lose columns, so a column that the new
     * table lacks is null.
     */
    private static final String COLUMNS_OF_VIEW = """
        select string_agg(c.text, ', ' order by c.place)
          from (select v.attnum as place,
                       case when t.attname is null then 'null::' || format_type(v.atttypid, v.atttypmod) || ' as ' else '' end
                           || quote_ident(v.attname) as text
                  from pg_attribute v
                  left join pg_attribute t on t.attrelid = ?::regclass and t.attname = v.attname and t.attnum > 0
                                          and not t.attisdropped
                 where v.attrelid = ?::regclass and v.attnum > 0 and not v.attisdropped
                union all
                select 10000 + t.attnum, quote_ident(t.attname)
                  from pg_attribute t
                 where t.attrelid = ?::regclass and t.attnum > 0 and not t.attisdropped
                   and not exists (select from pg_attribute v where v.attrelid = ?::regclass and v.attname = t.attname)) c""";

    private static final String INVALID_TABLE_DEFINITION = "42P16";
    private static final Duration WAIT_FOR_READERS = Duration.ofMillis(500);

    private ReadModelTables() {}

    /** Compares the common columns of the tables that stand behind the same view. */
    static List<Difference> compare(Connection connection, Map<String, String> live, Map<String, String> next)
            throws SQLException {
        var found = new ArrayList<Difference>();
        for (var view : next.keySet()) {
            var before = live.get(view);
            if (before != null) found.addAll(compare(connection, view, before, next.get(view)));
        }
        return found;
    }

    /** Compares checksums first, which costs much less than to compare rows. */
    private static List<Difference> compare(Connection connection, String view, String before, String after)
            throws SQLException {
        var columns = commonColumns(connection, before, after);
        if (columns.isEmpty()) throw notReady(before + " and " + after + " have no column in common.");
        var row = "row(" + columns + ")::text";
        if (checksum(connection, row, before).equals(checksum(connection, row, after))) return List.of();
        return List.of(new Difference(
                view, rowsOnlyIn(connection, columns, before, after), rowsOnlyIn(connection, columns, after, before)));
    }

    private static String commonColumns(Connection connection, String before, String after) throws SQLException {
        try {
            return SqlTexts.strings(connection, COMMON_COLUMNS, before, after).stream()
                    .collect(joining(", "));
        } catch (SQLException e) {
            throw notReady("Cannot compare " + before + " with " + after + ": " + e.getMessage(), e);
        }
    }

    private static String checksum(Connection connection, String row, String table) throws SQLException {
        var sql = "select count(*) || '/' || coalesce(sum(hashtextextended(" + row + ", 0)::numeric), 0) from " + table;
        return SqlTexts.strings(connection, sql).getFirst();
    }

    private static long rowsOnlyIn(Connection connection, String columns, String one, String other)
            throws SQLException {
        var row = "row(" + columns + ")::text"; // a column may have a type without equality
        var sql = "select count(*) from (select " + row + " from " + one + " except all select " + row + " from "
                + other + ") d";
        return Long.parseLong(SqlTexts.strings(connection, sql).getFirst());
    }

    /** Gives up after half a second if a reader locks a view, because other readers would queue behind this. */
    static void replaceViews(Connection connection, String version, Map<String, String> next) throws SQLException {
        try (var statement = connection.createStatement()) {
            for (var each : next.entrySet()) {
                SwitchLocks.limitWaits(connection, WAIT_FOR_READERS.dividedBy(next.size()));
                var view = each.getKey();
                var table = each.getValue();
                var columns = SqlTexts.strings(connection, COLUMNS_OF_VIEW, table, view, table, view)
                        .getFirst();
                var options =
                        SqlTexts.strings(connection, OPTIONS_OF_VIEW, view).getFirst();
                statement.execute(
                        "create or replace view " + view + options + " as select " + columns + " from " + table);
            }
        } catch (SQLException e) {
            throw notReady("Cannot replace a view of " + version + ": " + e.getMessage() + ". " + remedy(e), e);
        }
    }

    private static String remedy(SQLException failure) {
        if (SwitchLocks.isBusy(failure)) return "A transaction is still reading the view. Try again when it has ended.";
        return INVALID_TABLE_DEFINITION.equals(failure.getSQLState())
                ? "A column must have the same type in all versions."
                : "Check that the view and the table exist, and that this role owns the view.";
    }
}
