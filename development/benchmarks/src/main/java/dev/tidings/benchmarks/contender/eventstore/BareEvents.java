package dev.tidings.benchmarks.contender.eventstore;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;

/** A minimal event store: it inserts the same rows, and checks no versions. */
public final class BareEvents extends EventStoreContender {

    private static final String INSERT = """
        insert into bare.event (position, stream_type, stream_id, version, id, source, type, dataschema, time, correlation_id, data)
        values (nextval('bare.event_position'), 'measured', ?, nextval('bare.event_position'), ?, 'urn:tidings:benchmarks',
                ?, 'urn:tidings:schema:bench.measured:1.0.0', ?, ?, ?)""";

    private final MessageFormat format = CloudEventsJson.format();
    private final HikariDataSource pool;

    public BareEvents(Place place) {
        this.pool = place.pool(CONNECTIONS);
    }

    @Override
    void append(String stream, List<Record> events) throws SQLException {
        try (var connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            try (var statement = connection.prepareStatement(INSERT)) {
                for (var event : events) {
                    var id = UUID.randomUUID().toString();
                    statement.setString(1, stream);
                    statement.setString(2, id);
                    statement.setString(3, "bench.measured");
                    statement.setObject(4, OffsetDateTime.now(ZoneOffset.UTC), Types.TIMESTAMP_WITH_TIMEZONE);
                    statement.setString(5, id);
                    statement.setString(6, format.encodeData(event));
                    statement.addBatch();
                }
                statement.executeBatch();
            }
            connection.commit();
            connection.setAutoCommit(true);
        }
    }

    @Override
    public String publishing() {
        return "a batch of inserts; a sequence gives the versions";
    }

    @Override
    public void close() {
        pool.close();
    }
}
