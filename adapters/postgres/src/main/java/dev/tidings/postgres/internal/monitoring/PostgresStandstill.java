package dev.tidings.postgres.internal.monitoring;

import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.monitoring.Standstill.Blocked;
import dev.tidings.postgres.internal.monitoring.Standstill.Failing;
import dev.tidings.postgres.internal.monitoring.Standstill.Overdue;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The queries for {@link Standstill}. */
public final class PostgresStandstill {

    private static final String OVERDUE_SAGAS = """
        select count(*), (extract(epoch from now() - min(due_at)) * 1000)::bigint
          from {schema}.saga where due_at < now() - interval '1 minute'""";

    private static final String FAILING = """
        select distinct on (name) name, count(*) over (partition by name), id, failure
          from {schema}.saga where failures >= 3 order by name, failed_at desc""";

    private static final String OVERDUE_SCHEDULED = """
        select count(*), (extract(epoch from now() - min(due_at)) * 1000)::bigint
          from {schema}.scheduled where due_at < now() - interval '1 minute'""";

    /** Begins with waiting messages, which are few or none, and finds the first one of their subject. */
    private static final String BLOCKED = """
        select b.queue, count(*), sum(b.waiting)::bigint
          from (select queue, subject, publisher, count(*) as waiting from {schema}.unhandled where state = 'BEHIND'
                 group by queue, subject, publisher) b
         cross join lateral {schema}.unhandled_first(b.queue, b.subject, b.publisher) first
         where first.state = 'DEAD'
         group by b.queue order by b.queue""";

    /** The horizon moves first, and the partitions before it are dropped afterwards. */
    private static final String DAYS_LEFT = """
        select d.day from (select to_date(substr(c.relname, 7), 'YYYYMMDD') as day
                             from pg_inherits i join pg_class c on c.oid = i.inhrelid
                            where i.inhparent = '{schema}.inbox'::regclass and c.relname ~ '^inbox_[0-9]{8}$') d
         where d.day + 2 <= (select (forgotten_before at time zone 'UTC')::date from {schema}.inbox_horizon)
         order by d.day""";

    private final Database database;
    private final Schema schema;

    public PostgresStandstill(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    public Standstill now() {
        return database.ask(connection -> new Standstill(
                overdue(connection, OVERDUE_SAGAS),
                all(connection, FAILING, PostgresStandstill::failing),
                overdue(connection, OVERDUE_SCHEDULED),
                all(connection, BLOCKED, row -> new Blocked(row.getString(1), row.getLong(2), row.getLong(3))),
                all(connection, DAYS_LEFT, row -> row.getObject(1, LocalDate.class))));
    }

    private Overdue overdue(Connection connection, String sql) throws SQLException {
        return all(connection, sql, PostgresStandstill::overdue).getFirst();
    }

    private static Overdue overdue(ResultSet row) throws SQLException {
        long count = row.getLong(1);
        return new Overdue(count, count == 0 ? null : Duration.ofMillis(row.getLong(2)));
    }

    private static Failing failing(ResultSet row) throws SQLException {
        return new Failing(row.getString(1), row.getLong(2), row.getObject(3, UUID.class), row.getString(4));
    }

    private interface Reading<T> {
        T of(ResultSet row) throws SQLException;
    }

    private <T> List<T> all(Connection connection, String sql, Reading<T> reading) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(sql));
                var rows = statement.executeQuery()) {
            var all = new ArrayList<T>();
            while (rows.next()) all.add(reading.of(rows));
            return all;
        }
    }
}
