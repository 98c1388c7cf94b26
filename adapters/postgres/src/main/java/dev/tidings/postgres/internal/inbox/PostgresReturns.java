package dev.tidings.postgres.internal.inbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.ChainPlace;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.DeadLetterRecords;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.postgres.internal.due.DueFloor;
import dev.tidings.postgres.internal.due.PostgresDueWork;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.StoredProperties;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.store.Failure;
import java.net.URI;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The claims of stored messages, and the results of their attempts. */
public final class PostgresReturns implements Returns {

    private static final String CLAIM = """
        select id, claim, attempts, attempts - 1 - ended as deaths, queue, source, message_id, time, type, subject, correlation_id, blocks,
               publisher, stamp, replays > 0 as is_replayed,
               predecessor_id is not null and (reason is null or (reason in ('predecessor-missing', 'postponed') and replays = 0)) as is_overdue,
               exchange, routing_key, properties, coalesce(edited_body, body) as body,
               ceil(extract(epoch from clock_timestamp() - awaits_version_since) * 1000)::bigint as awaits_version_ms,
               {schema}.inbox_knows(queue, source, message_id) as handled
          from {schema}.unhandled_claim(?, ?, ?, ?, ?) order by came_at, id""";

    /** Number of blocked subjects that one call of {@code unhandled_promote} checks. */
    private static final int SUBJECTS = 20;

    /** The first parameter tells whether to call {@code unhandled_promote}. */
    private static final String DUE = """
        select looked_at, innocent, suspect, case when ? then {schema}.unhandled_promote(?, ?, ?) else '' end as subject
          from {schema}.unhandled_due(?, ?, ?)""";

    private static final String RENEW = "select {schema}.unhandled_renew(?, ?, ?)";

    private static final String RELEASE = "select {schema}.unhandled_release(?, ?)";

    private static final String FAILED = "select {schema}.unhandled_fail(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    /** Number of dead letters that one call checks. */
    private static final int LETTERS = 1_000;

    private static final String RECALL = "select recalled, last_id from {schema}.unhandled_recall(?, ?, ?, ?)";

    private static final String SETTLE = "select {schema}.unhandled_settle(?, ?)";

    /**
     * Keeps a record of a message whose id took effect with another time. It may be another message, which an earlier
     * release told apart by its time.
     */
    private static final String KEEP_RECORD = """
        with dead as (
            update {schema}.unhandled set state = 'DEAD', due_at = null, claim = claim + 1
             where id = ? and claim = ? and {schema}.inbox_lookup(queue, source, message_id, time) <> 'SEEN'
            returning id)
        select {schema}.unhandled_discard(id, 'a message with the same source and id has taken effect') from dead""";

    /** Each step is a transaction of its own, so that others wait for one step at most. */
    private static final String RETRY_NOW = "select * from {schema}.unhandled_retry_now(?, ?, ?, ?, ?, ?)";

    private static final int RETRIED_AT_A_STEP = 1_000;

    /** Limits the length of one call, because the caller also has to renew claims in time. */
    private static final int STEPS = 100;

    private final Database database;

    private final String claim;
    private final String due;
    private final String renew;
    private final String release;
    private final String failed;
    private final String recall;
    private final String settle;
    private final String keepRecord;
    private final String retryNow;
    private final Map<String, Place> places = new ConcurrentHashMap<>(); // by queue
    private final DueWork dueWork;

    public PostgresReturns(Database database, Schema schema) {
        this.database = database;
        this.dueWork = new PostgresDueWork(database, schema);
        this.claim = schema.in(CLAIM);
        this.due = schema.in(DUE);
        this.renew = schema.in(RENEW);
        this.release = schema.in(RELEASE);
        this.failed = schema.in(FAILED);
        this.recall = schema.in(RECALL);
        this.settle = schema.in(SETTLE);
        this.keepRecord = schema.in(KEEP_RECORD);
        this.retryNow = schema.in(RETRY_NOW);
    }

    /** The positions of the searches in a queue's rows. */
    private static final class Place {
        final DueFloor innocent = new DueFloor();
        final DueFloor suspect = new DueFloor();
        volatile String subject = ""; // the last blocked subject that was checked; empty at the end
    }

