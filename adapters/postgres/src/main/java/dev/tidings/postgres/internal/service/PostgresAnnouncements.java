package dev.tidings.postgres.internal.service;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.Announcements;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.spi.DatabaseOutage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Rows of {@code announcement}. */
public final class PostgresAnnouncements implements Announcements {

    private static final String LIST = """
        select application, queue, type, version, contract, since
          from {schema}.announcement
         order by queue collate "C", type collate "C", application collate "C\"""";

    private static final String FORGET = "delete from {schema}.announcement where application = ?";

    /** Replaces existing rows, because several instances of an application may start at the same time. */
    private static final String ANNOUNCE = """
        insert into {schema}.announcement (application, queue, type, version, contract, since)
        values (?, ?, ?, ?, ?, ?)
        on conflict (application, queue, type)
        do update set version = excluded.version, contract = excluded.contract, since = excluded.since""";

    private static final String RETIRE = "delete from {schema}.announcement where queue = ?";

    private final Database database;
    private final Schema schema;

    public PostgresAnnouncements(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public void replace(String application, Collection<Announcement> all) {
        DatabaseOutage.ask(() -> database.transact(connection -> {
            try (var forget = connection.prepareStatement(schema.in(FORGET))) {
                forget.setString(1, application);
                forget.executeUpdate();
            }
            insert(connection, all);
            return null;
        }));
    }

    private void insert(Connection connection, Collection<Announcement> all) throws SQLException {
        try (var insert = connection.prepareStatement(schema.in(ANNOUNCE))) {
            for (var each : all) {
                insert.setString(1, each.application());
                insert.setString(2, each.queue());
                insert.setString(3, each.type());
                insert.setString(4, each.version());
                insert.setString(5, each.contract());
                insert.setObject(6, each.since().atOffset(ZoneOffset.UTC));
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    @Override
    public List<Announcement> list() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(LIST));
                    var rows = statement.executeQuery()) {
                var all = new ArrayList<Announcement>();
                while (rows.next())
                    all.add(new Announcement(
                            rows.getString("application"),
                            rows.getString("queue"),
                            rows.getString("type"),
                            rows.getString("version"),
                            rows.getString("contract"),
                            requireNonNull(SqlTimes.instant(rows, "since"))));
                return all;
            }
        });
    }

    @Override
    public boolean retire(String queue) {
        boolean wasRecorded = new PostgresServiceRecords(database, schema).retire(queue);
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(RETIRE))) {
                statement.setString(1, queue);
                return statement.executeUpdate() > 0 || wasRecorded;
            }
        });
    }
}
