package dev.tidings.postgres.internal.queues;

import dev.tidings.MessageProperties;
import dev.tidings.Trouble;
import dev.tidings.internal.text.KeyPattern;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlArrays;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.postgres.internal.jdbc.StoredProperties;
import dev.tidings.postgres.internal.queues.OwnConsumers.Part;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.QueueDepth;
import dev.tidings.spi.Topology;
import dev.tidings.spi.Topology.Binding;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The calls of the functions in the queues' migrations, which state their rules. Each method is one statement. */
record BrokerStatements(Schema schema) {

    private static final String MISSING =
            "select p.name from unnest(?::text[]) p (name) where not exists (select from {schema}.queue q where q.name = p.name)";

    /** A standby or a physical copy has the same numbers. A restored dump gets others. */
    private static final String IDENTITY = """
        select concat_ws('/', 'postgresql ' || system_identifier, d.oid, '{schema}')
          from pg_control_system(), pg_database d where d.datname = current_database()""";

    private static final Logger log = LoggerFactory.getLogger(PostgresBroker.class);

    /** A notification has at most 8,000 bytes. The heartbeat finds further queues. */
    private static final int MOST_NOTIFIED = 300;

    /**
     * @param queue null if the exchange of these messages is missing
     * @param written those that have got a row
     * @param firstTaken the id of the first row, if the client's own consumer has taken them all
     */
    record Routed(
            @Nullable Long queue,
            List<Integer> numbers,
            boolean isRemote,
            List<Integer> written,
            @Nullable Long firstTaken) {}

    /** @param ids null if the consumer is gone */
    record Taken(@Nullable List<Long> ids, int redelivered) {}

    record Beat(List<BrokerConsumer> due, boolean hasOrphans) {}

    /** @param age null if nothing waits */
    record Depth(String queue, QueueDepth counts, @Nullable Duration age) {}

    interface Row<R> {
        R of(ResultSet row) throws SQLException;
    }

    boolean declare(Connection connection, Topology topology) throws SQLException {
        var bindings = topology.bindings();
        return run(
                connection,
                "declare_topology(?, ?, ?, ?, ?, ?, ?)",
                texts(topology.exchanges(), name -> name),
                texts(topology.queues(), name -> name),
                texts(topology.orderedQueues(), name -> name),
                texts(bindings, Binding::exchange),
                texts(bindings, Binding::queue),
                texts(bindings, Binding::pattern),
                texts(bindings, BrokerStatements::expressionOf));
    }

    String identity(Connection connection) throws SQLException {
        return SqlTexts.strings(connection, schema.in(IDENTITY)).getFirst();
    }

