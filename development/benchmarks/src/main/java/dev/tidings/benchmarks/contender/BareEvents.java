package dev.tidings.benchmarks.contender;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.MessageFormat;
import java.sql.SQLException;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;

/**
 * A minimal event store: it inserts the same rows and reads them by position. It checks no versions, and a reader may
 * miss events.
 */
final class BareEvents extends EventStoreContender implements StreamReader {

    private static final String INSERT = """
        insert into {schema}.event (position, stream_type, stream_id, version, id, source, type, dataschema, time, correlation_id, data)
        values (nextval('{schema}.event_position'), 'measured', ?, nextval('{schema}.event_position'), ?, 'urn:tidings:benchmarks',
                ?, 'urn:tidings:schema:bench.measured:1.0.0', ?, ?, ?)""";

    private static final String READ = """
        select * from {schema}.event where type = 'bench.measured' and position > ? order by position limit 256""";

    private static final String READ_STREAM = """
        select * from {schema}.event where stream_type = 'measured' and stream_id = ? order by version limit %d""".formatted(PAGE);

    private final MessageFormat format = CloudEventsJson.format();
    private final HikariDataSource pool;
    private final String insert;
    private final String read;
    private final String readStream;

    BareEvents(Place place, String schema) {
        this.insert = INSERT.replace("{schema}", schema);
        this.read = READ.replace("{schema}", schema);
        this.readStream = READ_STREAM.replace("{schema}", schema);
        this.pool = place.pool(CONNECTIONS);
    }

    @Override
    void append(String stream, List<Record> events) throws SQLException {
        try (var connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            try (var statement = connection.prepareStatement(insert)) {
                for (var event : events) {
                    var id = UUID.randomUUID().toString();
                    statement.setString(1, stream);
                    statement.setString(2, id);
                    statement.setString(3, event instanceof Measured ? "bench.measured" : "bench.passed");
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
    public void readPage(String stream) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.prepareStatement(readStream)) {
            statement.setString(1, stream);
            try (var rows = statement.executeQuery()) {
                while (rows.next()) format.decodeData(rows.getString("data"), Measured.class);
            }
        }
    }

    @Override
    public Consuming consume(Tally tally) {
        var reader = Thread.ofPlatform().start(() -> {
            try {
                read(tally);
            } catch (SQLException e) {
                throw new BenchException("bare events cannot be read: " + e.getMessage());
            }
        });
        return () -> {
            reader.interrupt();
            reader.join();
        };
    }

    private void read(Tally tally) throws SQLException {
        long position = 0;
        try (var connection = pool.getConnection();
                var statement = connection.prepareStatement(read)) {
            for (boolean more = true; more && !Thread.interrupted(); ) {
                statement.setLong(1, position);
                more = false;
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) {
                        more = true;
                        position = rows.getLong("position");
                        tally.done(format.decodeData(rows.getString("data"), Measured.class)
                                .sentAt());
                    }
                }
            }
        }
    }

    @Override
    public String publishing() {
        return "a batch of inserts; a sequence gives the versions";
    }

    @Override
    public String consuming() {
        return "selects 256 events at a time by position, and binds their data";
    }

    @Override
    public void close() {
        pool.close();
    }
}
