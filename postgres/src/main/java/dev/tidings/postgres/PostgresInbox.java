package dev.tidings.postgres;

import dev.tidings.spi.store.DeduplicationResult;
import dev.tidings.spi.store.Inbox;
import dev.tidings.spi.store.InboxKey;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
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

/**
 * The inbox: one partition for each day of the messages' own times. Tidings creates partitions ahead of time, and drops
 * them when no consumer needs them.
 */
final class PostgresInbox implements Inbox {

    private static final Logger log = LoggerFactory.getLogger(Inbox.class);

    /** Number of days after today that have a partition. */
    static final int DAYS_AHEAD = 3;

    /** The error of an insert that waited for {@code inbox_rest} while its day got a partition. */
    private static final String MEANWHILE_ANOTHER_PARTITION = "23514";

    /** Tells the caller to retry. */
    private static final String SERIALIZATION_FAILURE = "40001";

    /** For the usual case: one message that needs no search. */
    private static final String LOOK = "select {schema}.inbox_lookup(?, ?, ?, ?, ?)";

    private static final String SEARCH = """
        select case when {schema}.inbox_knows(k.consumer, k.source, k.id) then 'SEEN'
                    else {schema}.inbox_lookup(k.consumer, k.source, k.id, k.time, k.subject) end
          from (values (?::text, ?::text, ?::text, ?::timestamptz, ?::text)) k(consumer, source, id, time, subject)""";

    private static final String LOOK_FOR_ALL = """
        select case when k.search and {schema}.inbox_knows(k.consumer, k.source, k.id) then 'SEEN'
                    else {schema}.inbox_lookup(k.consumer, k.source, k.id, k.time, k.subject) end
          from unnest(?::text[], ?::text[], ?::text[], ?::timestamptz[], ?::text[], ?::boolean[])
               with ordinality k(consumer, source, id, time, subject, search, ord)
         order by k.ord""";

    /** If another transaction is inserting the same key, this waits for its end. */
    private static final String ADD = """
        insert into {schema}.inbox (consumer, source, id, time) values (?, ?, ?, ?) on conflict do nothing""";

    /** Inserts in the order of the key. In different orders, two transactions with the same messages would deadlock. */
    private static final String ADD_ALL = """
        insert into {schema}.inbox (consumer, source, id, time)
        select k.consumer, k.source, k.id, k.time
          from unnest(?::text[], ?::text[], ?::text[], ?::timestamptz[]) k(consumer, source, id, time)
         order by k.consumer, k.source, k.id, k.time
        on conflict do nothing""";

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

    private static final String TODAY = "select (clock_timestamp() at time zone 'UTC')::date";

    private final Database database;
    private final Schema schema;
    private final String look;
    private final String search;
    private final String lookForAll;
    private final String add;
    private final String addAll;
    private final LockWait making = new LockWait();
    private final LockWait dropping = new LockWait();

    PostgresInbox(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
        this.look = schema.in(LOOK);
        this.search = schema.in(SEARCH);
        this.lookForAll = schema.in(LOOK_FOR_ALL);
        this.add = schema.in(ADD);
        this.addAll = schema.in(ADD_ALL);
    }

    @Override
    public List<DeduplicationResult> look(List<Sought> messages) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(statementFor(messages))) {
                bind(statement, connection, messages);
                var sightings = new ArrayList<DeduplicationResult>(messages.size());
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) sightings.add(DeduplicationResult.valueOf(rows.getString(1)));
                }
                return sightings;
            }
        });
    }

    private String statementFor(List<Sought> messages) {
        if (messages.size() != 1) return lookForAll;
        return InboxRows.needsSearch(messages.getFirst().key()) ? search : look;
    }

    private static void bind(PreparedStatement statement, Connection connection, List<Sought> messages)
            throws SQLException {
        if (messages.size() == 1) {
            bindOne(statement, messages.getFirst().key());
            statement.setString(5, messages.getFirst().subject());
        } else {
            bindAll(statement, connection, messages.stream().map(Sought::key).toList());
            statement.setArray(5, SqlArrays.of(connection, "text", messages, Sought::subject));
            statement.setArray(
                    6, SqlArrays.of(connection, "bool", messages, each -> InboxRows.needsSearch(each.key())));
        }
    }

    @Override
    public boolean add(Connection transaction, List<InboxKey> keys) throws SQLException {
        var rows = new ArrayList<InboxKey>(keys.size());
        for (var key : keys) rows.addAll(InboxRows.of(key));
        try (var statement = transaction.prepareStatement(rows.size() == 1 ? add : addAll)) {
            if (rows.size() == 1) bindOne(statement, rows.getFirst());
            else bindAll(statement, transaction, rows);
            return statement.executeUpdate() == rows.size();
        } catch (SQLException e) {
            throw MEANWHILE_ANOTHER_PARTITION.equals(e.getSQLState())
                    ? new SQLTransactionRollbackException(
                            "the inbox has just got a new partition", SERIALIZATION_FAILURE, e)
                    : e;
        }
    }

    private static void bindOne(PreparedStatement statement, InboxKey key) throws SQLException {
        statement.setString(1, key.consumer());
        statement.setString(2, key.source().toString());
        statement.setString(3, key.id());
        PostgresOutbox.setTime(statement, 4, key.time());
    }

    private static void bindAll(PreparedStatement statement, Connection connection, List<InboxKey> keys)
            throws SQLException {
        statement.setArray(1, SqlArrays.of(connection, "text", keys, InboxKey::consumer));
        statement.setArray(2, SqlArrays.of(connection, "text", keys, InboxKey::source));
        statement.setArray(3, SqlArrays.of(connection, "text", keys, InboxKey::id));
        statement.setArray(4, SqlArrays.of(connection, "timestamptz", keys, key -> SqlArrays.time(key.time())));
    }

    /**
     * Uses small transactions. A change of partitions waits for transactions that use the table, and others queue
     * behind it. It therefore gives up soon, and the next call tries again.
     */
    @Override
    public void keep(Map<String, Instant> progress, Duration retention) throws SQLException {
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
                PostgresOutbox.setTime(statement, 2, newest);
                return statement.executeUpdate();
            }
        });
    }

    private void addDay(LocalDate day) throws SQLException {
        if (database.call(connection -> exists(connection, day))) return;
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

    private void forget(Instant before, Duration retention) throws SQLException {
        // Whole days only: the rest of this day is still needed.
        var day = before.atOffset(ZoneOffset.UTC).toLocalDate().atStartOfDay().toInstant(ZoneOffset.UTC);
        var over = new ArrayList<String>();
        alone(connection -> over.addAll(over(connection, day)));
        forgetRest(retention);
        for (var name : over) {
            if (!dropping.isOver()) return;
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
            PostgresOutbox.setTime(statement, 1, day);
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
                PostgresOutbox.setTime(statement, 1, before);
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
