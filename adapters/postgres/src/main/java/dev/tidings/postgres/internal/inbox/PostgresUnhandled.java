package dev.tidings.postgres.internal.inbox;

import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.FollowerRecords.Follower;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.UnhandledMessage;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sequences;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.Statements;
import dev.tidings.postgres.internal.jdbc.StoredProperties;
import dev.tidings.postgres.internal.jdbc.StoredText;
import dev.tidings.spi.store.Failure;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The storage of messages that have not taken effect, in {@code unhandled}. */
public final class PostgresUnhandled implements UnhandledMessages {

    /**
     * Ignores a message that is stored already, or that has taken effect through another copy. Its tokens begin at
     * random, because a promoted standby may draw the id of a lost row, whose claim an instance still holds.
     */
    private static final String STORE = """
        insert into {schema}.unhandled
               (state, due_at, attempts, ended, first_failure, last_failure, awaits_version_since, reason, detail, exception, stack,
                queue, source, message_id, time, type, subject, correlation_id, blocks,
                exchange, routing_key, properties, body, publisher, stamp, predecessor_id, waits_until, claim)
        select ?, clock_timestamp() + ? * interval '1 ms', ?, ?, ?::timestamptz, ?::timestamptz, ?::timestamptz, ?, ?, ?, ?,
               ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?::jsonb, ?, ?,
               coalesce(nullif(?, 0), {schema}.unhandled_last_stamp(?, ?), 0),
               awaited.id, case when awaited.id is not null then clock_timestamp() + ? * interval '1 ms' end,
               (random() * 2 ^ 52)::bigint
          from (select case when {schema}.unhandled_must_await(?, ?, ?, ?, ?) then ? end as id offset 0) awaited

         where not {schema}.inbox_knows(?, ?, ?)
        on conflict (queue, source, message_id) do nothing""";

    private static final String NEXT = "select {schema}.unhandled_next(?, ?, 0)";

    /** Only once, so that the deaths of a poison message are counted afterwards. */
    private static final String TAKE_OVER = """
            update {schema}.unhandled
               set due_at = clock_timestamp() + ? * interval '1 ms', claim = claim + 1, attempts = attempts + 1,
                   ended = attempts
             where queue = ? and source = ? and message_id = ? and not blocks and reason is null and attempts <= 1
               and not {schema}.inbox_knows(queue, source, message_id)
            returning id, claim, attempts""";

    /**
     * A body that nobody could read does not prove that another body with its id is a duplicate. A dead letter without a
     * body goes.
     */
    private static final String FREE_ID = """
        with letter as (
            select id, state = 'DEAD' and reason = 'body-gone' as goes from {schema}.unhandled
             where queue = ? and source = ? and message_id = ? and body <> ? and due_at is null
               and (reason in ('invalid-data', 'malformed', 'too-large', 'too-deep') or state = 'DEAD' and reason = 'body-gone')
               for update),
        gone as (delete from {schema}.unhandled where id = (select id from letter where goes)),
        freed as (update {schema}.unhandled set source = null, message_id = null, time = null, blocks = false
                   where id = (select id from letter where not goes))
        select from letter""";

    private static final String FIND =
            "select * from {schema}.unhandled where queue = ? and source = ? and message_id = ?";

    private static final String LOCK_ALL = "select {schema}.lock_subject(?, s) from unnest(?::text[]) s";
    private static final String AFTER_FETCH = "select {schema}.unhandled_fetched(?, ?)";

    /** With this lock, ids of a subject rise in the order of the commits. */
    private static final String ALONE = "select {schema}.lock_subject(?, ?)";

    private static final String IS_BLOCKED =
            "select {schema}.unhandled_before(?, ?, ?, %1$d, %1$d) is not null".formatted(Long.MAX_VALUE);

    private final Database database;
    private final Schema schema;
    private final Sequences sequences;
    private final String store;
    private final String storeAll;
    private final String next;
    private final String takeOver;
    private final String freeId;
    private final String alone;
    private final String isBlocked;

