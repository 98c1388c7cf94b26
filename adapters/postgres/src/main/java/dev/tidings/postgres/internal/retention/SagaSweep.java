package dev.tidings.postgres.internal.retention;

import dev.tidings.internal.retention.Horizon;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Deletes the sagas that ended before a horizon, with their logs and waits. */
final class SagaSweep implements PostgresRetention.Sweep {

    private static final int PAGE = 500;

    /** Ids rise with the start, so no later saga has ended before the horizon. A log begins with the start event. */
    private static final String NEXT = """
        select s.id, s.is_old,
               case when s.is_old then
                   (select t.cause_id from {schema}.saga_transition t where t.saga = s.id order by t.revision limit 1) end
          from (select id, version > 0 and status in ('COMPLETED', 'COMPENSATED', 'CANCELLED') and changed_at < ? as is_old
                  from {schema}.saga where id > ? and id < ? order by id limit ?) s
         order by s.id""";

    private static final String DELETE = """
        with gone as (delete from {schema}.saga
                       where id = any(array(select id from {schema}.saga where id = any(?) for update skip locked))
                   returning id),
        waits as (delete from {schema}.saga_wait where saga = any(array(select id from gone)))
        delete from {schema}.saga_transition where saga = any(array(select id from gone))""";

    /** Keeps the key, so that the start event starts nothing. No definition has version 0, so replies are ignored. */
    private static final String EMPTY = """
        with emptied as (update {schema}.saga
                            set version = 0, state = '{}', progress = '{"steps": []}', reason = null, due_at = null,
                                request = null, request_reason = null, context = null
                          where id = any(array(select id from {schema}.saga where id = any(?) for update skip locked))
                      returning id),
        waits as (delete from {schema}.saga_wait where saga = any(array(select id from emptied)))
        delete from {schema}.saga_transition where saga = any(array(select id from emptied))""";

    private final Schema schema;
    private final Instant horizon;
    private UUID last = new UUID(0, 0);

    SagaSweep(Schema schema, Instant horizon) {
        this.schema = schema;
        this.horizon = horizon;
    }

    @Override
    public boolean next(Connection transaction) throws SQLException {
        var deleted = new ArrayList<UUID>();
        var emptied = new ArrayList<UUID>();
        int read = 0;
        try (var statement = transaction.prepareStatement(schema.in(NEXT))) {
            SqlTimes.setTime(statement, 1, horizon);
            statement.setObject(2, last);
            statement.setObject(3, PostgresRetention.firstIdAt(horizon));
            statement.setInt(4, PAGE);
            try (var rows = statement.executeQuery()) {
                for (; rows.next(); read++) {
                    last = rows.getObject(1, UUID.class);
                    if (!rows.getBoolean(2)) continue;
                    (Horizon.isBefore(rows.getString(3), horizon) ? deleted : emptied).add(last);
                }
            }
        }
        change(transaction, DELETE, deleted);
        change(transaction, EMPTY, emptied);
        return read == PAGE;
    }

    private void change(Connection transaction, String sql, List<UUID> ids) throws SQLException {
        if (ids.isEmpty()) return;
        try (var statement = transaction.prepareStatement(schema.in(sql))) {
            statement.setArray(1, SqlArrays.of(transaction, "uuid", ids, id -> id));
            statement.executeUpdate();
        }
    }
}
