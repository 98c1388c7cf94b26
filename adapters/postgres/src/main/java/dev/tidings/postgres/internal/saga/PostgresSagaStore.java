package dev.tidings.postgres.internal.saga;

import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.postgres.internal.due.DueFloor;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.HeldWrites;
import dev.tidings.postgres.internal.jdbc.Jsonb;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.StoredText;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import java.net.URI;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Rows of {@code saga}, one for each instance. The transaction that advances a saga locks its row. */
public final class PostgresSagaStore implements SagaStore {

    private static final String BEGIN =
            "select {schema}.saga_begin(?, ?, ?, ?, ?, ?, ?::jsonb, ?::jsonb, ?, ?, ?, ?, ?, ?, ?, ?)";

    private static final String BEGUN = "select * from {schema}.saga_begun(?, ?, ?)";

    private static final String CONTEXT = "select context from {schema}.saga_find(?::uuid)";

    private static final String LOCK = "select * from {schema}.saga_lock(?, ?)";

    private static final String LOCK_ALL = "select * from {schema}.saga_lock_free(?::text[]::uuid[])";

    private static final String CHANGE =
            "select {schema}.saga_change(?, ?, ?, ?, ?, ?::jsonb, ?::jsonb, ?, ?, ?, ?, ?)";

    private static final String CHANGE_OR_FAIL = """
        select case when {schema}.saga_change(?, ?, ?, ?, ?, ?::jsonb, ?::jsonb, ?, ?, ?, ?, ?) then true
                    else {schema}.store_fail('a saga was changed by another transaction without its lock') end""";

    private static final String MAY_WAIT = "select {schema}.saga_may_wait(?, ?)";

    /** Returns the time of the search even if no saga is due. */
    private static final String DUE = """
        select s.id, s.due_at, statement_timestamp() as now
          from (select) one left join {schema}.saga_next(?, ?, ?, ?) s on true order by s.due_at""";

    private static final String PUT_OFF = "select {schema}.saga_put_off(?, ?, ?)";

    /** Jumps from one version to the next in the index, because there may be millions of instances. */
    private static final String UNENDED = """
        with recursive unended as (
            (select name, version from {schema}.saga
              where status in ('RUNNING', 'COMPENSATING', 'STUCK') order by name, version limit 1)
            union all
            select next.name, next.version
              from unended u
             cross join lateral (select s.name, s.version from {schema}.saga s
                                  where s.status in ('RUNNING', 'COMPENSATING', 'STUCK')
                                    and (s.name, s.version) > (u.name, u.version)
                                  order by s.name, s.version limit 1) next)
        select u.name, u.version,
               (select count(*) from (select from {schema}.saga s
                                       where s.status in ('RUNNING', 'COMPENSATING', 'STUCK')
                                         and s.name = u.name and s.version = u.version limit 1000) counted)
          from unended u order by u.name, u.version""";

    /** Selects the oldest and the newest instances. Ids rise with the time of the start. */
    private static final String SAMPLES = """
        (select * from {schema}.saga
          where name = ? and version = ? and status in ('RUNNING', 'COMPENSATING', 'STUCK') order by id limit ?)
        union all
        (select * from {schema}.saga
          where name = ? and version = ? and status in ('RUNNING', 'COMPENSATING', 'STUCK') order by id desc limit ?)""";

    private final Database database;
    private final String begin;
    private final String begun;
    private final String context;
    private final String lock;
    private final String lockAll;
    private final String change;
    private final String changeOrFail;
    private final String mayWait;
    private final String due;
    private final String putOff;
    private final String unended;
    private final Map<Set<Definition>, DueFloor> floors = new ConcurrentHashMap<>();
    private final String samples;
    private final SagaTimerRows timers;

    public PostgresSagaStore(Database database, Schema schema) {
        this.database = database;
        this.begin = schema.in(BEGIN);
        this.begun = schema.in(BEGUN);
        this.context = schema.in(CONTEXT);
        this.lock = schema.in(LOCK);
        this.lockAll = schema.in(LOCK_ALL);
        this.change = schema.in(CHANGE);
        this.changeOrFail = schema.in(CHANGE_OR_FAIL);
        this.mayWait = schema.in(MAY_WAIT);
        this.due = schema.in(DUE);
        this.putOff = schema.in(PUT_OFF);
        this.unended = schema.in(UNENDED);
        this.samples = schema.in(SAMPLES);
        this.timers = new SagaTimerRows(schema);
    }