    @Override
    public Due claim(String queue, int limit, int suspects, Duration lease) throws SQLException {
        return database.call(connection -> {
            var next = next(connection, queue, places.computeIfAbsent(queue, any -> new Place()));
            var claims = new ArrayList<Claimed>();
            if (isNow(next.innocent()))
                claims.addAll(claim(connection, queue, false, limit, lease, next.innocentFrom()));
            if (isNow(next.suspect()))
                claims.addAll(claim(connection, queue, true, suspects, lease, next.suspectFrom()));
            return new Due(claims, next.earlier());
        });
    }

    @Override
    public Set<String> dueQueues(Set<String> queues, Duration within) throws SQLException {
        return dueWork.find(queues, Set.of(), within).queues();
    }

    /**
     * The time until the next message and the next suspected poison message are due (null if there is none), and the
     * due times at which the searches began.
     */
    private record Next(
            @Nullable Duration innocent, @Nullable Duration suspect, Instant innocentFrom, Instant suspectFrom) {
        @Nullable
        Duration earlier() {
            if (innocent == null || suspect == null) return innocent == null ? suspect : innocent;
            return innocent.compareTo(suspect) < 0 ? innocent : suspect;
        }
    }

    private static boolean isNow(@Nullable Duration until) {
        return until != null && until.isZero();
    }

    /** Begins a walk over blocked subjects when a search begins at the lowest time, and continues it with each call. */
    private Next next(Connection connection, String queue, Place place) throws SQLException {
        var innocents = place.innocent.look();
        var suspects = place.suspect.look();
        var subject = place.subject;
        try (var statement = connection.prepareStatement(due)) {
            statement.setBoolean(1, innocents.atAll() || !subject.isEmpty());
            statement.setString(2, queue);
            statement.setString(3, subject);
            statement.setInt(4, SUBJECTS);
            statement.setString(5, queue);
            SqlTimes.setTime(statement, 6, innocents.from());
            SqlTimes.setTime(statement, 7, suspects.from());
            try (var row = statement.executeQuery()) {
                row.next();
                place.subject = row.getString("subject");
                var now = requireNonNull(SqlTimes.instant(row, "looked_at"));
                var innocent = SqlTimes.instant(row, "innocent");
                var suspect = SqlTimes.instant(row, "suspect");
                place.innocent.found(innocents, now, innocent);
                place.suspect.found(suspects, now, suspect);
                return new Next(
                        DueFloor.until(innocent, now), DueFloor.until(suspect, now), innocents.from(), suspects.from());
            }
        }
    }

    private static @Nullable Duration millis(ResultSet row, String column) throws SQLException {
        long millis = row.getLong(column);
        return row.wasNull() ? null : Duration.ofMillis(Math.max(0, millis));
    }

    private List<Claimed> claim(
            Connection connection, String queue, boolean suspects, int limit, Duration lease, Instant from)
            throws SQLException {
        if (limit < 1) return List.of();
        try (var statement = connection.prepareStatement(claim)) {
            statement.setString(1, queue);
            statement.setBoolean(2, suspects);
            statement.setInt(3, limit);
            statement.setLong(4, lease.toMillis());
            SqlTimes.setTime(statement, 5, from);
            var claims = new ArrayList<Claimed>();
            try (var rows = statement.executeQuery()) {
                while (rows.next())
                    claims.add(new Claimed(
                            rows.getLong("id"),
                            rows.getLong("claim"),
                            message(rows),
                            rows.getInt("attempts"),
                            rows.getInt("deaths"),
                            rows.getBoolean("handled"),
                            millis(rows, "awaits_version_ms"),
                            rows.getBoolean("is_overdue"),
                            rows.getBoolean("is_replayed")));
            }
            return claims;
        }
    }

    static UnhandledMessage message(ResultSet row) throws SQLException {
        var incoming = new IncomingMessage(
                row.getString("queue"),
                row.getString("exchange"),
                row.getString("routing_key"),
                StoredProperties.read(row.getString("properties")),
                row.getBytes("body"));
        var id = row.getString("message_id");
        return new UnhandledMessage(
                incoming,
                id == null
                        ? null
                        : new InboxKey(
                                incoming.queue(),
                                URI.create(row.getString("source")),
                                id,
                                row.getObject("time", OffsetDateTime.class).toInstant()),
                row.getString("type"),
                row.getString("subject"),
                row.getString("correlation_id"),
                row.getBoolean("blocks"),
                new ChainPlace(row.getString("publisher"), row.getLong("stamp")));
    }

