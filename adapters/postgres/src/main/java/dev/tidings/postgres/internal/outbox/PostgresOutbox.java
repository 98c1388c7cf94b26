package dev.tidings.postgres.internal.outbox;

import static dev.tidings.postgres.internal.outbox.PostgresOutboxRecords.lanes;
import static dev.tidings.postgres.internal.outbox.PostgresOutboxRecords.longs;

import dev.tidings.Correlation;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.Reservation.Purpose;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.HeldWrites;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.Sequences;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.Write;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The writing side of the outbox. All messages of a call are inserted in one round trip. */
public final class PostgresOutbox implements Outbox {

    /**
     * The transaction gets its own id before it draws the row's id, because arguments are evaluated first. So when
     * somebody sees a row, each transaction that may still add a lower id to the lane already has its transaction id.
     */
    private static final String INSERT = """
        insert into {schema}.outbox
               (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                media_type, correlation_id, traceparent, tracestate, body, headers)
        values (?, nextval(case when pg_current_xact_id() is not null then ?::regclass end),
                ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?::json)""";

    /** As {@link #INSERT}. Returning a column would need a further right. */
    private static final String RESERVE = """
        with verdict as (
            select {schema}.outbox_is_next(case when pg_postmaster_start_time() = ? then ? end, ?, ?::regclass, ?, ?, ?))
        insert into {schema}.outbox
               (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                media_type, correlation_id, traceparent, tracestate, body, headers, ticket, reserved_until)
        values (?, nextval(case when pg_current_xact_id() is not null then ?::regclass end),
                ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?::json, ?,
                case when (table verdict) then clock_timestamp() + interval '%d ms' end)
        returning case when (table verdict) then currval(?::regclass) end""".formatted(LASTS.toMillis());

    /** As {@link #RESERVE}, but a row that its instance must not send is reserved too. Its id returns negative. */
    private static final String WITHHOLD = """
        with verdict as (
            select case when ? then {schema}.outbox_is_next(case when pg_postmaster_start_time() = ? then ? end,
                                                            ?, ?::regclass, ?, ?, ?) end)
        insert into {schema}.outbox
               (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                media_type, correlation_id, traceparent, tracestate, body, headers, ticket, reserved_until)
        values (?, nextval(case when pg_current_xact_id() is not null then ?::regclass end),
                ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?::json, ?, clock_timestamp() + interval '%d ms')
        returning case when (table verdict) then 1 else -1 end * currval(?::regclass)""".formatted(LASTS.toMillis());

    private final Database database;
    private final PostgresLanes lanes;
    private final String insert;
    private final String reserve;
    private final String withhold;
    private final String find;
    private final String settle;
    private final Sequences checked;
    private final String[] sequences = new String[Lane.COUNT];

    public PostgresOutbox(Database database, Schema schema, Sequences checked, PostgresLanes lanes) {
        this.database = database;
        this.lanes = lanes;
        this.checked = checked;
        this.insert = schema.in(INSERT);
        this.reserve = schema.in(RESERVE);
        this.withhold = schema.in(WITHHOLD);
        this.find = schema.in("select * from {schema}.outbox_find(?, ?)");
        this.settle = schema.in("select {schema}.outbox_settle(?, ?, ?, ?, ?, ?)");
        for (int lane = 0; lane < Lane.COUNT; lane++) sequences[lane] = schema.in("{schema}.outbox_id_") + lane;
    }

    @Override
    public void add(Connection transaction, List<PendingMessage> messages) throws SQLException {
        var writes = new ArrayList<Write>(messages.size());
        for (var each : messages)
            writes.add(new Write(insert, (statement, before) -> bind(statement, before, each), failureOf(each), null));
        insert(transaction, writes);
    }

    @Override
    public void reserve(Connection transaction, List<Reservation> messages) throws SQLException {
        var server = lanes.reservingOn();
        if (server == null) {
            add(transaction, messages.stream().map(Reservation::message).toList());
            return;
        }
        var writes = new ArrayList<Write>(messages.size());
        for (var each : messages)
            writes.add(new Write(
                    each.purpose() == Purpose.SEND ? reserve : withhold,
                    (statement, before) -> bind(statement, before, each, server),
                    failureOf(each.message()),
                    new Write.Answer(id -> note(each, id), each::committed)));
        insert(transaction, writes);
    }

