package dev.tidings.postgres.internal.saga;

import dev.tidings.Trouble;
import dev.tidings.internal.store.TroubleRecords;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.IndexedQuery;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Finds the versions that have open sagas, and that no running instance has. */
public final class MissingSagaVersions {

    /** Finds nothing if no instance runs, or if one does not tell its queues. */
    private static final String FIND = IndexedQuery.of("""
        with recursive running as materialized (select source, queues from {schema}.service_running()),
        unended as (
            (select name, version from {schema}.saga
              where status in ('RUNNING', 'COMPENSATING', 'STUCK') order by name, version limit 1)
            union all
            select n.name, n.version
              from unended u,
                   lateral (select name, version from {schema}.saga
                             where status in ('RUNNING', 'COMPENSATING', 'STUCK') and (name, version) > (u.name, u.version)
                             order by name, version limit 1) n)
        select name, version,
               (select count(*) from (select from {schema}.saga s
                                       where s.name = u.name and s.version = u.version
                                         and s.status in ('RUNNING', 'COMPENSATING', 'STUCK') limit ?) s)
          from unended u
         where (select bool_and(source <> '' and 'saga.' || name || '.' || version || '.replies' <> all(queues))
                  from running)""");

    private static final String NO_RIGHT = "42501";

    private MissingSagaVersions() {}

    /** Returns none if the role may not read the records of services, because a service runs without them. */
    public static List<Trouble> in(Database database, Schema schema) {
        return DatabaseOutage.ask(() -> {
            try {
                return database.call(connection -> find(connection, schema));
            } catch (SQLException e) {
                if (NO_RIGHT.equals(e.getSQLState())) return List.of();
                throw e;
            }
        });
    }

    private static List<Trouble> find(Connection connection, Schema schema) throws SQLException {
        var all = new ArrayList<Trouble>();
        try (var statement = connection.prepareStatement(schema.in(FIND))) {
            statement.setInt(1, TroubleRecords.BOUND);
            try (var rows = IndexedQuery.rows(statement)) {
                while (rows.next())
                    all.add(TroubleKind.SAGA_VERSION_MISSING.at(
                            rows.getString(1), rows.getLong(3), "version " + rows.getInt(2)));
            }
        }
        return all;
    }
}
