package dev.tidings.postgres.internal.service;

import dev.tidings.UnavailableException;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.Links;
import dev.tidings.internal.store.Route;
import dev.tidings.internal.store.ServicePast;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.spi.DatabaseOutage;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Rows of the {@link #TABLES} and of {@code service_binding}, which the functions of migration 25 read and write. */
public final class PostgresChanges implements ChangeRecords {
    /** A service runs without rights on these tables. */
    public static final List<String> TABLES =
            List.of("service_revision", "service_declaration", "service_link", "service_dropped", "service_owner");

    private static final String LOCK_NOT_AVAILABLE = "55P03";

    private static final String CLAIM = """
        insert into {schema}.service_owner as o (names) values (array[?::text])
            on conflict (singleton) do update set names = o.names returning names""";

    private static final String READ = "select {schema}.service_past(?)";
    private static final String WRITE = "select {schema}.service_decide(?, ?::jsonb)";
    private static final String WITHDRAW = "delete from {schema}.service_declaration where instance = ? returning true";
    private static final String HAND_OVER = "select {schema}.service_hand_over(?::bigint[], ?)";
    private static final String SWEEP = "select {schema}.service_sweep()";

    /** Discarded messages move too, because their rows detect their copies. */
    private static final String STORED = """
        select id, type, exchange, routing_key from {schema}.unhandled where queue = ? and id > ? order by id limit 2000""";

    private static final String COPY = """
        insert into {schema}.unhandled (queue, {columns})
        select ?, {columns} from {schema}.unhandled where id = any(?::bigint[]) order by id
            on conflict do nothing returning id""".replace("{columns}", """
        state, source, message_id, time, type, subject, correlation_id, blocks, publisher, stamp, predecessor_id, waits_until,
                due_at, attempts, ended, replays, came_at,
        first_failure, last_failure, reason, awaits_version_since, detail, exception, stack, exchange, routing_key,
        properties, body, edited_body, discarded_at, discard_reason""");

    private final Database database;
    private final Schema schema;

    public PostgresChanges(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public @Nullable String claim(String application) {
        var owners = ask(CLAIM, row -> List.of((String[]) row.getArray(1).getArray()), application)
                .getFirst();
        return owners.contains(application) ? null : owners.getFirst();
    }

    @Override
    public ServicePast read(String instance) {
        var json = JsonMapper.shared()
                .readTree(ask(READ, row -> row.getString(1), instance).getFirst());
        var instances = listOf(json.path("instances"), PostgresChanges::instance);
        var links = listOf(
                json.path("links"),
                each -> new Links.Link(text(each, "queue"), text(each, "former"), text(each, "type")));
        var stored = new HashMap<String, Set<String>>();
        for (var each : json.path("stored"))
            stored.computeIfAbsent(text(each, "queue"), queue -> new HashSet<>())
                    .add(text(each, "type"));
        return new ServicePast(
                json.path("revision").asLong(0),
                text(json, "transport"),
                listOf(json.path("bindings"), PostgresChanges::recorded),
                new Links(Set.copyOf(links)),
                instances.stream()
                        .filter(each -> each.name().equals(instance))
                        .findAny()
                        .orElse(null),
                instances.stream().filter(each -> !each.name().equals(instance)).toList(),
                new ServicePast.Queues(texts(json, "queues"), texts(json, "paused"), texts(json, "dropped"), stored));
    }

    private static ServicePast.Instance instance(JsonNode row) {
        return new ServicePast.Instance(
                text(row, "instance"),
                text(row, "transport"),
                texts(row, "queues"),
                texts(row, "held"),
                row.path("is_moving").asBoolean());
    }

    private static ServicePast.Recorded recorded(JsonNode row) {
        return new ServicePast.Recorded(
                new Route(text(row, "queue"), text(row, "type"), text(row, "exchange"), text(row, "routing_key")),
                text(row, "source"),
                texts(row, "origins"),
                text(row, "renamed_from"),
                row.hasNonNull("saga"),
                row.path("is_leaving").asBoolean(),
                row.path("is_copied").asBoolean(),
                row.path("is_used").asBoolean(),
                row.path("is_wanted").asBoolean(),
                row.path("is_recent").asBoolean());
    }

    private static String text(JsonNode row, String name) {
        return row.hasNonNull(name) ? row.path(name).asString() : "";
    }

    private static Set<String> texts(JsonNode row, String name) {
        return Set.copyOf(listOf(row.path(name), JsonNode::asString));
    }

    private static <T> List<T> listOf(JsonNode array, Function<JsonNode, T> element) {
        return array.valueStream().map(element).toList();
    }

    @Override
    public boolean write(long revision, Decision decision) {
        var instance = decision.instance();
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("instance", instance.name())
                .put("source", decision.source())
                .put("transport", instance.transport())
                .put("is_moving", instance.isMoving());
        instance.queues().forEach(json.putArray("queues")::add);
        instance.held().forEach(json.putArray("held")::add);
        add(decision.declared(), json.putArray("bindings"));
        add(decision.step().leaving(), json.putArray("leaving"));
        add(decision.step().copied(), json.putArray("copied"));
        add(decision.step().left(), json.putArray("left"));
        var recorded = json.putArray("recorded");
        for (var each : decision.recorded()) add(each, recorded);
        var links = json.putArray("links");
        for (var each : decision.step().links())
            links.addObject()
                    .put("queue", each.queue())
                    .put("former", each.former())
                    .put("type", each.type());
        return ask(WRITE, row -> row.getBoolean(1), revision, json.toString()).getFirst();
    }

    private static void add(Set<Route> routes, ArrayNode array) {
        for (var each : routes) array.add(String.join(" ", each.queue(), each.type(), each.exchange(), each.key()));
    }

    private static void add(Entry entry, ArrayNode array) {
        var row = array.addObject()
                .put("queue", entry.route().queue())
                .put("type", entry.route().type())
                .put("exchange", entry.route().exchange())
                .put("routing_key", entry.route().key())
                .put("saga", entry.saga())
                .put("renamed_from", entry.renamedFrom());
        entry.origins().forEach(row.putArray("origins")::add);
    }

    @Override
    public void withdraw(String instance) {
        ask(WITHDRAW, row -> true, instance);
    }

    @Override
    public List<Stored> stored(String queue, long afterId) {
        return ask(
                STORED,
                row -> new Stored(row.getLong(1), row.getString(2), row.getString(3), row.getString(4)),
                queue,
                afterId);
    }

    @Override
    public void handOver(List<Long> ids, String heir) {
        ask(HAND_OVER, row -> true, ids.stream().mapToLong(Long::longValue).toArray(), heir);
    }

    @Override
    public void copy(List<Long> ids, String heir) {
        var numbers = ids.stream().mapToLong(Long::longValue).toArray();
        handOver(ask(COPY, row -> row.getLong(1), heir, numbers), heir); // wakes those that waited for a handler
    }

    @Override
    public int sweep() {
        return ask(SWEEP, row -> row.getInt(1)).getFirst();
    }

    private interface Reader<T> {
        T of(ResultSet row) throws SQLException;
    }

    private <T> List<T> ask(String sql, Reader<T> reader, Object... values) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(sql))) {
                for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
                var all = new ArrayList<T>();
                try (var rows = statement.executeQuery()) {
                    while (rows.next()) all.add(reader.of(rows));
                }
                return all;
            } catch (SQLException e) {
                if (LOCK_NOT_AVAILABLE.equals(e.getSQLState()) || DatabaseOutage.isConflict(e))
                    throw new UnavailableException("the record of the service is locked", e);
                throw e;
            }
        });
    }
}
