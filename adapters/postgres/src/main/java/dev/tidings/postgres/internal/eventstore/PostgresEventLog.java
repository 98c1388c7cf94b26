package dev.tidings.postgres.internal.eventstore;

import dev.tidings.UnavailableException;
import dev.tidings.UnconfirmedException;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.Appended;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.internal.store.EventLog.Page;
import dev.tidings.internal.store.EventLog.StreamState;
import dev.tidings.internal.store.EventLog.TagQuery;
import dev.tidings.internal.store.ProjectionLog.Shard;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sequences;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Rows of {@code event}. */
public final class PostgresEventLog implements EventLog {

    private static final long ANY = -1;
    private static final long EXISTS = -2;

    private static final String APPEND =
            "select version, conflict from {schema}.event_append(?, ?, ?, ?, ?, ?, ?, ?, ?::timestamptz[], ?, ?, ?)";

    private static final String APPEND_ONE = "select {schema}.event_append_one(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    /**
     * Does the same as {@link #APPEND} for one event. The server makes the arrays, which costs much less than in the
     * driver.
     */
    private static final String APPEND_ARRAYS_OF_ONE = """
        select version, conflict from {schema}.event_append(?, ?, ?, ?, array[?], array[?], array[?], array[?], array[?],
                                                            array[?], array[?::text], array[?])""";

    private static final String APPEND_TAGGED = """
        select version, conflict from {schema}.event_append_tagged(?, ?, ?, ?, ?, ?, ?, ?, ?::timestamptz[], ?, ?, ?, ?, ?)""";

    private static final String LOCK = "select from {schema}.event_stream where type = ? and id = ? for update";

    private static final String READ_TAGGED = "{schema}.event_read_tagged(?, ?, ?, ?, ?)";

    private static final String STATE =
            "select version, state, probe from {schema}.event_state where stream_type = ? and stream_id = ? and shape = ?";

    private static final String KEEP = """
        insert into {schema}.event_state (stream_type, stream_id, version, shape, state, probe) values (?, ?, ?, ?, ?, ?)
        on conflict (stream_type, stream_id)
        do update set version = excluded.version, shape = excluded.shape, state = excluded.state, probe = excluded.probe""";

    private static final String READ = "{schema}.event_read(?, ?, ?, ?)";

    private static final String HORIZON = "select {schema}.event_horizon()";

    private static final String NEXT = "{schema}.event_next(?::text[], ?, ?, ?, ?, ?)";

    private final Database database;
    private final Sequences sequences;
    private final Schema schema;
    private final String append;
    private final String appendOne;
    private final String appendArraysOfOne;
    private final EventPages ofStream;
    private final EventPages ofTags;
    private final String horizon;
    private final EventPages ofAll;

    public PostgresEventLog(Database database, Schema schema, Sequences sequences) {
        this.database = database;
        this.sequences = sequences;
        this.schema = schema;
        this.append = schema.in(APPEND);
        this.appendOne = schema.in(APPEND_ONE);
        this.appendArraysOfOne = schema.in(APPEND_ARRAYS_OF_ONE);
        this.ofStream = new EventPages(schema.in(READ));
        this.ofTags = new EventPages(schema.in(READ_TAGGED));
        this.horizon = schema.in(HORIZON);
        this.ofAll = new EventPages(schema.in(NEXT));
    }

    @Override
    public Appended append(Connection transaction, Append append) throws SQLException {
        sequences.beforeDrawing(transaction);
        var events = append.events();
        boolean hasTags = events.stream().anyMatch(event -> !event.tags().isEmpty());
        boolean isOne = events.size() == 1 && !hasTags;
        if (isOne && append.id() == null && !(append.expected() instanceof ExpectedVersion.Exists)) {
            long version = appendOne(transaction, append);
            if (version > 0) return new Appended.Stored(version);
        }
        var sql = hasTags ? schema.in(APPEND_TAGGED) : isOne ? appendArraysOfOne : this.append;
        try (var statement = transaction.prepareStatement(sql)) {
            int i = 0;
            statement.setString(++i, append.id());
            statement.setString(++i, append.stream().type());
            statement.setString(++i, append.stream().id());
            statement.setLong(++i, wanted(append.expected()));
            if (isOne) bind(statement, i, events.getFirst());
            else bind(statement, i, events);
            if (hasTags) bindTags(statement, events);
            try (var row = statement.executeQuery()) {
                row.next();
                long version = row.getLong("version");
                return row.getBoolean("conflict") ? new Appended.Conflict(version) : new Appended.Stored(version);
            }
        }
    }

    @Override
    public void beginTagging(Map<String, String> marks) {
        database.ask(connection -> new Taggings(schema).begin(connection, marks));
    }

    @Override
    public List<Tagging> openTaggings(Map<String, String> marks) {
        return database.ask(connection -> new Taggings(schema).open(connection, marks));
    }

    @Override
    public void addTags(Tagging reached, Map<Long, List<String>> tags, boolean isLast) {
        database.askPatiently(connection -> new Taggings(schema).add(connection, reached, tags, isLast));
    }

    /** Needs no commit of its own, because only the last statement of an append writes events. */
    @Override
    public Appended appendAndCommit(Append append) {
        var began = new AtomicBoolean();
        try {
            return database.askPatiently(connection -> {
                began.set(true);
                return append(connection, append);
            });
        } catch (UnconfirmedException e) {
            if (began.get()) throw e;
            throw new UnavailableException("nothing was appended; " + e.getMessage(), e.getCause());
        }
    }

    /** @return the new version; 0 if the stream has another version, or if another transaction has just created it */
    private long appendOne(Connection transaction, Append append) throws SQLException {
        try (var statement = transaction.prepareStatement(appendOne)) {
            statement.setString(1, append.stream().type());
            statement.setString(2, append.stream().id());
            statement.setLong(3, wanted(append.expected()));
            bind(statement, 3, append.events().getFirst());
            try (var row = statement.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    private static void bind(PreparedStatement statement, int before, EventContent event) throws SQLException {
        int i = before;
        statement.setString(++i, event.id());
        statement.setString(++i, event.source());
        statement.setString(++i, event.type());
        statement.setString(++i, event.dataschema());
        SqlTimes.setTime(statement, ++i, event.time());
        statement.setString(++i, event.correlationId());
        statement.setString(++i, event.causationId());
        statement.setString(++i, event.data());
    }

    private static void bind(PreparedStatement statement, int before, List<EventContent> events) throws SQLException {
        var connection = statement.getConnection();
        int i = before;
        statement.setArray(++i, texts(connection, events, EventContent::id));
        statement.setArray(++i, texts(connection, events, EventContent::source));
        statement.setArray(++i, texts(connection, events, EventContent::type));
        statement.setArray(++i, texts(connection, events, EventContent::dataschema));
        statement.setArray(++i, texts(connection, events, event -> SqlArrays.time(event.time())));
        statement.setArray(++i, texts(connection, events, EventContent::correlationId));
        statement.setArray(++i, texts(connection, events, EventContent::causationId));
        statement.setArray(++i, texts(connection, events, EventContent::data));
    }

    private static void bindTags(PreparedStatement statement, List<EventContent> events) throws SQLException {
        var connection = statement.getConnection();
        var tags = new ArrayList<String>();
        var tagged = new ArrayList<Integer>();
        for (int i = 0; i < events.size(); i++)
            for (var tag : events.get(i).tags()) {
                tags.add(tag);
                tagged.add(i + 1);
            }
        statement.setArray(13, SqlArrays.of(connection, "text", tags, tag -> tag));
        statement.setArray(14, SqlArrays.of(connection, "int4", tagged, number -> number));
    }

    private static Array texts(Connection connection, List<EventContent> events, SqlArrays.Column<EventContent> column)
            throws SQLException {
        return SqlArrays.of(connection, "text", events, column);
    }

    private static long wanted(ExpectedVersion expected) {
        return switch (expected) {
            case ExpectedVersion.Any any -> ANY;
            case ExpectedVersion.Exists exists -> EXISTS;
            case ExpectedVersion.Exactly(var version) -> version;
        };
    }

    @Override
    public List<EventRecord> read(Connection connection, StreamId stream, long after, int limit) throws SQLException {
        return ofStream.read(connection, limit, statement -> {
            statement.setString(1, stream.type());
            statement.setString(2, stream.id());
            statement.setLong(3, after);
        });
    }

    @Override
    public List<EventRecord> read(StreamId stream, long after, int limit) {
        return database.ask(connection -> read(connection, stream, after, limit));
    }

    @Override
    public void lock(Connection transaction, StreamId stream) throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(LOCK))) {
            statement.setString(1, stream.type());
            statement.setString(2, stream.id());
            statement.execute();
        }
    }

    @Override
    public List<EventRecord> readTagged(Connection transaction, TagQuery query, long after, int limit)
            throws SQLException {
        var tags = new ArrayList<String>();
        var items = new ArrayList<Integer>();
        for (int i = 0; i < query.anyOf().size(); i++)
            for (var tag : query.anyOf().get(i)) {
                tags.add(tag);
                items.add(i);
            }
        try {
            return ofTags.read(transaction, limit, statement -> {
                statement.setArray(1, SqlArrays.of(transaction, "text", query.types(), type -> type));
                statement.setArray(2, SqlArrays.of(transaction, "text", tags, tag -> tag));
                statement.setArray(3, SqlArrays.of(transaction, "int4", items, item -> item));
                statement.setLong(4, after);
            });
        } catch (SQLFeatureNotSupportedException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    @Override
    public @Nullable StreamState state(Connection transaction, StreamId stream, String shape) throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(STATE))) {
            statement.setString(1, stream.type());
            statement.setString(2, stream.id());
            statement.setString(3, shape);
            try (var row = statement.executeQuery()) {
                return row.next()
                        ? new StreamState(row.getLong("version"), shape, row.getString("state"), row.getString("probe"))
                        : null;
            }
        }
    }