    @Override
    public void renew(Collection<Claimed> claims, Duration lease) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(renew)) {
                bindClaims(statement, connection, claims);
                statement.setLong(3, lease.toMillis());
                return statement.execute();
            }
        });
    }

    @Override
    public void release(Collection<Claimed> claims) throws SQLException {
        database.call(connection -> {
            try (var statement = connection.prepareStatement(release)) {
                bindClaims(statement, connection, claims);
                return statement.execute();
            }
        });
    }

    private static void bindClaims(PreparedStatement statement, Connection connection, Collection<Claimed> claims)
            throws SQLException {
        statement.setArray(1, SqlArrays.of(connection, "int8", claims, Claimed::id));
        statement.setArray(2, SqlArrays.of(connection, "int8", claims, Claimed::token));
    }

    @Override
    public boolean failed(Claimed claimed, Failure failure) throws SQLException {
        var state = KeptState.of(failure);
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(failed)) {
                int i = state.bindFailure(statement, state.bind(statement, 0));
                statement.setBoolean(++i, failure.awaitsVersion());
                statement.setLong(++i, claimed.id());
                statement.setLong(++i, claimed.token());
                return isTrue(statement);
            }
        });
    }

    @Override
    public DeadLetterRecords.Moved recall(String queue, Collection<String> types, long after) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(recall)) {
                statement.setString(1, queue);
                statement.setArray(2, SqlArrays.of(connection, "text", types, type -> type));
                statement.setLong(3, after);
                statement.setInt(4, LETTERS);
                try (var row = statement.executeQuery()) {
                    row.next();
                    return new DeadLetterRecords.Moved(row.getInt("recalled"), row.getObject("last_id", Long.class));
                }
            }
        });
    }

    @Override
    public boolean settle(Connection transaction, Claimed claimed) throws SQLException {
        return (claimed.handled() && end(transaction, keepRecord, claimed)) || end(transaction, settle, claimed);
    }

    private static boolean end(Connection transaction, String sql, Claimed claimed) throws SQLException {
        try (var statement = transaction.prepareStatement(sql)) {
            statement.setLong(1, claimed.id());
            statement.setLong(2, claimed.token());
            return isTrue(statement);
        }
    }

    private static boolean isTrue(PreparedStatement statement) throws SQLException {
        try (var row = statement.executeQuery()) {
            return row.next() && row.getBoolean(1);
        }
    }

    @Override
    public int retryNow(String queue, Duration failedWithin) throws SQLException {
        int all = 0;
        var step = new Step(0, RETRIED_AT_A_STEP, Instant.EPOCH, 0);
        for (int i = 0; i < STEPS && step.lookedAt() == RETRIED_AT_A_STEP; i++) {
            var last = step;
            step = database.call(connection -> retryNow(connection, queue, failedWithin, last));
            all += step.retried();
        }
        return all;
    }

    /** The end of a step: the last row that it checked, and the time when that row failed. */
    private record Step(int retried, int lookedAt, Instant failure, long id) {}

    private Step retryNow(Connection connection, String queue, Duration failedWithin, Step last) throws SQLException {
        try (var statement = connection.prepareStatement(retryNow)) {
            statement.setString(1, queue);
            statement.setLong(2, failedWithin.toMillis());
            statement.setString(3, Failure.RETRY_AFTER);
            SqlTimes.setTime(statement, 4, last.failure());
            statement.setLong(5, last.id());
            statement.setInt(6, RETRIED_AT_A_STEP);
            try (var row = statement.executeQuery()) {
                row.next();
                var failure = SqlTimes.instant(row, "last_failure");
                return new Step(
                        row.getInt("retried"),
                        row.getInt("looked_at"),
                        failure == null ? last.failure() : failure,
                        row.getLong("last_id"));
            }
        }
    }
}
