package dev.tidings.postgres.internal.outbox;

import static java.util.Objects.requireNonNull;

import dev.tidings.Correlation;
import dev.tidings.MessageProperties;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ArchiveSettings;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.postgres.internal.jdbc.Statements;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.spi.OutgoingMessage;
import java.net.URI;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The tables {@code archive…} as an instance uses them. A trigger copies the rows of the outbox. */
public record PostgresArchive(Database database, Schema schema) implements ArchiveRecords {

    private static final String REPORT =
            "select {schema}.archive_report(?, ?, ? * interval '1 ms', ?, ?, ? * interval '1 ms')";

    private static final String UPKEEP = "select {schema}.archive_upkeep()";

    /** Autovacuum comes once a minute at best, which is too seldom for a busy archive. Only an owner may vacuum. */
    private static final String NEEDS_VACUUM = """
        select pg_total_relation_size(c.oid) > s.most_bytes / 3 * 2 and pg_has_role(c.relowner, 'usage')
          from pg_class c, {schema}.archive_state s where c.oid = '{schema}.archive'::regclass and s.singleton""";

    private static final String VACUUM = "vacuum (skip_locked) {schema}.archive";
    private static final String PATTERNS_BESIDE =
            "select distinct pattern from {schema}.archive_reader where exchange = ? and queue <> ?";

    private static final String NOTE = "select * from {schema}.archive_note(?, ?, ?, ?::timestamptz[])";
    private static final String LIST = "select * from {schema}.archive_list(?, ?, ?::timestamptz, ?::timestamptz, ?)";

    private static final String BODIES = """
        select a.* from unnest(?::timestamptz[], ?::smallint[], ?::bigint[]) k (sent_at, lane, id)
         cross join lateral (select * from {schema}.archive a
                              where (a.sent_at, a.lane, a.id) = (k.sent_at, k.lane, k.id) and a.body is not null offset 0) a""";

    /** Follows the rules of {@code archive_copy}. The condition runs once, before the first row gets its position. */
    private static final String ADD = """
        insert into {schema}.archive
        select m.at, -1, m.id, clock_timestamp(), m.is_promised, m.subject, m.must_route, m.exchange, m.key, m.message_id,
               m.source, m.type, m.time, m.media_type, m.correlation_id, m.parent, m.state,
               case when m.is_promised and m.type <> all(array(select unnest(without_bodies) from {schema}.archive_state)) then m.body end,
               m.headers::json
          from unnest(?::timestamptz[], ?::bigint[], ?::boolean[], ?::text[], ?::boolean[], ?::text[], ?::text[], ?::text[], ?::text[],
                      ?::text[], ?::timestamptz[], ?::text[], ?::text[], ?::text[], ?::text[], ?::text[], ?::bytea[])
               m (at, id, is_promised, subject, must_route, exchange, key, message_id, source, type, time, media_type,
                  correlation_id, parent, state, headers, body)
         where (select {schema}.archive_enter()::text) is not null""";

    @Override
    public @Nullable View report(String instance, URI source, ArchiveSettings settings) {
        var json = rows(
                        REPORT,
                        row -> Optional.ofNullable(row.getString(1)),
                        instance,
                        source.toString(),
                        settings.retention().toMillis(),
                        settings.mostBytes(),
                        settings.withoutBodies().toArray(String[]::new),
                        SETTLES.toMillis())
                .getFirst();
        return json.map(text -> JsonMapper.shared().readValue(text, View.class)).orElse(null);
    }

    @Override
    public boolean upkeep() {
        return rows(UPKEEP, row -> row.getBoolean(1)).getFirst();
    }

    @Override
    public void vacuum() {
        if (!rows(NEEDS_VACUUM, row -> row.getBoolean(1)).contains(true)) return;
        DatabaseOutage.ask(() -> database.borrow(connection -> {
            try (var statement = connection.createStatement()) {
                return statement.execute(schema.in(VACUUM));
            }
        }));
    }

