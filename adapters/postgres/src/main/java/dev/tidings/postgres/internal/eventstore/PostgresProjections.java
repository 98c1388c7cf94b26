package dev.tidings.postgres.internal.eventstore;

import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.eventstore.Projections;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Rows of {@code event_projection} and {@code event_parked}, for people. */
public final class PostgresProjections implements Projections, JoinedSwitch {

    private static final String LIST = """
        select p.name, p.is_live, p.shard, p.position, case when p.expires_at > clock_timestamp() then p.owner end as owner,
               (select max(e.position) from {schema}.event e) as newest,
               (extract(epoch from clock_timestamp() - missing.time) * 1000)::bigint as age
          from {schema}.event_projection p
          left join lateral (select e.time from {schema}.event e
                              where e.position > p.position order by e.position limit 1) missing on true
         where not p.is_retired
         order by p.name, p.shard""";

    private static final String PARKED = """
        select stream_type, stream_id, version, why, is_wanted from {schema}.event_parked
         where projection = ? order by stream_type, stream_id""";

    private static final String RETRY =
            "update {schema}.event_parked set is_wanted = true, retries = 0 where projection = ? and stream_type = ? and stream_id = ?";

    private static final String RETIRE = """
        update {schema}.event_projection p set is_retired = true
         where p.name = ? and not p.is_retired
           and not exists (select from {schema}.event_projection o where o.name = p.name and o.expires_at > clock_timestamp())""";

    private final Database database;
    private final Schema schema;

    public PostgresProjections(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public List<ProjectionStatus> list() {
        return database.ask(connection -> {
            var all = new ArrayList<ProjectionStatus>();
            try (var statement = connection.prepareStatement(schema.in(LIST));
                    var rows = statement.executeQuery()) {
                for (boolean more = rows.next(); more; ) {
                    var name = rows.getString("name");
                    boolean isLive = rows.getBoolean("is_live");
                    long newest = rows.getLong("newest");
                    var shards = new ArrayList<ProjectionStatus.Shard>();
                    for (; more && rows.getString("name").equals(name); more = rows.next()) shards.add(shard(rows));
                    all.add(new ProjectionStatus(name, isLive, newest, shards, parked(connection, name)));
                }
            }
            return all;
        });
    }

    private static ProjectionStatus.Shard shard(ResultSet row) throws SQLException {
        return new ProjectionStatus.Shard(
                row.getInt("shard"),
                row.getLong("position"),
                Duration.ofMillis(Math.max(0, row.getLong("age"))),
                row.getString("owner"));
    }

    private List<ParkedStream> parked(Connection connection, String projection) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(PARKED))) {
            statement.setString(1, projection);
            var parked = new ArrayList<ParkedStream>();
            try (var rows = statement.executeQuery()) {
                while (rows.next()) parked.add(PostgresProjectionLog.parked(rows));
            }
            return parked;
        }
    }

    @Override
    public boolean retry(String projection, StreamId stream) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(RETRY))) {
                PostgresProjectionLog.setStream(statement, projection, stream);
                return statement.executeUpdate() > 0;
            }
        });
    }

    @Override
    public SwitchResult switchTo(String projection, Differences differences, Duration atMost) {
        return switchTo(projection, differences, atMost, transaction -> {});
    }

    @Override
    public SwitchResult switchTo(String projection, Differences differences, Duration atMost, Companion companion) {
        return new VersionSwitch(database, schema, projection, companion).run(differences, atMost);
    }

    @Override
    public boolean retire(String projection) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(RETIRE))) {
                statement.setString(1, projection);
                return statement.executeUpdate() > 0;
            }
        });
    }
}
