package dev.tidings.postgres.internal.eventstore;

import static java.util.Objects.requireNonNull;

import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.EventRecord;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Pages of the events that an SQL function returns. The server ends a page, because the driver holds a whole result in
 * memory before it returns the first row. Thread-safe.
 *
 * <p>{@code octet_length} tells the size before compression, and does not read the data. So the events that are left
 * out cost little.
 */
public final class EventPages {

    private static final String COLUMNS = """
        stream_type, stream_id, version, position, id, source, type, dataschema, time, correlation_id, causation_id""";

    /** The column after {@link #COLUMNS}. */
    private static final int DATA = 12;

    /** Ends with the event that brings the page to its size. The sum costs a third more than reading small events. */
    private static final String MEASURED = """
        select {columns}, data
          from (select e.*, sum(octet_length(e.data)) over (order by {order} rows unbounded preceding) as bytes
                  from {events} e) measured
         where bytes - octet_length(data) < {bytes}
         order by {order}""";

    /** Needs no sum: the data of an event is null if it is larger than its share of the page. */
    private static final String SMALL = """
        select {columns}, case when octet_length(data) <= share.bytes then data end
          from {events} e, (select ?::int as bytes) share""";

    private static final String WITHOUT_DATA = "select {columns}, '' from {events} e";

    /** Large events are rarely alone. So many reads after one of them do not try {@link #SMALL}. */
    private static final int READS_AFTER_LARGE = 16;

    private final String measured;
    private final String small;
    private final String withoutData;
    private final int limitParameter;
    private final AtomicInteger readsToMeasure = new AtomicInteger();

    /** @param call a call of a function that returns events in their order; its last parameter is the limit */
    EventPages(String call) {
        this.measured = measured(call + " with ordinality", "ordinality");
        this.small = SMALL.replace("{columns}", COLUMNS).replace("{events}", call);
        this.withoutData = WITHOUT_DATA.replace("{columns}", COLUMNS).replace("{events}", call);
        this.limitParameter = (int) call.chars().filter(each -> each == '?').count();
    }

    /** Returns the query for one page of these events. {@link #event} reads its rows. */
    public static String measured(String events, String order) {
        return MEASURED.replace("{columns}", COLUMNS)
                .replace("{events}", events)
                .replace("{order}", order)
                .replace("{bytes}", String.valueOf(EventLog.PAGE_BYTES));
    }

    /** The parameters before the limit. */
    interface Binding {
        void on(PreparedStatement statement) throws SQLException;
    }

    List<EventRecord> read(Connection connection, int limit, Binding binding) throws SQLException {
        if (readsToMeasure.getAndUpdate(left -> Math.max(0, left - 1)) == 0) {
            try (var statement = connection.prepareStatement(small)) {
                statement.setInt(limitParameter + 1, EventLog.PAGE_BYTES / Math.max(1, limit));
                var page = events(statement, limit, binding);
                if (page != null) return page;
            }
            readsToMeasure.set(READS_AFTER_LARGE);
        }
        try (var statement = connection.prepareStatement(measured)) {
            return requireNonNull(events(statement, limit, binding));
        }
    }

    /** Returns the first event with empty data, or none. */
    List<EventRecord> peek(Connection connection, Binding binding) throws SQLException {
        try (var statement = connection.prepareStatement(withoutData)) {
            return requireNonNull(events(statement, 1, binding));
        }
    }

    /** Returns null if an event came without its data. */
    private @Nullable List<EventRecord> events(PreparedStatement statement, int limit, Binding binding)
            throws SQLException {
        binding.on(statement);
        statement.setInt(limitParameter, limit);
        var events = new ArrayList<EventRecord>();
        var names = new HashMap<String, String>();
        try (var rows = statement.executeQuery()) {
            while (rows.next()) {
                var data = rows.getString(DATA);
                if (data == null) return null;
                events.add(event(rows, data, name -> names.computeIfAbsent(name, Function.identity())));
            }
        }
        return events;
    }

    public static EventRecord event(ResultSet row) throws SQLException {
        return event(row, row.getString(DATA), UnaryOperator.identity());
    }

    /** @param shared gives one object for equal names. Another thread handles the page, and has less memory to fetch */
    private static EventRecord event(ResultSet row, String data, UnaryOperator<String> shared) throws SQLException {
        int i = 0;
        var stream = stream(row, row.getString(++i), row.getString(++i));
        long version = row.getLong(++i);
        long position = row.getLong(++i);
        var content = new EventContent(
                row.getString(++i),
                shared.apply(row.getString(++i)),
                shared.apply(row.getString(++i)),
                shared.apply(row.getString(++i)),
                row.getObject(++i, OffsetDateTime.class).toInstant(),
                row.getString(++i),
                row.getString(++i),
                data);
        return new EventRecord(stream, version, position, content);
    }

    private static StreamId stream(ResultSet row, String type, String id) throws SQLException {
        try {
            return new StreamId(type, id);
        } catch (IllegalArgumentException e) {
            throw new SQLDataException(
                    "Repair the stream of the event at position " + row.getLong("position") + ". " + e.getMessage(),
                    "22000",
                    e);
        }
    }
}