    private static void note(Reservation reservation, long returned) {
        if (returned > 0) reservation.grant(returned);
        else reservation.withhold(-returned);
    }

    private void insert(Connection transaction, List<Write> writes) throws SQLException {
        checked.beforeDrawing(transaction);
        var held = HeldWrites.of(transaction);
        if (held == null) Write.sendEqual(transaction, writes);
        else writes.forEach(held::add);
    }

    private static Supplier<String> failureOf(PendingMessage message) {
        return () -> "publish " + message + ": cannot be stored in the outbox";
    }

    @Override
    public Map<OutboxRecord.Key, Found> find(List<OutboxRecord.Key> keys) throws SQLException {
        return database.call(connection -> {
            try (var statement = connection.prepareStatement(find)) {
                statement.setObject(1, lanes(keys, OutboxRecord.Key::lane));
                statement.setObject(2, longs(keys, OutboxRecord.Key::id));
                var found = HashMap.<OutboxRecord.Key, Found>newHashMap(keys.size());
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) {
                        var state = rows.getBoolean(3) ? State.RESERVED : rows.wasNull() ? State.FREE : State.EXPIRED;
                        found.put(keys.get(rows.getInt(1) - 1), new Found(rows.getLong(2), state));
                    }
                }
                return found;
            }
        });
    }

    @Override
    public void settle(List<Reservation> confirmed, List<Reservation> released, List<Reservation> extended)
            throws SQLException {
        var all = Stream.of(confirmed, released, extended).flatMap(List::stream).toList();
        database.call(connection -> {
            try (var statement = connection.prepareStatement(settle)) {
                statement.setObject(1, lanes(all, each -> each.key().lane()));
                statement.setObject(2, longs(all, each -> each.key().id()));
                statement.setObject(3, longs(all, Reservation::ticket));
                statement.setInt(4, confirmed.size());
                statement.setInt(5, released.size());
                statement.setLong(6, EXTENSION.toMillis());
                return statement.execute();
            }
        });
    }

    private int bind(PreparedStatement statement, int before, Reservation wanted, PostgresLanes.Server server)
            throws SQLException {
        var pending = wanted.message();
        int lane = Reservation.lane(pending);
        int i = before;
        if (wanted.purpose() != Purpose.SEND) statement.setBoolean(++i, wanted.purpose() == Purpose.SEND_OR_WITHHOLD);
        SqlTimes.setTime(statement, ++i, server.startedAt());
        statement.setLong(++i, server.id());
        statement.setShort(++i, (short) lane);
        statement.setString(++i, sequences[lane]);
        statement.setString(++i, pending.subject());
        statement.setLong(++i, wanted.firstTicket());
        statement.setLong(++i, wanted.ticket());
        i = bind(statement, i, pending);
        statement.setLong(++i, wanted.ticket());
        statement.setString(++i, sequences[lane]);
        return i;
    }

    private int bind(PreparedStatement statement, int before, PendingMessage pending) throws SQLException {
        var message = pending.message();
        var properties = message.properties();
        var id = Objects.requireNonNull(properties.messageId(), "messageId");
        int lane = Lane.of(pending.subject(), id);
        int i = before;
        statement.setShort(++i, (short) lane);
        statement.setString(++i, sequences[lane]);
        statement.setString(++i, pending.subject());
        statement.setBoolean(++i, pending.mustRoute());
        statement.setString(++i, message.exchange());
        statement.setString(++i, message.routingKey());
        statement.setString(++i, id);
        statement.setString(++i, properties.appId());
        statement.setString(++i, properties.type());
        SqlTimes.setTime(statement, ++i, Objects.requireNonNull(properties.timestamp(), "timestamp"));
        statement.setString(++i, properties.contentType());
        statement.setString(++i, properties.correlationId());
        statement.setString(++i, (String) properties.headers().get(Correlation.TRACEPARENT));
        statement.setString(++i, (String) properties.headers().get(Correlation.TRACESTATE));
        statement.setBytes(++i, message.body());
        statement.setString(++i, OutboxHeaders.json(properties));
        return i;
    }
}
