package dev.tidings.postgres.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.Recurrences;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Rows of {@code recurrence}. */
public final class PostgresRecurrences implements Recurrences {

    /** Returns one row, also without a position. */
    private static final String READ = """
        select r.last_tick, r.next_tick, clock_timestamp() as now
          from (select) one left join {schema}.recurrence r on r.source = ? and r.name = ?""";

    /** An instance that freezes before its commit loses its session, and with it the lock that the others wait for. */
    private static final String LIMIT_LOCK = "select set_config('idle_in_transaction_session_timeout', '10s', true)";

    private static final String ADD = """
        insert into {schema}.recurrence (last_tick, next_tick, source, name) values (?, ?, ?, ?)
            on conflict do nothing""";

    /** Of the transactions that expect the same position, only the first one changes the row. */
    private static final String REPLACE = """
        update {schema}.recurrence set last_tick = ?, next_tick = ?
         where source = ? and name = ? and last_tick = ? and next_tick = ?""";

    private final Database database;
    private final Schema schema;

    public PostgresRecurrences(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public Reading read(URI source, String name) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(schema.in(READ))) {
                statement.setString(1, source.toString());
                statement.setString(2, name);
                try (var row = statement.executeQuery()) {
                    row.next();
                    var last = SqlTimes.instant(row, "last_tick");
                    var next = SqlTimes.instant(row, "next_tick");
                    return new Reading(
                            last == null || next == null ? null : new Position(last, next),
                            requireNonNull(SqlTimes.instant(row, "now")));
                }
            }
        });
    }

    @Override
    public boolean replace(
            Connection transaction, URI source, String name, @Nullable Position expected, Position position)
            throws SQLException {
        try (var limit = transaction.prepareStatement(LIMIT_LOCK);
                var statement = transaction.prepareStatement(schema.in(expected == null ? ADD : REPLACE))) {
            limit.execute();
            SqlTimes.setTime(statement, 1, position.last());
            SqlTimes.setTime(statement, 2, position.next());
            statement.setString(3, source.toString());
            statement.setString(4, name);
            if (expected != null) {
                SqlTimes.setTime(statement, 5, expected.last());
                SqlTimes.setTime(statement, 6, expected.next());
            }
            return statement.executeUpdate() == 1;
        }
    }
}
