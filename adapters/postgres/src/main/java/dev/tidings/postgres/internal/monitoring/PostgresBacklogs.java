package dev.tidings.postgres.internal.monitoring;

import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.spi.store.Backlog;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The backlog of each place, read by one statement whose cost is bounded. */
public final class PostgresBacklogs {

    private static final String BACKLOGS = """
        select place, name, rows, waited from {schema}.backlogs(?)
        union all
        select 'PROJECTIONS', name, rows, waited from {schema}.event_backlogs(?)""";

    /** After this time, the next sample is due. */
    private static final int SECONDS = 5;

    private final Database database;
    private final String backlogs;

    public PostgresBacklogs(Database database, Schema schema) {
        this.database = database;
        this.backlogs = schema.in(BACKLOGS);
    }

    public List<Backlog> now() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(backlogs)) {
                statement.setQueryTimeout(SECONDS);
                statement.setInt(1, Backlog.BOUND);
                statement.setInt(2, Backlog.BOUND);
                var all = new ArrayList<Backlog>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) all.add(backlog(rows));
                }
                return all;
            }
        });
    }

    private static Backlog backlog(ResultSet row) throws SQLException {
        long waited = row.getLong("waited");
        var oldest = row.wasNull() ? null : Duration.ofMillis(Math.max(0, waited));
        return new Backlog(
                Backlog.Place.valueOf(row.getString("place")), row.getString("name"), row.getLong("rows"), oldest);
    }
}