    /** Returns those of the queues that do not exist. */
    List<String> missing(Connection connection, Set<String> queues) throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(MISSING))) {
            statement.setObject(1, queues.toArray(String[]::new));
            var missing = new ArrayList<String>();
            try (var rows = statement.executeQuery()) {
                while (rows.next()) missing.add(rows.getString(1));
            }
            return missing;
        }
    }

    private static @Nullable String expressionOf(Binding binding) {
        if (!new KeyPattern(binding.pattern()).hasWildcard()) return null;
        return Stream.of(binding.pattern().split("\\.", -1))
                .map(word -> switch (word) {
                    case "*" -> "\\.[^.]*";
                    case "#" -> "(?:\\..*)?";
                    default -> "\\." + word.replaceAll("\\p{Punct}", "\\\\$0");
                })
                .collect(Collectors.joining("", "^", "$"));
    }

    List<Routed> publish(Connection connection, BrokerSession session, List<Publish> batch, Collection<Part> own)
            throws SQLException {
        var arguments = withMessages(batch, session.id());
        var sql = "select *, numbers, null::bigint from {schema}.publish(?, ?, ?, ?, ?)";
        if (!own.isEmpty()) {
            var queues = own.stream().mapToLong(each -> each.consumer().queue()).toArray();
            var consumers = texts(own, each -> each.consumer().id().toString());
            boolean proves = own.stream().anyMatch(each -> !each.offered().isEmpty());
            Collections.addAll(arguments, queues, consumers);
            if (proves)
                Collections.addAll(arguments, session.id(), arguments.get(1), arguments.get(2), queues, consumers);
            arguments.add(texts(own, each -> arrayOf(each.handed())));
            if (proves) arguments.add(texts(own, each -> arrayOf(each.offered())));
            arguments.add(own.stream().mapToInt(Part::room).toArray());
            sql = "select * from {schema}.publish_and_take(?, ?, ?, ?, ?, ?, ?::uuid[], "
                    + (proves ? "{schema}.in_turn(?, ?, ?, ?, ?::uuid[], ?, ?)" : "?") + ", ?)";
        }
        return query(
                connection,
                sql,
                row -> new Routed(
                        row.getObject(1, Long.class),
                        List.of((Integer[]) row.getArray(2).getArray()),
                        row.getBoolean(3),
                        List.of((Integer[]) row.getArray(4).getArray()),
                        row.getObject(5, Long.class)),
                arguments.toArray());
    }

    /** Returns the id of the first row, or null if the queue is gone. */
    @Nullable
    Long keep(Connection connection, BrokerConsumer consumer, List<Publish> handed) throws SQLException {
        return query(
                        connection,
                        "select {schema}.keep_handed(?, ?, ?, ?, ?, ?)",
                        row -> Optional.ofNullable(row.getObject(1, Long.class)),
                        withMessages(handed, consumer.queue(), consumer.id()).toArray())
                .getFirst()
                .orElse(null);
    }

    private static List<@Nullable Object> withMessages(List<Publish> batch, Object... first) {
        var arguments = new ArrayList<@Nullable Object>();
        for (var each : first) arguments.add(each);
        arguments.add(texts(batch, each -> each.message().exchange()));
        arguments.add(texts(batch, each -> each.message().routingKey()));
        arguments.add(texts(batch, Publish::properties));
        arguments.add(batch.stream().map(each -> each.message().body()).toArray(byte[][]::new));
        return arguments;
    }

    /** Has a transaction of its own, because PostgreSQL commits notifying transactions one after another. */
    boolean notifyOthers(Connection connection, BrokerSession session, List<Long> queues) throws SQLException {
        var payload = queues.stream()
                .limit(MOST_NOTIFIED)
                .map(String::valueOf)
                .collect(Collectors.joining(" ", session.id() + " ", ""));
        return query(
                        connection,
                        "select set_config('synchronous_commit', 'off', true), pg_notify('{schema}', ?)",
                        row -> true,
                        payload)
                .getFirst();
    }

    /** Returns none for the session's own notification, and for that of another program. */
    static List<Long> queuesIn(String payload, BrokerSession own) {
        if (payload.startsWith(own.id().toString())) return List.of();
        try {
            return Stream.of(payload.split(" ", -1)).skip(1).map(Long::valueOf).toList();
        } catch (NumberFormatException e) {
            return List.of();
        }
    }

    /** Returns the id of the queue, or null if the queue or the exchange of a temporary one is missing. */
    @Nullable
    Long subscribe(Connection connection, BrokerConsumer.Request request) throws SQLException {
        var bindings = request.bindings();
        return query(
                        connection,
                        "select {schema}.subscribe(?, ?, ?, ?, ?, ?, ?)",
                        row -> Optional.ofNullable(row.getObject(1, Long.class)),
                        request.session().id(),
                        request.id(),
                        request.address(),
                        request.isExclusive(),
                        texts(bindings, Binding::exchange),
                        texts(bindings, Binding::pattern),
                        texts(bindings, BrokerStatements::expressionOf))
                .getFirst()
                .orElse(null);
    }

    boolean unsubscribe(Connection connection, BrokerConsumer consumer) throws SQLException {
        return run(connection, "unsubscribe(?, ?)", consumer.queue(), consumer.id());
    }

    /** @param turns in the order of their queues */
    List<Taken> settleAndTake(Connection connection, BrokerSession session, List<BrokerConsumer.Turn> turns)
            throws SQLException {
        return query(
                connection,
                "select * from {schema}.settle_and_take(?, ?, ?::uuid[], ?, ?, ?)",
                row -> {
                    var ids = row.getArray(1);
                    return new Taken(ids == null ? null : List.of((Long[]) ids.getArray()), row.getInt(2));
                },
                session.id(),
                turns.stream().mapToLong(each -> each.consumer().queue()).toArray(),
                texts(turns, each -> each.consumer().id().toString()),
                texts(turns, each -> arrayOf(each.acks())),
                texts(turns, each -> arrayOf(each.requeues())),
                turns.stream().mapToInt(BrokerConsumer.Turn::wanted).toArray());
    }

    /** Returns the messages for a beginning of the list. A deleted one is empty. */
    List<Optional<IncomingMessage>> read(
            Connection connection, BrokerSession session, List<BrokerConsumer.Claim> claims) throws SQLException {
        var next = claims.iterator();
        return query(
                connection,
                "select * from {schema}.read_messages(?, ?, ?)",
                row -> {
                    var queue = next.next().consumer().name();
                    var body = row.getBytes(4);
                    if (body == null) return Optional.empty();
                    return Optional.of(new IncomingMessage(
                            queue, row.getString(1), row.getString(2), propertiesOf(queue, row.getString(3)), body));
                },
                session.id(),
                claims.stream().mapToLong(each -> each.consumer().queue()).toArray(),
                claims.stream().mapToLong(BrokerConsumer.Claim::id).toArray());
    }

    /** One damaged row must not stop all queues. Its body decides whether it is handled or parked. */
    private static MessageProperties propertiesOf(String queue, String json) {
        try {
            return StoredProperties.read(json);
        } catch (RuntimeException e) {
            log.warn("delivering a message without its unreadable properties, queue={}", queue);
            return MessageProperties.none();
        }
    }

    boolean replaceSession(Connection connection, @Nullable BrokerSession ended, @Nullable BrokerSession begun)
            throws SQLException {
        return run(
                connection,
                "replace_session(?, ?, ?)",
                ended == null ? null : ended.id(),
                begun == null ? null : begun.id(),
                BrokerSession.LEASE_MILLIS);
    }

    /** Returns whether more may be left. */
    boolean releaseOrphans(Connection connection) throws SQLException {
        return query(connection, "select {schema}.release_orphans()", row -> row.getBoolean(1))
                .getFirst();
    }

    /** Returns null if the session has ended. */
    @Nullable
    Beat heartbeat(Connection connection, BrokerSession session, List<BrokerConsumer> consumers) throws SQLException {
        var beats = query(
                connection,
                "select * from {schema}.heartbeat(?, ?, ?, ?::uuid[])",
                row -> new Beat(
                        Stream.of((Integer[]) row.getArray(1).getArray())
                                .map(number -> consumers.get(number - 1))
                                .toList(),
                        row.getBoolean(2)),
                session.id(),
                BrokerSession.LEASE_MILLIS,
                consumers.stream().mapToLong(BrokerConsumer::queue).toArray(),
                texts(consumers, each -> each.id().toString()));
        return beats.isEmpty() ? null : beats.getFirst();
    }

    List<Depth> depths(Connection connection, Collection<String> queues) throws SQLException {
        return query(
                connection,
                "select name, waiting, consumers, (extract(epoch from age) * 1000)::bigint from {schema}.depths(?)",
                row -> new Depth(
                        row.getString(1),
                        new QueueDepth(row.getLong(2), row.getInt(3)),
                        row.getObject(4) == null ? null : Duration.ofMillis(Math.max(0, row.getLong(4)))),
                texts(queues, name -> name));
    }

    List<Trouble> oldSnapshot(Connection connection) throws SQLException {
        return query(
                connection,
                "select holder, transactions from {schema}.old_snapshot()",
                row -> TroubleKind.SNAPSHOT_OLD.at(
                        "", 1, row.getString(1) + " is " + row.getLong(2) + " transactions old"));
    }

    boolean run(Connection connection, String call, @Nullable Object... arguments) throws SQLException {
        return query(connection, "select {schema}." + call, row -> true, arguments)
                .getFirst();
    }

    <R> List<R> query(Connection connection, String sql, Row<R> reader, @Nullable Object... arguments)
            throws SQLException {
        try (var statement = connection.prepareStatement(schema.in(sql))) {
            for (int i = 0; i < arguments.length; i++) statement.setObject(i + 1, arguments[i]);
            try (var rows = statement.executeQuery()) {
                var all = new ArrayList<R>();
                while (rows.next()) all.add(reader.of(rows));
                return all;
            }
        }
    }

    private static <T> @Nullable Object texts(@Nullable Collection<T> values, SqlArrays.Column<T> column) {
        if (values == null) return null;
        var texts = new @Nullable String[values.size()];
        int i = 0;
        for (var value : values) texts[i++] = (String) column.of(value);
        return texts;
    }

    private static String arrayOf(List<? extends Number> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
    }
}