    @Override
    public boolean begin(Connection transaction, KeptSaga saga, @Nullable Entry entry, Origin origin)
            throws SQLException {
        try (var statement = transaction.prepareStatement(begin)) {
            int i = 0;
            statement.setObject(++i, saga.id());
            statement.setString(++i, saga.name());
            statement.setInt(++i, saga.version());
            statement.setString(++i, saga.key());
            i = bindProgress(statement, i, saga);
            statement.setString(++i, saga.correlationId());
            i = bindCause(statement, i, entry);
            statement.setString(++i, entry == null ? null : entry.steps());
            statement.setString(++i, origin.context());
            statement.setString(++i, origin.tenant());
            statement.setLong(++i, origin.stateHash());
            return isTrue(statement);
        }
    }

    @Override
    public @Nullable Begun begun(Connection transaction, String name, String key, String tenant) throws SQLException {
        try (var statement = transaction.prepareStatement(begun)) {
            statement.setString(1, name);
            statement.setString(2, key);
            statement.setString(3, tenant);
            try (var row = statement.executeQuery()) {
                if (!row.next()) return null;
                return new Begun(
                        row.getObject("id", UUID.class),
                        SagaStatus.valueOf(row.getString("status")),
                        row.getString("event_id"),
                        row.getLong("state_hash"));
            }
        }
    }

    @Override
    public @Nullable String context(Connection transaction, UUID id) throws SQLException {
        try (var statement = transaction.prepareStatement(context)) {
            statement.setObject(1, id);
            try (var row = statement.executeQuery()) {
                return row.next() ? row.getString(1) : null;
            }
        }
    }

    @Override
    public boolean change(Connection transaction, KeptSaga saga, @Nullable Entry entry) throws SQLException {
        return change(transaction, saga, entry, false);
    }

    @Override
    public boolean applyRequest(Connection transaction, KeptSaga saga, @Nullable Entry entry) throws SQLException {
        return change(transaction, saga, entry, true);
    }

    private boolean change(Connection transaction, KeptSaga saga, @Nullable Entry entry, boolean heard)
            throws SQLException {
        HeldWrites.Binding binding = (statement, before) -> {
            int i = before;
            statement.setObject(++i, saga.id());
            statement.setLong(++i, saga.revision());
            statement.setBoolean(++i, heard);
            i = bindCause(statement, bindProgress(statement, i, saga), entry);
            statement.setString(
                    ++i,
                    entry == null || entry.from() == null ? null : entry.from().name());
            statement.setString(++i, entry == null ? null : entry.steps());
            return i;
        };
        var held = HeldWrites.of(transaction);
        if (held != null) {
            held.add(changeOrFail, binding, () -> "cannot store saga " + saga.id());
            return true;
        }
        try (var statement = transaction.prepareStatement(change)) {
            var unused = binding.bind(statement, 0);
            return isTrue(statement);
        }
    }

    private static int bindProgress(PreparedStatement statement, int before, KeptSaga saga) throws SQLException {
        int i = before;
        statement.setString(++i, saga.status().name());
        statement.setString(++i, StoredText.orNull(saga.progress().why()));
        statement.setString(++i, Jsonb.write(saga.state(), "the state of saga " + saga.name()));
        statement.setString(++i, StoredProgress.write(saga.progress()));
        var due = saga.due();
        if (due == null) statement.setNull(++i, Types.TIMESTAMP_WITH_TIMEZONE);
        else SqlTimes.setTime(statement, ++i, due);
        return i;
    }

    private static int bindCause(PreparedStatement statement, int before, @Nullable Entry entry) throws SQLException {
        int i = before;
        statement.setString(++i, entry == null ? null : entry.cause());
        statement.setString(++i, entry == null ? null : entry.causeId());
        return i;
    }

    private static boolean isTrue(PreparedStatement statement) throws SQLException {
        try (var row = statement.executeQuery()) {
            return row.next() && row.getBoolean(1);
        }
    }

    @Override
    public @Nullable Locked lock(Connection transaction, UUID id) throws SQLException {
        return lock(transaction, id, false);
    }

    @Override
    public @Nullable Locked lockIfFree(Connection transaction, UUID id) throws SQLException {
        return lock(transaction, id, true);
    }

    private @Nullable Locked lock(Connection transaction, UUID id, boolean skipsLocked) throws SQLException {
        try (var statement = transaction.prepareStatement(lock)) {
            statement.setObject(1, id);
            statement.setBoolean(2, skipsLocked);
            try (var row = statement.executeQuery()) {
                return row.next() ? locked(row) : null;
            }
        }
    }

