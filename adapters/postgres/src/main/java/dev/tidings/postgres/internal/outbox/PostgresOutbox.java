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
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.Write;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The writing side of the outbox. All messages of a call are inserted in one round trip. */
public final class PostgresOutbox implements Outbox {

    private static final String LOCK_SUBJECTS = "select {schema}.outbox_lock_subjects(?, ?)";

    private final Database database;
    private final PostgresLanes lanes;
    private final Schema schema;
    private final Map<OutboxInsert, String> inserts = new ConcurrentHashMap<>();
    private final String lockSubjects;
    private final String find;
    private final String settle;
    private final Sequences checked;
    private final String[] sequences = new String[Lane.COUNT];

    public PostgresOutbox(Database database, Schema schema, Sequences checked, PostgresLanes lanes) {
        this.database = database;
        this.lanes = lanes;
        this.checked = checked;
        this.schema = schema;
        this.lockSubjects = schema.in(LOCK_SUBJECTS);
        this.find = schema.in("select * from {schema}.outbox_find(?, ?)");
        this.settle = schema.in("select {schema}.outbox_settle(?, ?, ?, ?, ?, ?)");
        for (int lane = 0; lane < Lane.COUNT; lane++) sequences[lane] = schema.in("{schema}.outbox_id_") + lane;
    }

    @Override
    public void add(Connection transaction, List<PendingMessage> messages) throws SQLException {
        var writes = locksFor(messages);
        for (var each : messages)
            writes.add(new Write(
                    sqlOf(each, null),
                    (statement, before) -> bindRow(statement, bindLink(statement, before, each), each),
                    failureOf(each),
                    null));
        insert(transaction, writes);
    }

    @Override
    public void reserve(Connection transaction, List<Reservation> messages) throws SQLException {
        var server = lanes.reservingOn();
        var pending = messages.stream().map(Reservation::message).toList();
        if (server == null) {
            add(transaction, pending);
            return;
        }
        var writes = locksFor(pending);
        for (var each : messages)
            writes.add(new Write(
                    sqlOf(each.message(), each.purpose()),
                    (statement, before) -> bind(statement, before, each, server),
                    failureOf(each.message()),
                    new Write.Answer(row -> note(each, row), each::committed)));
        insert(transaction, writes);
    }

    private String sqlOf(PendingMessage message, @Nullable Purpose purpose) {
        return inserts.computeIfAbsent(OutboxInsert.of(message, purpose), form -> schema.in(form.sql()));
    }

    /** An insert locks its own subject. Several subjects need a statement before, which locks them in one order. */
    private List<Write> locksFor(List<PendingMessage> messages) {
        var writes = new ArrayList<Write>(messages.size() + 1);
        var linked = messages.stream().filter(PostgresOutbox::linksNow).toList();
        if (linked.stream()
                .allMatch(
                        each -> Objects.equals(each.subject(), linked.getFirst().subject()))) return writes;
        HeldWrites.Binding binding = (statement, before) -> {
            var connection = statement.getConnection();
            statement.setArray(
                    before + 1,
                    SqlArrays.of(
                            connection,
                            "text",
                            linked,
                            each -> each.message().properties().appId()));
            statement.setArray(before + 2, SqlArrays.of(connection, "text", linked, PendingMessage::subject));
            return before + 2;
        };
        writes.add(new Write(lockSubjects, binding, failureOf(linked.getFirst()), null));
        return writes;
    }

    private static boolean linksNow(PendingMessage message) {
        return message.linking() != null && !message.linking().isAtCommit();
    }

    private static void note(Reservation reservation, ResultSet row) throws SQLException {
        long id = row.getLong(1);
        var link = row.getString(2);
        if (link != null) reservation.link(link);
        if (id > 0) reservation.grant(id);
        else if (id < 0) reservation.withhold(-id);
    }

    private void insert(Connection transaction, List<Write> writes) throws SQLException {
        checked.beforeDrawing(transaction);
        var held = HeldWrites.of(transaction);
        if (held == null) Write.sendAll(transaction, writes);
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
        int i = bindLink(statement, before, pending);
        if (wanted.purpose() != Purpose.WITHHOLD) {
            SqlTimes.setTime(statement, ++i, server.startedAt());
            statement.setLong(++i, server.id());
            statement.setShort(++i, (short) lane);
            statement.setString(++i, sequences[lane]);
            statement.setString(++i, pending.subject());
            statement.setLong(++i, wanted.firstTicket());
            statement.setLong(++i, wanted.ticket());
        }
        i = bindRow(statement, i, pending);
        statement.setLong(++i, wanted.ticket());
        statement.setString(++i, sequences[lane]);
        return i;
    }

    private static int bindLink(PreparedStatement statement, int before, PendingMessage pending) throws SQLException {
        if (!linksNow(pending)) return before;
        var message = pending.message();
        int i = before;
        statement.setString(++i, message.properties().appId());
        statement.setString(++i, pending.subject());
        statement.setString(++i, message.properties().messageId());
        statement.setString(++i, message.exchange());
        statement.setString(++i, message.routingKey());
        statement.setBoolean(++i, Objects.requireNonNull(pending.linking()).hasNewId());
        return i;
    }

    private int bindRow(PreparedStatement statement, int before, PendingMessage pending) throws SQLException {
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
        var linking = pending.linking();
        if (linking != null && linking.isAtCommit()) statement.setBoolean(++i, linking.hasNewId());
        return i;
    }
}