    @Override
    public void keep(Connection transaction, StreamId stream, StreamState state) throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(KEEP))) {
            statement.setString(1, stream.type());
            statement.setString(2, stream.id());
            statement.setLong(3, state.version());
            statement.setString(4, state.shape());
            statement.setString(5, state.text());
            statement.setString(6, state.probe());
            statement.executeUpdate();
        }
    }

    /** Uses two statements. The second one sees everything that was committed when the first one read the horizon. */
    @Override
    public Page next(long after, Collection<String> types, Shard shard, int limit) {
        return database.ask(connection -> {
            long horizon = horizon(connection);
            if (horizon <= after) return new Page(List.of(), after);
            return page(
                    ofAll.read(connection, limit, between(connection, after, horizon, types, shard)), limit, horizon);
        });
    }

    @Override
    public Page peek(long after, Collection<String> types, Shard shard) {
        return database.ask(connection -> {
            long horizon = horizon(connection);
            if (horizon <= after) return new Page(List.of(), after);
            return page(ofAll.peek(connection, between(connection, after, horizon, types, shard)), 1, horizon);
        });
    }

    private static Page page(List<EventRecord> events, int limit, long horizon) {
        return new Page(
                events,
                EventLog.isLast(events, limit) ? horizon : events.getLast().position());
    }

    private long horizon(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement(horizon);
                var row = statement.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }

    private static EventPages.Binding between(
            Connection connection, long after, long horizon, Collection<String> types, Shard shard) {
        return statement -> {
            statement.setArray(1, SqlArrays.of(connection, "text", types, type -> type));
            statement.setLong(2, after);
            statement.setLong(3, horizon);
            statement.setInt(4, shard.number());
            statement.setInt(5, shard.count());
        };
    }
}
