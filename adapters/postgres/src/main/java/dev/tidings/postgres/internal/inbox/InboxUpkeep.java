package dev.tidings.postgres.internal.inbox;

import dev.tidings.internal.store.Inbox;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.LockWait;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the partitions of the inbox ahead of time, and drops them when no consumer needs them. */
public final class InboxUpkeep {

    private static final Logger log = LoggerFactory.getLogger(Inbox.class);

    /** Number of days after today that have a partition. */
    public static final int DAYS_AHEAD = 3;

    /**
     * Only one instance at a time maintains the inbox. The lock ends with the transaction, because a pooler may share
     * sessions.
     */
    private static final String LOCK = "select pg_try_advisory_xact_lock(hashtext('tidings inbox'), hashtext(?))";

    /** Not later than now: a publisher with a fast clock must not make the inbox forget too much. */
    private static final String NOTE_PROGRESS = """
        insert into {schema}.inbox_consumer as c (consumer, progress) values (?, least(?, clock_timestamp()))
        on conflict (consumer) do update
           set progress = greatest(c.progress, excluded.progress), updated_at = clock_timestamp()""";

    private static final String SLOWEST = "select min(progress) from {schema}.inbox_consumer";

    /**
     * Until a message is handled, the horizon depends on the time of the first start. So a message with a wrong time,
     * such as 1970, is refused from the beginning.
     */
    private static final String BEGIN_HORIZON = """
        update {schema}.inbox_horizon set forgotten_before = ? where forgotten_before = '-infinity'""";

    /** A copy of the schema without its rows lacks this one. */
    private static final String RESTORE_HORIZON = """
        insert into {schema}.inbox_horizon (singleton) select true where not exists (select from {schema}.inbox_horizon)
        on conflict do nothing returning singleton""";

    private static final String FORGET = "select {schema}.inbox_forget(?)";

    private static final String DROP_DAY = "select {schema}.inbox_drop_day(?, ?)";

    private static final String FORGET_REST = "select {schema}.inbox_forget_some(?)";

    /** Limits one round to ten million rows. The next round goes on. */
    private static final int MOST_STEPS = 1_000;

    private static final String PURGE_DISCARDED = "select {schema}.unhandled_purge(?)";

    private static final String FORGET_OPERATIONS = "select {schema}.operations_forget()";

    private static final String ADD_DAY = "select {schema}.inbox_add_day(?, ?)";

    /** A new partition takes over the rows of its day while all inserts wait. A busy day therefore stays where it is. */
    private static final String HAS_MANY_ROWS =
            "select from {schema}.inbox_rest where handled_at >= ? order by handled_at offset 10000 limit 1";

    private static final String TODAY = "select (clock_timestamp() at time zone 'UTC')::date";

    private final Database database;
    private final Schema schema;
    private final boolean changesPartitions;
    private final LockWait making = new LockWait();
    private final LockWait dropping = new LockWait();

    InboxUpkeep(Database database, Schema schema, boolean changesPartitions) {
        this.database = database;
        this.schema = schema;
        this.changesPartitions = changesPartitions;
    }

    /**
     * Uses small transactions. A change of partitions waits for transactions that use the table, and others queue
     * behind it. It therefore gives up soon, and the next call tries again.
     */
    void keep(Map<String, Instant> progress, Duration retention) throws SQLException {
        database.call(connection -> one(connection, schema.in(RESTORE_HORIZON), Boolean.class));
        for (var consumer : progress.entrySet()) noteProgress(consumer.getKey(), consumer.getValue());
        var today = database.call(connection -> one(connection, TODAY, LocalDate.class));
        if (today == null) throw new SQLException("the database did not return its date");
        for (int ahead = -1; ahead <= DAYS_AHEAD && making.isOver(); ahead++) addDay(today.plusDays(ahead));
        var slowest = database.call(connection -> one(connection, schema.in(SLOWEST), OffsetDateTime.class));
        if (slowest != null) forget(slowest.toInstant().minus(retention), retention);
        else beginHorizon(today.atStartOfDay(ZoneOffset.UTC).toInstant().minus(retention));
        purgeDiscarded(retention);
        database.call(connection -> one(connection, schema.in(FORGET_OPERATIONS), Integer.class));
    }

