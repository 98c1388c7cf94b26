package dev.tidings.operations.event;

import dev.tidings.eventstore.StreamId;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.inspection.EventInspection.Stream;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of streams, by type and id.
 *
 * @param next the stream after which the list continues; null at its end
 */
public record Streams(List<Stream> streams, @Nullable StreamId next) {

    /** The count of a type stops here. */
    public static final int BOUND = 10_000;

    /** Only so many types are counted and searched. A list of one type, or of all streams, has no such limit. */
    public static final int MOST_TYPES = 100;

    private static final String TYPES = ByIndex.distinct("event_stream", "type", MOST_TYPES);

    private static final String COUNTS = """
        select t.value, (select count(*) from (select from {schema}.event_stream s
                                                where s.type = t.value order by s.id limit ?) s)
          from {types} t""".replace("{types}", TYPES);

    private static final String ALL = """
        select type, id, version from {schema}.event_stream
         where (type, id) > (?, ?) and version > 0 order by type, id limit ?""";

    /**
     * The index has the database's collation, which cannot answer "begins with". But ids with one beginning follow that
     * beginning closely, so the query filters the next thousand ids of each type.
     */
    private static final String BEGINNING = """
        select s.* from (select ?::text as beginning, ?::text as type, ?::text as id) p
         cross join {types} t
         cross join lateral (select type, id, version from {schema}.event_stream
                              where type = t.value and id >= greatest(p.beginning, case when t.value = p.type then p.id end)
                              order by id limit 1000) s
         where t.value >= p.type and (s.type, s.id) > (p.type, p.id) and starts_with(s.id, p.beginning) and s.version > 0
         order by s.type, s.id limit ?""";

    private static final String WITH_ID = """
        select s.* from {types} t
         cross join lateral (select type, id, version from {schema}.event_stream
                              where type = t.value and id = ? and version > 0 limit 1) s""".replace("{types}", TYPES);

    /** A type with the number of its streams, up to {@link #BOUND}. */
    public record OfType(String type, long streams) {}

    /**
     * @param type null for all types
     * @param beginning the beginning of the ids; empty for all
     * @param after the {@code next} of the previous page; null for the first page
     */
    public record Query(
            @Nullable String type,
            String beginning,
            @Nullable StreamId after,
            int limit) {}

    /**
     * Reads the name of a stream, such as {@code order/4711}.
     *
     * @throws IllegalArgumentException if the text is no such name
     */
    public static StreamId parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0)
            throw new IllegalArgumentException("a stream is its type, a slash and its id, such as order/4711");
        return new StreamId(text.substring(0, slash), text.substring(slash + 1));
    }

    public static List<OfType> types(Service service) throws SQLException {
        return ByIndex.read(
                service, bound -> bound.query(COUNTS, row -> new OfType(row.getString(1), row.getLong(2)), BOUND));
    }

    public static Streams of(Service service, Query query) throws SQLException {
        var found = ByIndex.read(service, bound -> read(bound, query));
        if (found.size() <= query.limit()) return new Streams(found, null);
        var page = found.subList(0, query.limit());
        return new Streams(page, page.getLast().id());
    }

    private static List<Stream> read(Service service, Query query) throws SQLException {
        var type = query.after() == null ? "" : query.after().type();
        var id = query.after() == null ? "" : query.after().id();
        int rows = query.limit() + 1;
        if (query.type() != null)
            return service.query(
                    BEGINNING.replace("{types}", "(select ?::text as value)"),
                    Streams::stream,
                    query.beginning(),
                    type,
                    id,
                    query.type(),
                    rows);
        if (query.beginning().isEmpty()) return service.query(ALL, Streams::stream, type, id, rows);
        return service.query(BEGINNING.replace("{types}", TYPES), Streams::stream, query.beginning(), type, id, rows);
    }

    /** Returns the streams with this id in any type, and the one with this whole name. Call it within {@link ByIndex}. */
    public static List<Stream> named(Service service, String text) throws SQLException {
        var found = new ArrayList<>(service.query(WITH_ID, Streams::stream, text));
        int slash = text.indexOf('/');
        if (slash > 0)
            for (var each : service.query(WITH_ID, Streams::stream, text.substring(slash + 1)))
                if (each.id().toString().equals(text)) found.add(each);
        return found;
    }

    private static Stream stream(ResultSet row) throws SQLException {
        return new Stream(new StreamId(row.getString("type"), row.getString("id")), row.getLong("version"));
    }
}
