package dev.tidings.operations.story;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.text.OrderKey;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.operations.story.Trace.Table;
import dev.tidings.postgres.internal.inbox.UnhandledColumns;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.monitoring.Unfinished;
import dev.tidings.spi.store.Backlog.Place;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * The search for waiting messages in one table. An index finds failed and scheduled messages by their own ids, and
 * nothing by correlation id. So a quick search adds a window of rows to these look-ups.
 */
final class WaitingRows {

    /** A search returns at most so many rows of a table. */
    static final int MOST = 200;

    private static final String MATCHES =
            "(r.message_id = any(p.ids) or r.correlation_id = any(p.ids) or r.subject = any(p.ids))";

    private static final String QUEUES = ByIndex.distinct("unhandled", "queue", 200);

    /** The key of the table begins with queue and source. Both have few values, and each costs one look-up. */
    private static final String FAILED_BY_ID = """
        select r.* from {queues} q
         cross join lateral (
             with recursive seen (source) as (
                 (select source from {schema}.unhandled where queue = q.value and source >= '' order by source limit 1)
                 union all
                 select (select u.source from {schema}.unhandled u
                          where u.queue = q.value and u.source > s.source order by u.source limit 1)
                   from seen s where s.source is not null)
             select source from seen where source is not null limit 50) s
         cross join lateral (select * from {schema}.unhandled
                              where queue = q.value and source = s.source and message_id = any(p.messages) offset 0) r""".replace("{queues}", QUEUES);

    private static final String SCHEDULED_BY_ID = """
        select r.* from {sources} s
         cross join lateral (select * from {schema}.scheduled
                              where source = s.value and message_id = any(p.messages) offset 0) r""".replace("{sources}", ByIndex.distinct("scheduled", "source", 50));

    private static final WaitingRows OUTBOX = new WaitingRows(
            "outbox",
            """
            'OUTBOX' as place, exchange || ':' || routing_key as destination, created_at as since,
            case when given_up_at is null then nullif(held_until, 'infinity') end as due, attempts::int as attempts,
            reason as why, null::bigint as number""",
            "lane, id",
            "select * from {schema}.outbox where must_route and message_id = any(p.messages)");

    private static final WaitingRows SCHEDULED = new WaitingRows("scheduled", """
            'SCHEDULED' as place, exchange || ':' || routing_key as destination, time as since, due_at as due,
            0 as attempts, null::text as why, null::bigint as number""", "due_at, seq", SCHEDULED_BY_ID);

    /** A discarded message has no place. */
    private static final WaitingRows FAILED =
            new WaitingRows("unhandled", """
            case state when 'RETRY' then 'RETRIES' when 'BEHIND' then 'BLOCKED' when 'DEAD' then 'DEAD_LETTERS' end as place,
            queue as destination, came_at as since, nullif(due_at, 'infinity') as due, attempts,
            {why} as why, id as number""".replace("{why}", UnhandledColumns.WHY), "id desc", FAILED_BY_ID);

    private final String table;
    private final String order;
    private final String quick;
    private final String full;

    /** @param order the order of an index; the window holds the first rows in this order */
    private WaitingRows(String table, String columns, String order, String byId) {
        this.table = table;
        this.order = order;
        var select = """
            select w.* from (select ?::text[] as ids, ?::text[] as messages) p
             cross join lateral (select message_id, correlation_id, type, subject, {columns} from ({rows}) r) w
             where w.place is not null and w.message_id is not null
             limit {most}""".replace("{columns}", columns).replace("{most}", String.valueOf(MOST));
        var window = "select * from {schema}." + table + " order by " + order + " limit " + Trace.WINDOW;
        this.quick = select.replace("{rows}", byId + " union all select * from (" + window + ") r where " + MATCHES)
                .replace("select w.*", "select distinct w.*");
        this.full = select.replace("{rows}", "select * from {schema}." + table + " r where " + MATCHES);
    }

    static WaitingRows of(Table table) {
        return switch (table) {
            case OUTBOX -> OUTBOX;
            case SCHEDULED -> SCHEDULED;
            case FAILED -> FAILED;
            case SAGAS -> throw new IllegalArgumentException("sagas are no messages");
        };
    }

    /** Call it within {@link ByIndex}. */
    List<Waiting> quick(Service service, Sought sought) throws SQLException {
        return find(service, quick, sought);
    }

    List<Waiting> full(Service service, Sought sought) throws SQLException {
        return find(service, full, sought);
    }

    /** Returns whether the table has rows beyond the window. */
    boolean isLarge(Service service) throws SQLException {
        var sql = "select true from {schema}." + table + " order by " + order + " offset " + Trace.WINDOW + " limit 1";
        return !service.query(sql, row -> true).isEmpty();
    }

    private static List<Waiting> find(Service service, String sql, Sought sought) throws SQLException {
        return service.query(sql, WaitingRows::waiting, Sought.array(sought.ids()), Sought.array(sought.messages()));
    }

    private static Waiting waiting(ResultSet row) throws SQLException {
        return new Waiting(
                new Unfinished(
                        Place.valueOf(row.getString("place")),
                        row.getString("message_id"),
                        row.getString("correlation_id"),
                        row.getString("type"),
                        OrderKey.realSubject(row.getString("subject")),
                        row.getString("destination"),
                        requireNonNull(SqlTimes.instant(row, "since")),
                        SqlTimes.instant(row, "due"),
                        row.getInt("attempts"),
                        row.getString("why")),
                row.getObject("number", Long.class));
    }
}
