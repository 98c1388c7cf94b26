package dev.tidings.postgres.internal.monitoring;

import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.spi.store.Backlog.Place;
import java.util.ArrayList;
import java.util.List;

/** The versions of waiting messages. Reads whole tables, because only people need this, and rarely. */
public final class PostgresStoredVersions {

    /**
     * The version is at the end of {@code dataschema}, which comes before the data. A body may be binary, so it is
     * escaped first.
     */
    private static final String WAITING = """
        with waiting as (
            select 'OUTBOX' as place, exchange || ':' || routing_key as name, body from {schema}.outbox where type = ?
            union all
            select 'SCHEDULED', exchange || ':' || routing_key, body from {schema}.scheduled where type = ?
            union all
            select case state when 'RETRY' then 'RETRIES' when 'BEHIND' then 'BLOCKED' else 'DEAD_LETTERS' end, queue,
                   coalesce(edited_body, body)
              from {schema}.unhandled where type = ? and state <> 'DISCARDED')
        select place, name, version, count(*) as messages
          from (select place, name,
                       substring(encode(substring(body from 1 for 4096), 'escape')
                                 from '"dataschema"\\s*:\\s*"[^"]*:(\\d+\\.\\d+\\.\\d+)"') as version
                  from waiting) versions
         group by place, name, version
         order by place, name, version""";

    private final Database database;
    private final Schema schema;

    public PostgresStoredVersions(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    public List<StoredVersion> of(String type) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(WAITING))) {
                for (int i = 1; i <= 3; i++) statement.setString(i, type);
                var all = new ArrayList<StoredVersion>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next())
                        all.add(new StoredVersion(
                                Place.valueOf(rows.getString("place")),
                                rows.getString("name"),
                                rows.getString("version"),
                                rows.getLong("messages")));
                }
                return all;
            }
        });
    }
}
