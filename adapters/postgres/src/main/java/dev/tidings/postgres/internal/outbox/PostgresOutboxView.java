package dev.tidings.postgres.internal.outbox;

import dev.tidings.internal.store.OutboxView;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.KnownServers;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The state of the outbox, for people. */
public final class PostgresOutboxView implements OutboxView {

    private static final String PENDING = """
        select count(*),
               (extract(epoch from clock_timestamp() - min(created_at) filter (where given_up_at is null)) * 1000)::bigint
          from {schema}.outbox""";

    private static final String WAITING =
            "select count(*) from (select from {schema}.outbox where given_up_at is null limit ?) waiting";

    /** A service counts every two seconds, so it must not cross all rows that an old snapshot keeps. */
    private static final String WAITING_ABOVE_FLOORS =
            KnownServers.in("select coalesce({schema}.outbox_count_above_floors({server}, ?), (" + WAITING + "))");

    private static final String HELD = """
        select type, reason, count(*), given_up_at is not null from {schema}.outbox where held_until is not null
         group by type, reason, given_up_at is not null order by count(*) desc, type, reason limit 100""";

    private static final String OWNERLESS = """
        select lane from {schema}.outbox_lane where expires_at < clock_timestamp() order by lane""";

    private final Database database;
    private final Schema schema;
    private final boolean usesFloors;

    /** Creates a view that needs only the right to read the tables. */
    public PostgresOutboxView(Database database, Schema schema) {
        this(database, schema, false);
    }

    private PostgresOutboxView(Database database, Schema schema, boolean usesFloors) {
        this.database = database;
        this.schema = schema;
        this.usesFloors = usesFloors;
    }

    /** Creates a view that needs the rights of a service. */
    public static PostgresOutboxView ofService(Database database, Schema schema) {
        return new PostgresOutboxView(database, schema, true);
    }

    @Override
    public Status status() {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(PENDING));
                    var row = statement.executeQuery()) {
                row.next();
                long pending = row.getLong(1);
                long millis = row.getLong(2);
                var oldest = row.wasNull() ? null : Duration.ofMillis(Math.max(0, millis));
                return new Status(pending, oldest, held(connection), ownerless(connection));
            }
        });
    }

    @Override
    public long waiting(long limit) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(usesFloors ? WAITING_ABOVE_FLOORS : WAITING))) {
                statement.setLong(1, limit);
                if (usesFloors) statement.setLong(2, limit);
                try (var row = statement.executeQuery()) {
                    row.next();
                    return row.getLong(1);
                }
            }
        });
    }

    private List<HeldBack> held(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(HELD));
                var rows = statement.executeQuery()) {
            var held = new ArrayList<HeldBack>();
            while (rows.next())
                held.add(new HeldBack(rows.getString(1), rows.getString(2), rows.getLong(3), rows.getBoolean(4)));
            return held;
        }
    }

    private List<Integer> ownerless(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(OWNERLESS));
                var rows = statement.executeQuery()) {
            var lanes = new ArrayList<Integer>();
            while (rows.next()) lanes.add(rows.getInt(1));
            return lanes;
        }
    }
}