    @Override
    public List<Locked> lockAllFree(Connection transaction, List<UUID> ids) throws SQLException {
        try (var statement = transaction.prepareStatement(lockAll)) {
            statement.setArray(1, SqlArrays.of(transaction, "text", ids, id -> id));
            try (var rows = statement.executeQuery()) {
                var all = new ArrayList<Locked>();
                while (rows.next()) all.add(locked(rows));
                return all;
            }
        }
    }

    private static Locked locked(ResultSet row) throws SQLException {
        var asked = row.getString("request");
        return new Locked(
                saga(row),
                asked == null ? null : new Asked(SagaRequest.valueOf(asked), row.getString("request_reason")));
    }

    static KeptSaga saga(ResultSet row) throws SQLException {
        return new KeptSaga(
                row.getObject("id", UUID.class),
                row.getString("name"),
                row.getInt("version"),
                row.getString("key"),
                SagaStatus.valueOf(row.getString("status")),
                Jsonb.read(row.getString("state")),
                StoredProgress.read(row.getString("progress")),
                SqlTimes.instant(row, "due_at"),
                row.getString("correlation_id"),
                row.getLong("revision"));
    }

    @Override
    public boolean mayWait(Connection transaction, URI source, String messageId) throws SQLException {
        try (var statement = transaction.prepareStatement(mayWait)) {
            statement.setString(1, source.toString());
            statement.setString(2, messageId);
            return isTrue(statement);
        }
    }

    @Override
    public Set<String> whichMayWait(Connection transaction, URI source, Collection<String> messageIds)
            throws SQLException {
        return timers.waiting(transaction, source, messageIds);
    }

    @Override
    public List<Timers> timers(Connection transaction, Collection<UUID> ids) throws SQLException {
        return timers.read(transaction, ids);
    }

    @Override
    public int changeTimers(Connection transaction, Collection<Timers> changed) throws SQLException {
        return timers.change(transaction, changed);
    }

    @Override
    public Due due(Collection<Definition> definitions, int limit) throws SQLException {
        return database.call(connection -> {
            var floor = floors.computeIfAbsent(Set.copyOf(definitions), any -> new DueFloor());
            var look = floor.look();
            try (var statement = connection.prepareStatement(due)) {
                statement.setArray(1, SqlArrays.of(connection, "text", definitions, Definition::name));
                statement.setArray(2, SqlArrays.of(connection, "int4", definitions, Definition::version));
                SqlTimes.setTime(statement, 3, look.from());
                statement.setInt(4, limit);
                try (var rows = statement.executeQuery()) {
                    return due(rows, floor, look);
                }
            }
        });
    }

    private static Due due(ResultSet rows, DueFloor floor, DueFloor.Look look) throws SQLException {
        var now = Instant.EPOCH;
        Instant first = null;
        var ids = new ArrayList<UUID>();
        Duration untilNext = null;
        while (rows.next()) {
            now = rows.getObject("now", OffsetDateTime.class).toInstant();
            var due = SqlTimes.instant(rows, "due_at");
            if (first == null) first = due;
            if (due == null) break;
            if (due.isAfter(now)) {
                untilNext = Duration.between(now, due);
                break;
            }
            ids.add(rows.getObject("id", UUID.class));
        }
        floor.found(look, now, first);
        return new Due(ids, now, untilNext);
    }

    @Override
    public void putOff(UUID id, Duration pause, String why) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(putOff)) {
                statement.setObject(1, id);
                statement.setLong(2, pause.toMillis());
                statement.setString(3, StoredText.of(why));
                return statement.execute();
            }
        });
    }

    @Override
    public List<Unended> unended() throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(unended);
                    var rows = statement.executeQuery()) {
                var all = new ArrayList<Unended>();
                while (rows.next()) all.add(new Unended(rows.getString(1), rows.getInt(2), rows.getLong(3)));
                return all;
            }
        });
    }

    @Override
    public List<KeptSaga> samples(Definition definition, int limit) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(samples)) {
                int i = 0;
                for (int end = 0; end < 2; end++) {
                    statement.setString(++i, definition.name());
                    statement.setInt(++i, definition.version());
                    statement.setInt(++i, limit);
                }
                try (var rows = statement.executeQuery()) {
                    var all = new ArrayList<KeptSaga>();
                    while (rows.next()) all.add(saga(rows));
                    return all;
                }
            }
        });
    }
}
