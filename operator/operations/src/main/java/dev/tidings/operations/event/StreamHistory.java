package dev.tidings.operations.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.eventstore.StreamId;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.operations.event.ParkedStreams.Parked;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One page of the events of a stream.
 *
 * @param version the version of the stream's last event
 * @param parked the projections that have parked the stream
 */
public record StreamHistory(StreamId stream, long version, List<Event> events, List<Parked> parked) {

    public static final int PAGE = 50;

    /** A preview ends after so many characters. */
    public static final int PREVIEW = 2_000;

    private static final String VERSION =
            "select version from {schema}.event_stream where type = ? and id = ? and version > 0";

    /** Neither {@code substr} nor {@code octet_length} reads the rest of a large value. */
    private static final String EVENTS = """
        select version, position, id, type, dataschema, time, correlation_id, octet_length(data) as bytes,
               case when ? then substr(data, 1, ?) end as preview
          from {schema}.event where stream_type = ? and stream_id = ? and version > ? order by version limit ?""";

    private static final String DATA =
            "select data from {schema}.event where stream_type = ? and stream_id = ? and version = ?";

    /**
     * @param bytes the size of the data
     * @param preview the beginning of the data; null if it was not asked for
     */
    public record Event(
            long version,
            long position,
            String id,
            String type,
            String dataschema,
            Instant time,
            String correlationId,
            long bytes,
            @Nullable String preview) {

        public boolean isCut() {
            return preview != null && preview.getBytes(UTF_8).length < bytes;
        }
    }

    /** @param after a version; 0 for the first page */
    public static Optional<StreamHistory> of(Service service, StreamId stream, long after, boolean withPreviews)
            throws SQLException {
        return ByIndex.read(service, bound -> {
            var events = bound.query(
                    EVENTS, StreamHistory::event, withPreviews, PREVIEW, stream.type(), stream.id(), after, PAGE);
            var version = bound.query(VERSION, row -> row.getLong(1), stream.type(), stream.id());
            if (version.isEmpty()) return Optional.empty();
            return Optional.of(
                    new StreamHistory(stream, version.getFirst(), events, ParkedStreams.ofStream(bound, stream)));
        });
    }

    /** Returns the whole data of one event, as it is stored. */
    public static Optional<String> dataOf(Service service, StreamId stream, long version) throws SQLException {
        return service.query(DATA, row -> row.getString(1), stream.type(), stream.id(), version).stream()
                .findFirst();
    }

    private static Event event(ResultSet row) throws SQLException {
        return new Event(
                row.getLong("version"),
                row.getLong("position"),
                row.getString("id"),
                row.getString("type"),
                row.getString("dataschema"),
                row.getObject("time", OffsetDateTime.class).toInstant(),
                row.getString("correlation_id"),
                row.getLong("bytes"),
                row.getString("preview"));
    }
}
