package dev.tidings.postgres.internal.inbox;

import dev.tidings.internal.store.OrderRecords;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.HeldWrites;
import dev.tidings.postgres.internal.jdbc.KnownServers;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.Statements;
import dev.tidings.postgres.internal.jdbc.StoredText;
import dev.tidings.postgres.internal.jdbc.Write;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLState;
import tools.jackson.databind.node.JsonNodeFactory;

/** The rows of {@code queue_start}, {@code queue_passed} and {@code queue_turn}, and the retention of links. */
public record PostgresOrder(Database database, Schema schema) implements OrderRecords {

    private static final String BEGIN = "select {schema}.queue_begin(?, ?, ?, ?::text[])";

    private static final String STARTS = """
        select exchange, pattern, since, oldest, (exchange, pattern) in (select * from {schema}.queue_used_bindings(?))
          from {schema}.queue_start where queue = ?""";

    /** No link names a message without a stamp, or one that is older than the links. Of very many, it assumes so. */
    private static final String HAS_OLD_BLOCKERS = """
        select count(*) = 1000 or to_timestamp(min(stamp) / 1000000) < now() - interval '6 days'
          from (select stamp from {schema}.unhandled where queue = ? and blocks and state <> 'DISCARDED'
                 order by subject, stamp limit 1000) u""";

    private static final String RECEIVED =
            "update {schema}.queue_start set oldest = least(oldest, ?) where queue = ? and exchange = ? and pattern = ?";

    private static final String TAKE_TURNS = "select * from {schema}.queue_take_turns(?, ?, ?::jsonb, ?)";
    private static final String ANNOUNCE = "select {schema}.queue_announce(?, ?, ?)";
    private static final String PASS = "select {schema}.queue_pass(?, ?, ?, ?, ?)";
    private static final String IS_OVERTAKEN = "select {schema}.queue_is_overtaken(?, ?, ?, ?, ?)";

    /** Each follower pays for it, so it is cheaper than the expression of {@link KnownServers}. */
    private static final String SERVER = "select pg_postmaster_start_time()";

    /** A held write must raise an error. */
    private static final String REQUIRE_SERVER = "select 1 / (pg_postmaster_start_time() = ?)::int";

    private static final String FORGET_LINKS =
            "select {schema}.outbox_links_forget() + {schema}.queue_passed_forget() > 0";

    @Override
    public void begin(String queue, Set<Binding> bindings, @Nullable Set<String> doubted) throws SQLException {
        Statements.run(
                database,
                schema.in(BEGIN),
                queue,
                bindings.stream().map(Binding::exchange).toArray(String[]::new),
                bindings.stream().map(Binding::pattern).toArray(String[]::new),
                doubted == null ? null : doubted.toArray(String[]::new));
    }

    @Override
    public boolean announce(String queue, Set<Binding> bindings) throws SQLException {
        return ask(
                ANNOUNCE,
                queue,
                bindings.stream().map(Binding::exchange).toArray(String[]::new),
                bindings.stream().map(Binding::pattern).toArray(String[]::new));
    }

    @Override
    public Starts startsOf(String queue) throws SQLException {
        return new Starts(
                Statements.rows(database, schema.in(STARTS), PostgresOrder::start, queue, queue),
                ask(HAS_OLD_BLOCKERS, queue));
    }

    private static Start start(ResultSet row) throws SQLException {
        return new Start(
                new Binding(row.getString(1), row.getString(2)), row.getLong(3), row.getLong(4), row.getBoolean(5));
    }

    @Override
    public void received(String queue, Binding binding, long stamp) throws SQLException {
        Statements.run(database, schema.in(RECEIVED), stamp, queue, binding.exchange(), binding.pattern());
    }

    @Override
    public boolean pass(Event event, Starts read) throws SQLException {
        return ask(
                PASS, event.queue(), StoredText.of(event.subject()), event.publisher(), event.stamp(), read.oldest());
    }

    @Override
    public boolean isOvertaken(Event event) throws SQLException {
        return ask(
                IS_OVERTAKEN,
                event.queue(),
                StoredText.of(event.subject()),
                event.publisher(),
                event.stamp(),
                event.id());
    }

    @Override
    public long server() throws SQLException {
        var startedAt = Statements.rows(database, SERVER, row -> row.getObject(1, OffsetDateTime.class));
        return ChronoUnit.MICROS.between(Instant.EPOCH, startedAt.getFirst().toInstant());
    }

    @Override
    public void requireServer(Connection transaction, long server) throws SQLException {
        HeldWrites.Binding binding = (statement, before) -> {
            SqlTimes.setTime(statement, before + 1, Instant.EPOCH.plus(server, ChronoUnit.MICROS));
            return before + 1;
        };
        var write = new Write(REQUIRE_SERVER, binding, () -> "the server cannot be checked", null);
        var held = HeldWrites.of(transaction);
        if (held != null) {
            held.add(write);
            return;
        }
        try {
            Write.sendAll(transaction, List.of(write));
        } catch (SQLException e) {
            throw asAnotherServer(e);
        }
    }

    /** Returns the failure of {@link #REQUIRE_SERVER} as an outage. No other held write divides. */
    static SQLException asAnotherServer(SQLException failure) {
        return PSQLState.DIVISION_BY_ZERO.getState().equals(failure.getSQLState())
                ? new SQLRecoverableException(
                        "the database is another server now, or has restarted", PSQLState.CONNECTION_FAILURE.getState())
                : failure;
    }

    @Override
    public List<Turn> takeTurns(String instance, String transport, List<Wish> wishes, Duration lease)
            throws SQLException {
        var json = JsonNodeFactory.instance.arrayNode();
        for (var wish : wishes) {
            var row = json.addObject()
                    .put("queue", wish.queue())
                    .put("wants", wish.wants())
                    .put("is_asked", wish.isAsked())
                    .put("needed_ms", wish.neededFor().toMillis());
            wish.proven().forEach(row.putArray("proven")::add);
            wish.unlinked().stream().map(StoredText::of).forEach(row.putArray("unlinked")::add);
        }
        return Statements.rows(
                database,
                schema.in(TAKE_TURNS),
                PostgresOrder::turn,
                instance,
                transport,
                json.toString(),
                lease.toMillis());
    }

    private static Turn turn(ResultSet row) throws SQLException {
        return new Turn(
                row.getString(1),
                Set.of((String[]) row.getArray(2).getArray()),
                row.getBoolean(3),
                row.getBoolean(4),
                row.getBoolean(5),
                row.getBoolean(6));
    }

    @Override
    public boolean forgetLinks() throws SQLException {
        return ask(FORGET_LINKS);
    }

    private boolean ask(String sql, Object... values) throws SQLException {
        return Statements.rows(database, schema.in(sql), row -> row.getBoolean(1), values)
                .getFirst();
    }
}