    private void noteProgress(String consumer, Instant newest) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(schema.in(NOTE_PROGRESS))) {
                statement.setString(1, consumer);
                SqlTimes.setTime(statement, 2, newest);
                return statement.executeUpdate();
            }
        });
    }

    private void addDay(LocalDate day) throws SQLException {
        if (!changesPartitions || database.call(connection -> exists(connection, day) || hasManyRows(connection, day)))
            return;
        alone(connection -> change(connection, ADD_DAY, day, making, "add the partition for " + day));
    }

    private boolean exists(Connection connection, LocalDate day) throws SQLException {
        try (var statement = connection.prepareStatement("select to_regclass(?) is not null")) {
            statement.setString(1, schema.name() + ".inbox_" + day.toString().replace("-", ""));
            try (var row = statement.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }

    private boolean hasManyRows(Connection connection, LocalDate day) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(HAS_MANY_ROWS))) {
            SqlTimes.setTime(statement, 1, day.atStartOfDay(ZoneOffset.UTC).toInstant());
            try (var row = statement.executeQuery()) {
                return row.next();
            }
        }
    }

    private void forget(Instant before, Duration retention) throws SQLException {
        // Whole days only: the rest of this day is still needed.
        var day = before.atOffset(ZoneOffset.UTC).toLocalDate().atStartOfDay().toInstant(ZoneOffset.UTC);
        var over = new ArrayList<String>();
        alone(connection -> over.addAll(over(connection, day)));
        forgetRest(retention);
        for (var name : over) {
            if (!changesPartitions || !dropping.isOver()) return;
            alone(connection -> change(connection, DROP_DAY, name, dropping, "drop " + name));
        }
    }

    private void forgetRest(Duration retention) throws SQLException {
        var forgotten = new AtomicInteger();
        for (int step = 0, before = -1; step < MOST_STEPS && forgotten.get() > before; step++) {
            before = forgotten.get();
            alone(connection -> forgotten.addAndGet(delete(connection, FORGET_REST, retention)));
        }
        if (forgotten.get() > 0) log.info("inbox: forgot old messages that have no partition: count={}", forgotten);
    }

    private List<String> over(Connection connection, Instant day) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(FORGET))) {
            SqlTimes.setTime(statement, 1, day);
            var names = new ArrayList<String>();
            try (var rows = statement.executeQuery()) {
                while (rows.next()) names.add(rows.getString(1));
            }
            return names;
        }
    }

    private void change(Connection connection, String sql, Object day, LockWait wait, String what) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(sql))) {
            statement.setObject(1, day);
            statement.setInt(2, wait.millis());
            try (var row = statement.executeQuery()) {
                if (row.next() && row.getBoolean(1)) {
                    wait.sufficed();
                    return;
                }
            }
        }
        log.info(
                "inbox: cannot {} now, trying again later; a transaction has locked the table for more than {} ms",
                what,
                wait.millis());
        wait.wasTooShort();
    }

    private int delete(Connection connection, String sql, Duration retention) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(sql))) {
            statement.setLong(1, retention.toMillis());
            try (var row = statement.executeQuery()) {
                return row.next() ? row.getInt(1) : 0;
            }
        }
    }

    private void beginHorizon(Instant before) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(schema.in(BEGIN_HORIZON))) {
                SqlTimes.setTime(statement, 1, before);
                return statement.executeUpdate();
            }
        });
    }

    private void purgeDiscarded(Duration retention) throws SQLException {
        alone(connection -> {
            int purged = delete(connection, PURGE_DISCARDED, retention);
            if (purged > 0) log.info("deleted records of discarded messages: count={} retention={}", purged, retention);
        });
    }

    private interface Change {
        void with(Connection connection) throws SQLException;
    }

    /** Does nothing if another instance is maintaining the inbox. */
    private void alone(Change change) throws SQLException {
        database.transact(connection -> {
            try (var statement = connection.prepareStatement(LOCK)) {
                statement.setString(1, schema.name());
                try (var row = statement.executeQuery()) {
                    if (!row.next() || !row.getBoolean(1)) return false;
                }
            }
            change.with(connection);
            return true;
        });
    }

    private static <T> @Nullable T one(Connection connection, String sql, Class<T> type) throws SQLException {
        try (var statement = connection.prepareStatement(sql);
                var row = statement.executeQuery()) {
            return row.next() ? row.getObject(1, type) : null;
        }
    }
}