    public PostgresUnhandled(Database database, Schema schema, Sequences sequences) {
        this.database = database;
        this.schema = schema;
        this.sequences = sequences;
        this.store = schema.in(STORE + " returning id, claim");
        this.storeAll = schema.in(STORE);
        this.next = schema.in(NEXT);
        this.takeOver = schema.in(TAKE_OVER);
        this.freeId = schema.in(FREE_ID);
        this.alone = schema.in(ALONE);
        this.isBlocked = schema.in(IS_BLOCKED);
    }

    @Override
    public void store(UnhandledMessage message, Failure failure) throws SQLException {
        inOrder(message, connection -> insert(connection, message, KeptState.of(failure)));
    }

    @Override
    public @Nullable Claimed begin(UnhandledMessage message, Duration lease) throws SQLException {
        return inOrder(message, connection -> insert(connection, message, KeptState.begun(lease)));
    }

    @Override
    public @Nullable Claimed takeOver(UnhandledMessage message, Duration lease) throws SQLException {
        return database.<@Nullable Claimed>call(connection -> {
            try (var statement = connection.prepareStatement(takeOver)) {
                statement.setLong(1, lease.toMillis());
                bindKey(statement, 1, message);
                try (var row = statement.executeQuery()) {
                    return row.next()
                            ? new Claimed(row.getLong(1), row.getLong(2), message, row.getInt(3), 0, false, null)
                            : null;
                }
            }
        });
    }

    @Override
    public boolean waitBehind(UnhandledMessage message) throws SQLException {
        return inOrder(message, connection -> {
            if (!isBlocked(connection, message)) return false;
            insert(connection, message, KeptState.behind());
            return true;
        });
    }

    /** See {@link FollowerRecords#store}. */
    boolean storeFollowers(List<Follower> followers) throws SQLException {
        var first = followers.getFirst().message();
        return inOrder(first, connection -> {
            sequences.beforeDrawing(connection);
            try (var statement = connection.prepareStatement(storeAll)) {
                for (var each : followers) {
                    bind(statement, each, KeptState.behind());
                    statement.addBatch();
                }
                statement.executeBatch();
            }
            try (var statement = connection.prepareStatement(next)) {
                bindSubject(statement, first);
                try (var row = statement.executeQuery()) {
                    return row.next() && row.getBoolean(1);
                }
            }
        });
    }

    /** See {@link FollowerRecords#storeFetched}. It locks the subjects in their order, so that two calls cannot deadlock. */
    void storeFetched(List<FollowerRecords.Fetched> messages) throws SQLException {
        var queue = messages.getFirst().follower().message().queue();
        var subjects = messages.stream()
                .map(each -> each.follower().message())
                .filter(UnhandledMessage::blocks)
                .map(each -> StoredText.orNull(each.subject()))
                .distinct()
                .sorted()
                .toArray(String[]::new);
        database.transact(connection -> {
            forSubjects(connection, LOCK_ALL, queue, subjects);
            sequences.beforeDrawing(connection);
            try (var statement = connection.prepareStatement(storeAll)) {
                for (var each : messages) {
                    bind(statement, each.follower(), KeptState.of(each));
                    statement.addBatch();
                }
                statement.executeBatch();
            }
            return forSubjects(connection, AFTER_FETCH, queue, subjects);
        });
    }

