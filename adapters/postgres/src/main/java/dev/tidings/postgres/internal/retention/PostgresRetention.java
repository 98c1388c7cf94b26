package dev.tidings.postgres.internal.retention;

import dev.tidings.internal.store.Retention;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Deletes old sagas, answers and append ids. It walks along the primary keys, so writers pay for no further index.
 *
 * <p>The horizon is a row of {@code saga_participation} with an empty saga id, which no command can have.
 */
public final class PostgresRetention implements Retention {

    private static final String HORIZON =
            "select done::bigint from {schema}.saga_participation where saga = '' and step = 'forgotten-before'";

    /** Returns the caller's own horizon, in milliseconds. The stored one is never earlier. */
    private static final String ADVANCE = """
        with own as (select greatest(0, (extract(epoch from now()) * 1000)::bigint - ?) as millis),
             stored as (insert into {schema}.saga_participation as p (saga, step, done)
                        select '', 'forgotten-before', to_jsonb(millis) from own
                            on conflict (saga, step) do update set done = greatest(p.done, excluded.done))
        select millis from own""";

    private final Database database;
    private final Schema schema;

    public PostgresRetention(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    /** A walk through one table. Used by one thread. */
    interface Sweep {

        /** Deletes the old rows of the next page. Returns false after the last page. */
        boolean next(Connection transaction) throws SQLException;
    }

    @Override
    public Instant forgottenBefore(Connection transaction) throws SQLException {
        try (var statement = transaction.prepareStatement(schema.in(HORIZON));
                var row = statement.executeQuery()) {
            return row.next() ? Instant.ofEpochMilli(row.getLong(1)) : Instant.EPOCH;
        }
    }

    @Override
    public void forget(Duration age, BooleanSupplier goesOn) throws SQLException {
        var horizon = advance(age);
        var sweeps = List.of(
                new SagaSweep(schema, horizon), IdSweep.ofAnswers(schema, horizon), IdSweep.ofAppends(schema, horizon));
        for (var sweep : sweeps) while (database.transact(sweep::next)) if (!goesOn.getAsBoolean()) return;
    }

    private Instant advance(Duration age) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(schema.in(ADVANCE))) {
                statement.setLong(1, age.toMillis());
                try (var row = statement.executeQuery()) {
                    row.next();
                    return Instant.ofEpochMilli(row.getLong(1));
                }
            }
        });
    }

    /** Returns a UUID that sorts before each UUIDv7 from this time on. */
    static UUID firstIdAt(Instant time) {
        return new UUID(time.toEpochMilli() << 16, 0);
    }
}
