package dev.tidings.postgres.internal.inbox;

import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.InSteps;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.StoredText;
import dev.tidings.spi.DatabaseOutage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages in {@code unhandled} that Tidings handles again without a person. */
public final class PostgresRetries implements Retries {

    private static final String LIST = "select " + UnhandledColumns.ALL + """
         from {schema}.unhandled where state in ('RETRY', 'BEHIND') and id > ? and {filter} order by id limit ?""";

    /**
     * A message is stuck if it is overdue by a minute, or if it waits behind others although it is the first of its
     * subject. Messages behind the first one do not count.
     */
    private static final String STATUS = """
        select count(*) filter (where state = 'RETRY' and attempts <= ended),
               count(*) filter (where state = 'RETRY' and attempts > ended),
               count(*) filter (where state = 'BEHIND'),
               count(*) filter (where is_stuck),
               count(*) filter (where is_stuck and attempts > ended),
               (extract(epoch from clock_timestamp() - min(came_at)) * 1000)::bigint
          from (select u.*, (state = 'BEHIND' and waits_until is null or due_at < clock_timestamp() - interval '1 minute')
                       and (not blocks or {schema}.unhandled_before(queue, subject, publisher, stamp, id) is null) as is_stuck
                  from {schema}.unhandled u where state in ('RETRY', 'BEHIND') and {filter}) waiting""";

    /** Skips messages whose attempt is running. */
    private static final String RETRY_NOW = """
        update {schema}.unhandled set due_at = clock_timestamp()
         where id = any(array(select id from {schema}.unhandled
                               where state = 'RETRY' and attempts <= ended and due_at > clock_timestamp()
                                 and id > ? and {filter}
                               order by id limit {limit} for update skip locked))
        returning id""";

    /** Skips locked rows, because they are about to take effect. The text of the last failure stays in the detail. */
    private static final String CANCEL = """
        update {schema}.unhandled
           set state = 'DEAD', due_at = null, claim = claim + 1,
               first_failure = coalesce(first_failure, clock_timestamp()), last_failure = clock_timestamp(),
               reason = 'cancelled', detail = ? || coalesce(' (after ' || reason || ': ' || detail || ')', ''),
               awaits_version_since = null
         where id = any(array(select id from {schema}.unhandled where state = 'RETRY' and id > ? and {filter}
                               order by id limit {limit} for update skip locked))
        returning id""";

    private final Database database;
    private final Schema schema;

    public PostgresRetries(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public List<WaitingMessage> list(UnhandledFilter filter, long after, int limit) {
        return database.ask(connection -> {
            var condition = FilterSql.of(filter);
            try (var statement = condition.prepare(connection, schema.in(LIST))) {
                statement.setLong(1, after);
                statement.setInt(condition.bind(statement, 2), limit);
                var waiting = new ArrayList<WaitingMessage>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) waiting.add(UnhandledColumns.waiting(rows));
                }
                return waiting;
            }
        });
    }

    @Override
    public Status status(UnhandledFilter filter) {
        return database.ask(connection -> {
            var condition = FilterSql.of(filter);
            try (var statement = condition.prepare(connection, schema.in(STATUS))) {
                condition.bind(statement, 1);
                try (var row = statement.executeQuery()) {
                    row.next();
                    return UnhandledColumns.status(row);
                }
            }
        });
    }

    @Override
    public int retryNow(UnhandledFilter filter) {
        return change(RETRY_NOW, filter, null);
    }

    @Override
    public int cancel(UnhandledFilter filter, String why) {
        return change(CANCEL, filter, StoredText.of(why));
    }

    private int change(String sql, UnhandledFilter filter, @Nullable String why) {
        var condition = FilterSql.of(filter);
        return DatabaseOutage.ask(() -> InSteps.change(database, (connection, after) -> {
            var statement = condition.prepare(connection, InSteps.sql(schema, sql));
            int first = 1;
            if (why != null) statement.setString(first++, why);
            statement.setLong(first, after);
            condition.bind(statement, first + 1);
            return statement;
        }));
    }
}