    @Override
    public Map<String, Instant> note(Source source, Map<String, Instant> reached) {
        var before = new HashMap<String, Instant>();
        for (var each : rows(
                NOTE,
                row -> Map.entry(row.getString("pattern"), timeIn(row, "reached")),
                source.queue(),
                source.exchange(),
                texts(reached.keySet(), pattern -> pattern),
                texts(reached.values(), SqlArrays::time))) before.put(each.getKey(), each.getValue());
        return before;
    }

    @Override
    public List<String> patternsBeside(Source source) {
        return rows(PATTERNS_BESIDE, row -> row.getString(1), source.exchange(), source.queue());
    }

    @Override
    public Page list(Source source, Instant after, Instant until) {
        var found = new ArrayList<Row>();
        var reached = rows(
                LIST,
                row -> {
                    if (row.getString("message_id") != null) found.add(rowIn(row));
                    return timeIn(row, "reached");
                },
                source.queue(),
                source.exchange(),
                SqlArrays.time(after),
                SqlArrays.time(until),
                PAGE);
        return new Page(found, reached.getFirst());
    }

    private static Row rowIn(ResultSet row) throws SQLException {
        var subject = row.getString("subject");
        return new Row(
                new Key(timeIn(row, "sent_at"), row.getInt("lane"), row.getLong("id")),
                timeIn(row, "created_at"),
                row.getString("routing_key"),
                row.getBoolean("must_route"),
                new Identity(
                        row.getString("source"),
                        row.getString("message_id"),
                        row.getString("type"),
                        timeIn(row, "time")),
                row.getInt("bytes"),
                subject == null ? null : new Line(subject, row.getBoolean("is_linked")));
    }

    @Override
    public List<OutgoingMessage> bodiesOf(List<Row> wanted) {
        return rows(
                BODIES,
                PostgresOutboxRecords::messageIn,
                texts(wanted, each -> SqlArrays.time(each.key().position())),
                texts(wanted, each -> each.key().lane()),
                texts(wanted, each -> each.key().id()));
    }

    @Override
    public void add(List<Direct> messages) {
        var sent = messages.stream().map(each -> each.message().message()).toList();
        var properties = sent.stream().map(OutgoingMessage::properties).toList();
        Object[] columns = {
            texts(messages, each -> SqlArrays.time(each.sentAt())),
            texts(messages, Direct::number),
            texts(messages, Direct::isPromised),
            texts(messages, each -> each.message().subject()),
            texts(messages, each -> each.message().mustRoute()),
            texts(sent, OutgoingMessage::exchange),
            texts(sent, OutgoingMessage::routingKey),
            texts(properties, MessageProperties::messageId),
            texts(properties, MessageProperties::appId),
            texts(properties, MessageProperties::type),
            texts(properties, each -> SqlArrays.time(requireNonNull(each.timestamp()))),
            texts(properties, MessageProperties::contentType),
            texts(properties, MessageProperties::correlationId),
            texts(properties, each -> each.text(Correlation.TRACEPARENT)),
            texts(properties, each -> each.text(Correlation.TRACESTATE)),
            texts(properties, OutboxHeaders::json),
            sent.stream().map(OutgoingMessage::body).toArray(byte[][]::new)
        };
        DatabaseOutage.ask(() -> {
            Statements.run(database, schema.in(ADD), columns);
            return messages;
        });
    }

    private <T> List<T> rows(String sql, Statements.Reader<T> reader, Object... values) {
        return DatabaseOutage.ask(() -> Statements.rows(database, schema.in(sql), reader, values));
    }

    private static <T> Object texts(Collection<T> items, Function<T, @Nullable Object> part) {
        return items.stream()
                .map(each -> Objects.toString(part.apply(each), null))
                .toArray(String[]::new);
    }

    private static Instant timeIn(ResultSet row, String column) throws SQLException {
        return requireNonNull(SqlTimes.instant(row, column));
    }
}
