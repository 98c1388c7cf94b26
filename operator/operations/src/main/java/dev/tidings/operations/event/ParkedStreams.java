package dev.tidings.operations.event;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.StreamId;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One page of the streams that a projection has parked.
 *
 * @param next where the next page begins; null after the last page
 */
public record ParkedStreams(List<Parked> streams, @Nullable String next) {

    private static final String WITH_EVENTS = """
        select k.*, e.type, e.time from ({parked}) k
          left join lateral (select e.type, e.time from {schema}.event e
                              where (e.stream_type, e.stream_id, e.version) = (k.stream_type, k.stream_id, k.version)
                              limit 1) e on true
         order by k.projection, k.shard, k.stream_type, k.stream_id""";

    private static final String PAGE = WITH_EVENTS.replace("{parked}", """
        select * from {schema}.event_parked
         where projection = ? and (shard, stream_type, stream_id) > (?, ?, ?)
         order by shard, stream_type, stream_id limit ?""");

    private static final String OF_STREAM = WITH_EVENTS.replace("{parked}", """
        select k.* from {schema}.event_projection p
         cross join lateral (select * from {schema}.event_parked k
                              where (k.projection, k.shard, k.stream_type, k.stream_id) = (p.name, p.shard, ?, ?)
                              limit 1) k
         where not p.is_retired""");

    private static final Pattern PLACE = Pattern.compile("(\\d{1,9})/([^/]+)/(.+)", Pattern.DOTALL);

    /**
     * @param awaitsHandler whether the running version has no handler for the event's type
     * @param type the type of the event that failed; null if that event does not exist
     * @param time the time of that event
     */
    public record Parked(
            String projection,
            int shard,
            ParkedStream status,
            boolean awaitsHandler,
            @Nullable String type,
            @Nullable Instant time) {}

    /**
     * @param after the {@code next} of the previous page; null for the first page
     * @throws IllegalArgumentException if {@code after} is no such place
     */
    public static ParkedStreams of(Service service, String projection, @Nullable String after, int limit)
            throws SQLException {
        return ByIndex.read(service, bound -> read(bound, projection, after, limit));
    }

    public List<ParkedStream> statuses() {
        return streams.stream().map(Parked::status).toList();
    }

    static ParkedStreams read(Service service, String projection, @Nullable String after, int limit)
            throws SQLException {
        List<Parked> found;
        if (after == null) {
            found = service.query(PAGE, ParkedStreams::parked, projection, -1, "", "", limit + 1);
        } else {
            var place = PLACE.matcher(after);
            if (!place.matches()) throw new IllegalArgumentException("“after” must be the “next” of an earlier page.");
            int shard = Integer.parseInt(place.group(1));
            found = service.query(
                    PAGE, ParkedStreams::parked, projection, shard, place.group(2), place.group(3), limit + 1);
        }
        if (found.size() <= limit) return new ParkedStreams(found, null);
        var last = found.get(limit - 1);
        return new ParkedStreams(found.subList(0, limit), last.shard() + "/" + last.status().stream());
    }

    /** Returns the projections that have parked this stream. */
    static List<Parked> ofStream(Service service, StreamId stream) throws SQLException {
        return service.query(OF_STREAM, ParkedStreams::parked, stream.type(), stream.id());
    }

    private static Parked parked(ResultSet row) throws SQLException {
        var time = row.getObject("time", OffsetDateTime.class);
        return new Parked(
                row.getString("projection"),
                row.getInt("shard"),
                new ParkedStream(
                        new StreamId(row.getString("stream_type"), row.getString("stream_id")),
                        row.getLong("version"),
                        row.getString("why"),
                        row.getBoolean("is_wanted")),
                row.getString("awaited") != null,
                row.getString("type"),
                time == null ? null : time.toInstant());
    }
}
