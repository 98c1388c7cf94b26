package dev.tidings.postgres.internal.inspection;

import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.postgres.internal.eventstore.EventPages;
import dev.tidings.postgres.internal.eventstore.PostgresEventLog;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sequences;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** A read-only view of the event store, for operators' tools. Thread-safe. */
public final class EventInspection {

    private static final String STREAMS = """
        select type, id, version from {schema}.event_stream
         where (? is null or type = ?) and (type, id) > (?, ?) and version > 0
         order by type, id limit ?""";

    private static final String AFTER = EventPages.measured(
            "(select * from {schema}.event where position > ? and position <= ? order by position limit ?)",
            "position");

    private static final String NEWEST = "select {schema}.event_horizon()";

    /** Uses the same locks as {@code event_horizon}. */
    private static final String OPEN = """
        select a.pid, a.application_name, (extract(epoch from clock_timestamp() - a.xact_start) * 1000)::bigint as age
          from pg_locks l join pg_stat_activity a on a.pid = l.pid
         where l.locktype = 'advisory' and l.objsubid = 1
           and l.database = (select d.oid from pg_database d where d.datname = current_database())
           and l.classid::bigint >> 16 = '{schema}.event_position'::regclass::oid::bigint & 32767
         order by a.xact_start limit 1""";

    private static final int AT_ONCE = 1_000;

    private final Database database;
    private final Schema schema;

    EventInspection(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    /** A stream with the version of its last event. */
    public record Stream(StreamId id, long version) {}

    /**
     * An open transaction that has appended events. Projections wait for it.
     *
     * @param process process id in PostgreSQL, for {@code pg_terminate_backend}
     * @param application {@code application_name} of its connection
     */
    public record OpenAppend(int process, @Nullable String application, Duration age) {}

    private interface Binding {
        void on(PreparedStatement statement) throws SQLException;
    }

    private interface Row<T> {
        T read(ResultSet row) throws SQLException;
    }

    private <T> List<T> query(String sql, Binding binding, Row<T> row) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(sql))) {
                binding.on(statement);
                var all = new ArrayList<T>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) all.add(row.read(rows));
                }
                return all;
            }
        });
    }

    /**
     * Returns streams by type and id.
     *
     * @param type null for all
     * @param after the last stream of the previous page; null for the first page
     */
    public List<Stream> streams(@Nullable String type, @Nullable StreamId after, int limit) {
        return query(
                STREAMS,
                statement -> {
                    statement.setString(1, type);
                    statement.setString(2, type);
                    statement.setString(3, after == null ? "" : after.type());
                    statement.setString(4, after == null ? "" : after.id());
                    statement.setInt(5, limit);
                },
                row -> new Stream(new StreamId(row.getString("type"), row.getString("id")), row.getLong("version")));
    }

    /**
     * Returns events of a stream by version, up to the limit, whatever their size.
     *
     * @param after a version; 0 for the first page
     */
    public List<EventRecord> read(StreamId stream, long after, int limit) {
        return filled((version, wanted) -> page(stream, version, wanted), EventRecord::version, after, limit);
    }

    /** Reads as {@link #read} does, but ends with the event that brings the data to {@link EventLog#PAGE_BYTES}. */
    public List<EventRecord> page(StreamId stream, long after, int limit) {
        EventLog log = new PostgresEventLog(database, schema, new Sequences(schema));
        return log.read(stream, after, limit);
    }

    /** Returns events of all streams after a position, up to {@link #newest()} or the limit, whatever their size. */
    public List<EventRecord> after(long position, int limit) {
        return filled(this::pageAfter, EventRecord::position, position, limit);
    }

    private interface Pages {
        List<EventRecord> after(long place, int limit);
    }

    private static List<EventRecord> filled(Pages pages, ToLongFunction<EventRecord> place, long after, int limit) {
        var all = new ArrayList<EventRecord>();
        while (all.size() < limit) {
            int wanted = Math.min(limit - all.size(), AT_ONCE);
            var page = pages.after(all.isEmpty() ? after : place.applyAsLong(all.getLast()), wanted);
            all.addAll(page);
            if (EventLog.isLast(page, wanted)) break;
        }
        return all;
    }

    /** Reads as {@link #after} does, but ends with the event that brings the data to {@link EventLog#PAGE_BYTES}. */
    public List<EventRecord> pageAfter(long position, int limit) {
        long newest = newest();
        return query(
                AFTER,
                statement -> {
                    statement.setLong(1, position);
                    statement.setLong(2, newest);
                    statement.setInt(3, limit);
                },
                EventPages::event);
    }

    /** Returns the position up to which no further event can appear. */
    public long newest() {
        return query(NEWEST, statement -> {}, row -> row.getLong(1)).getFirst();
    }

    /** Returns the oldest open transaction for which projections wait, or null. */
    public @Nullable OpenAppend openAppend() {
        return query(
                        OPEN,
                        statement -> {},
                        row -> new OpenAppend(
                                row.getInt("pid"),
                                row.getString("application_name"),
                                Duration.ofMillis(row.getLong("age"))))
                .stream()
                .findFirst()
                .orElse(null);
    }
}
