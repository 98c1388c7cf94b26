package dev.tidings.postgres.internal.monitoring;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.text.OrderKey;
import dev.tidings.postgres.internal.inbox.UnhandledColumns;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.spi.store.Backlog.Place;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Messages that still wait, found by any of their ids. Reads whole tables, because only people need this, and rarely.
 */
public final class PostgresUnfinished {

    private static final String FIND = """
        with sought (id) as (select unnest(?::text[]))
        select 'OUTBOX' as place, message_id, correlation_id, type, subject, exchange || ':' || routing_key as destination,
               created_at as since, case when given_up_at is null then held_until end as due, attempts::int, reason as why
          from {schema}.outbox
         where message_id in (select id from sought) or correlation_id in (select id from sought)
            or subject in (select id from sought)
        union all
        select 'SCHEDULED', message_id, correlation_id, type, subject, exchange || ':' || routing_key, time, due_at, 0, null
          from {schema}.scheduled
         where message_id in (select id from sought) or correlation_id in (select id from sought)
            or subject in (select id from sought)
        union all
        select case state when 'RETRY' then 'RETRIES' when 'BEHIND' then 'BLOCKED' else 'DEAD_LETTERS' end,
               message_id, correlation_id, type, subject, queue, came_at, due_at, attempts,
               {why}
          from {schema}.unhandled r
         where state <> 'DISCARDED' and message_id is not null
           and (message_id in (select id from sought) or correlation_id in (select id from sought)
                or subject in (select id from sought))
         order by since
         limit 1000""".replace("{why}", UnhandledColumns.WHY);

    private final Database database;
    private final Schema schema;

    public PostgresUnfinished(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    public List<Unfinished> of(Collection<String> ids) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(FIND))) {
                statement.setArray(1, SqlArrays.of(connection, "text", ids, id -> id));
                var found = new ArrayList<Unfinished>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) found.add(unfinished(rows));
                }
                return found;
            }
        });
    }

    private static Unfinished unfinished(ResultSet row) throws SQLException {
        return new Unfinished(
                Place.valueOf(row.getString("place")),
                row.getString("message_id"),
                row.getString("correlation_id"),
                row.getString("type"),
                OrderKey.realSubject(row.getString("subject")),
                row.getString("destination"),
                requireNonNull(SqlTimes.instant(row, "since")),
                finite(row),
                row.getInt("attempts"),
                row.getString("why"));
    }

    /** Returns null for 'infinity': the row waits for another one. */
    private static @Nullable Instant finite(ResultSet row) throws SQLException {
        return "infinity".equals(row.getString("due")) ? null : SqlTimes.instant(row, "due");
    }
}