    private boolean forSubjects(Connection connection, String sql, String queue, Object subjects) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(sql))) {
            statement.setString(1, queue);
            statement.setObject(2, subjects);
            return statement.execute();
        }
    }

    @Override
    public boolean freeIdFor(UnhandledMessage corrected) throws SQLException {
        return database.call(connection -> freeId(connection, corrected));
    }

    @Override
    public @Nullable UnhandledMessage find(InboxKey key) throws SQLException {
        var found = Statements.rows(
                database,
                schema.in(FIND),
                PostgresReturns::message,
                key.consumer(),
                key.source().toString(),
                key.id());
        return found.isEmpty() ? null : found.getFirst();
    }

    private boolean freeId(Connection connection, UnhandledMessage corrected) throws SQLException {
        try (var statement = connection.prepareStatement(freeId)) {
            statement.setBytes(
                    bindKey(statement, 0, corrected) + 1, corrected.incoming().body());
            try (var letter = statement.executeQuery()) {
                return letter.next();
            }
        }
    }

    /** Serializes the work for one subject, if its order matters. */
    private <R extends @Nullable Object> R inOrder(UnhandledMessage message, Database.Work<R> work)
            throws SQLException {
        if (!message.blocks()) return database.call(work);
        return database.transact(connection -> {
            try (var statement = connection.prepareStatement(alone)) {
                bindSubject(statement, message);
                statement.execute();
            }
            return work.with(connection);
        });
    }

    private boolean isBlocked(Connection connection, UnhandledMessage message) throws SQLException {
        try (var statement = connection.prepareStatement(isBlocked)) {
            bindSubject(statement, message);
            statement.setString(3, message.place().publisher());
            try (var row = statement.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }

    private static void bindSubject(PreparedStatement statement, UnhandledMessage message) throws SQLException {
        statement.setString(1, message.queue());
        statement.setString(2, message.subject());
    }

    /** @return the new row as the claim of a first attempt; null if it is stored already, or has taken effect */
    private @Nullable Claimed insert(Connection connection, UnhandledMessage message, KeptState state)
            throws SQLException {
        sequences.beforeDrawing(connection);
        try (var statement = connection.prepareStatement(store)) {
            bind(statement, new Follower(message, null, Duration.ZERO), state);
            try (var row = statement.executeQuery()) {
                if (row.next()) return new Claimed(row.getLong(1), row.getLong(2), message, 1, 0, false, null);
            }
        }
        return freeId(connection, message) ? insert(connection, message, state) : null;
    }

    private static void bind(PreparedStatement statement, Follower follower, KeptState state) throws SQLException {
        int i = state.bind(statement, 0);
        var failure = state.failure();
        var failedNow = failure == null ? null : "now";
        statement.setString(++i, failedNow);
        statement.setString(++i, failedNow);
        statement.setString(++i, failure != null && failure.awaitsVersion() ? "now" : null);
        i = state.bindFailure(statement, i);
        i = bindMessage(statement, i, follower.message());
        i = bindPlace(statement, i, follower);
        bindKey(statement, i, follower.message());
    }

    private static int bindPlace(PreparedStatement statement, int before, Follower follower) throws SQLException {
        var message = follower.message();
        var subject = message.blocks() ? StoredText.orNull(message.subject()) : null;
        var predecessor = follower.predecessor();
        var awaited = predecessor == null ? null : predecessor.id();
        int i = before;
        statement.setString(++i, message.place().publisher());
        statement.setLong(++i, message.place().stamp());
        statement.setString(++i, message.queue());
        statement.setString(++i, subject);
        statement.setLong(++i, follower.patience().toMillis());
        statement.setString(++i, message.queue());
        statement.setString(++i, message.place().publisher());
        statement.setString(++i, subject);
        statement.setString(++i, awaited);
        statement.setLong(++i, predecessor == null ? 0 : predecessor.stamp());
        statement.setString(++i, awaited);
        return i;
    }

    private static int bindMessage(PreparedStatement statement, int before, UnhandledMessage message)
            throws SQLException {
        int i = bindKey(statement, before, message);
        var key = message.key();
        if (key == null) statement.setNull(++i, Types.TIMESTAMP_WITH_TIMEZONE);
        else SqlTimes.setTime(statement, ++i, key.time());
        var incoming = message.incoming();
        statement.setString(++i, StoredText.orNull(message.type()));
        statement.setString(++i, StoredText.orNull(message.subject()));
        statement.setString(++i, StoredText.orNull(message.correlationId()));
        statement.setBoolean(++i, message.blocks());
        statement.setString(++i, StoredText.of(incoming.exchange()));
        statement.setString(++i, StoredText.of(incoming.routingKey()));
        statement.setString(++i, StoredProperties.write(incoming.properties()));
        statement.setBytes(++i, incoming.body());
        return i;
    }

    private static int bindKey(PreparedStatement statement, int before, UnhandledMessage message) throws SQLException {
        int i = before;
        var key = message.key();
        statement.setString(++i, message.queue());
        statement.setString(++i, key == null ? null : key.source().toString());
        statement.setString(++i, key == null ? null : key.id());
        return i;
    }
}
