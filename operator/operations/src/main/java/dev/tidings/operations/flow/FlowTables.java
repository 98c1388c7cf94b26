package dev.tidings.operations.flow;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.tidings.Pauses.Pause;
import dev.tidings.internal.bridge.BridgeNotes;
import dev.tidings.internal.subscription.RoutePattern;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.operations.flow.ServiceFlow.Backlogs;
import dev.tidings.operations.flow.ServiceFlow.Binding;
import dev.tidings.operations.flow.ServiceFlow.Bridge;
import dev.tidings.operations.flow.ServiceFlow.Publication;
import dev.tidings.operations.flow.ServiceFlow.Queue;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import dev.tidings.spi.store.Backlog;
import dev.tidings.spi.store.Backlog.Place;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the {@link ServiceFlow} of one service. The cost does not grow with the number of messages. */
public final class FlowTables {

    private static final String SERVICE = """
        select array(select consumer from {schema}.inbox_consumer),
               (select count(*) from {schema}.outbox_relay where expires_at > clock_timestamp()),
               has_table_privilege(to_regclass('{schema}.service_broker_note'), 'select')""";

    private static final String BRIDGES =
            "select key, value from {schema}.service_broker_note where key like 'bridge-%'";

    /**
     * An age needs the rows themselves, a count only an index. So the age of this many rows or more is that of the one
     * with the lowest id, which was stored first.
     */
    private static final int AGED = 1_000;

    /** Beyond the bound, these oldest dead letters give the age. The newest fill the bound: the doctor reads them too. */
    private static final int OLDEST_DEAD = 100;

    /** The messages of the queue {@code a.name} in one state, in the order of their index. */
    private static final String MESSAGES = """
        select a.place, a.name, (extract(epoch from now() - case when c.rows < {aged}
                   then (select min({since}) from (select time, came_at {rows} limit {aged}) r)
                   else (select {since} from {schema}.unhandled where id = c.first) end) * 1000)::bigint, c.rows
          from places a
         cross join lateral (select count(*) as rows, min(id) as first from (select id {rows} limit {bound}) r) c
         where a.place = '{place}'""".replace("{since}", "least(nullif(time, 'epoch'), came_at)");

    /**
     * The conditions repeat those of the partial indexes. The function names the places, and its ages of the outbox
     * and of active sagas need only one row. Only the sum of the stuck sagas is used.
     */
    private static final String BACKLOGS = """
        with places as materialized (select * from {schema}.backlogs(1)),
        oldest as materialized (
            select id, queue, last_failure from {schema}.unhandled where state = 'DEAD' order by id limit {oldest})
        select place, name, waited, case
               when place = 'OUTBOX' then (select count(*) from (select from {schema}.outbox
                    where given_up_at is null limit {bound}) r)
               else (select count(*) from (select from {schema}.saga s
                    where s.status in ('RUNNING', 'COMPENSATING', 'STUCK') and s.name = a.name
                    order by s.version, s.id limit {bound}) r) end
          from places a where place in ('OUTBOX', 'ACTIVE_SAGAS')
        union all
        {retries}
        union all
        {blocked}
        union all
        select 'STUCK_SAGAS', '', (extract(epoch from now() - min(changed_at)) * 1000)::bigint,
               (select count(*) from (select from {schema}.saga where status = 'STUCK' limit {bound}) r)
          from (select changed_at from {schema}.saga where status = 'STUCK' limit {aged}) r having count(*) > 0
        union all
        select 'DEAD_LETTERS', queue, (extract(epoch from now() - min(last_failure)) * 1000)::bigint, count(*)
          from (select queue, last_failure from oldest
                union all
                (select queue, last_failure from {schema}.unhandled
                  where state = 'DEAD' and id > (select max(id) from oldest)
                  order by id desc limit {bound} - {oldest})) r
         group by queue""".replace("{retries}", messages(Place.RETRIES, "RETRY", "last_failure"))
            .replace("{blocked}", messages(Place.BLOCKED, "BEHIND", "subject"))
            .replace("{oldest}", String.valueOf(OLDEST_DEAD))
            .replace("{aged}", String.valueOf(AGED))
            .replace("{bound}", String.valueOf(Backlog.BOUND));

    /** Leaves the contracts out, because they are large. */
    private static final String ANNOUNCED =
            "select distinct queue, type, version from {schema}.announcement order by queue, type, version";

    /** Several applications may share a schema, and each records its own rows. */
    private static final String QUEUES = """
        select queue, max(saga), not bool_or(is_lasting),
               (select max(t.age) from {schema}.instance_trouble i, unnest(i.codes, i.names, i.ages) t (code, name, age)
                 where i.expires_at > clock_timestamp() and t.code = ? and t.name = queue)
          from {schema}.service_queue group by queue""";

    private static final String BINDINGS = """
        select distinct queue, type, exchange, routing_key from {schema}.service_binding
         order by queue, type, exchange, routing_key""";

    private static final String PUBLICATIONS = """
        select type, kind, exchange, routing_key, bool_or(is_observed) from {schema}.service_publication
         group by type, kind, exchange, routing_key order by type""";

    private final Map<String, Pause> pauses;
    private final List<Counted> counted;
    private final Map<String, List<Announced>> announced;
    private final Map<String, Recorded> recorded = new HashMap<>();
    private final Map<String, List<Bound>> bound = new HashMap<>();
    private final Map<String, String> bridges = new HashMap<>();

    private FlowTables(Service service) throws SQLException {
        pauses = service.store().pauses().list().stream().collect(toMap(Pause::queue, pause -> pause));
        counted = ByIndex.read(service, reading -> reading.query(BACKLOGS, Counted::of));
        announced = service.query(ANNOUNCED, Announced::of).stream().collect(groupingBy(Announced::queue));
    }

    private static String messages(Place place, String state, String order) {
        var rows =
                "from {schema}.unhandled where state = '" + state + "' and queue = a.name order by " + order + ", id";
        return MESSAGES.replace("{rows}", rows).replace("{place}", place.name());
    }

    public static ServiceFlow read(Service service) throws SQLException {
        var outline = service.query(SERVICE, Outline::of).getFirst();
        var tables = new FlowTables(service);
        var publications = tables.readRecords(service);
        if (outline.hasNotes()) tables.readBridges(service);
        boolean isRecorded = !publications.isEmpty() || !tables.recorded.isEmpty();
        var queues = tables.queues(outline.consumers());
        return new ServiceFlow(service.name(), isRecorded, outline.relays(), queues, publications, tables.totals());
    }

    private List<Publication> readRecords(Service service) throws SQLException {
        for (var each : service.query(QUEUES, Recorded::of, TroubleKind.QUEUE_LATE.code()))
            recorded.put(each.queue(), each);
        bound.putAll(service.query(BINDINGS, Bound::of).stream().collect(groupingBy(Bound::queue)));
        return service.query(
                PUBLICATIONS,
                row -> new Publication(
                        row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getBoolean(5)));
    }

    private void readBridges(Service service) throws SQLException {
        for (var note : service.query(BRIDGES, row -> Map.entry(row.getString(1), row.getString(2)))) {
            var otherSide = BridgeNotes.otherSideIn(note.getValue(), Instant.now());
            if (otherSide != null) bridges.put(note.getKey(), otherSide);
        }
    }

    private List<Queue> queues(List<String> consumers) {
        var names = new TreeSet<>(consumers);
        names.addAll(recorded.keySet());
        names.addAll(announced.keySet());
        names.addAll(pauses.keySet());
        for (var each : counted)
            if (each.is(Place.RETRIES) || each.is(Place.BLOCKED) || each.is(Place.DEAD_LETTERS)) names.add(each.name());
        return names.stream().map(this::queue).toList();
    }

    private Queue queue(String name) {
        var record = recorded.getOrDefault(name, new Recorded(name, null, false, null));
        var dead = at(Place.DEAD_LETTERS, name);
        return new Queue(
                name,
                record.saga(),
                record.isBroadcast(),
                pauses.get(name),
                bindings(name),
                at(Place.RETRIES, name).plus(at(Place.BLOCKED, name)),
                new Waiting(dead.count(), shared(Place.DEAD_LETTERS).isMinimum(), dead.oldest()),
                record.lateBy(),
                new Bridge(bridges.get(BridgeNotes.ACCEPTS + name), bridges.get(BridgeNotes.FORWARDS + name)));
    }

    /** Announcements stand in for the bindings that an earlier release does not record. */
    private List<Binding> bindings(String queue) {
        var told = announced.getOrDefault(queue, List.of());
        var bindings = new ArrayList<Binding>();
        for (var each : bound.getOrDefault(queue, List.of()))
            bindings.add(new Binding(each.type(), each.exchange(), each.routingKey(), versions(told, each.type())));
        for (var each : told) {
            var pattern = RoutePattern.announcedAs(each.type());
            if (pattern != null) {
                var binding = new Binding("", pattern.exchange(), pattern.pattern(), List.of());
                if (!bindings.contains(binding)) bindings.add(binding);
            } else if (bindings.stream().noneMatch(known -> known.type().equals(each.type()))) {
                bindings.add(new Binding(each.type(), "", "", versions(told, each.type())));
            }
        }
        return List.copyOf(bindings);
    }

    private static List<String> versions(List<Announced> told, String type) {
        return told.stream()
                .filter(each -> each.type().equals(type))
                .map(Announced::version)
                .toList();
    }

    private Backlogs totals() {
        return new Backlogs(
                Waiting.sum(all(Place.OUTBOX)),
                Waiting.sum(Stream.concat(all(Place.RETRIES), all(Place.BLOCKED))),
                shared(Place.DEAD_LETTERS),
                Waiting.sum(all(Place.ACTIVE_SAGAS)),
                shared(Place.STUCK_SAGAS));
    }

    /** Returns the total of a place whose count stops for all names together. */
    private Waiting shared(Place place) {
        var total = Waiting.sum(all(place));
        return new Waiting(total.count(), total.count() >= Backlog.BOUND, total.oldest());
    }

    private Stream<Waiting> all(Place place) {
        return counted.stream().filter(each -> each.is(place)).map(Counted::waiting);
    }

    private Waiting at(Place place, String name) {
        for (var each : counted) if (each.is(place) && each.name().equals(name)) return each.waiting();
        return Waiting.NONE;
    }

    private record Outline(List<String> consumers, int relays, boolean hasNotes) {
        static Outline of(ResultSet row) throws SQLException {
            return new Outline(List.of((String[]) row.getArray(1).getArray()), row.getInt(2), row.getBoolean(3));
        }
    }

    private record Counted(String place, String name, Waiting waiting) {
        static Counted of(ResultSet row) throws SQLException {
            long count = row.getLong(4);
            return new Counted(
                    row.getString(1),
                    row.getString(2),
                    new Waiting(count, count >= Backlog.BOUND, SqlTimes.age(row, 3)));
        }

        boolean is(Place other) {
            return place.equals(other.name());
        }
    }

    private record Announced(String queue, String type, String version) {
        static Announced of(ResultSet row) throws SQLException {
            return new Announced(row.getString(1), row.getString(2), row.getString(3));
        }
    }

    private record Recorded(
            String queue,
            @Nullable String saga,
            boolean isBroadcast,
            @Nullable Duration lateBy) {
        static Recorded of(ResultSet row) throws SQLException {
            return new Recorded(row.getString(1), row.getString(2), row.getBoolean(3), SqlTimes.age(row, 4));
        }
    }

    private record Bound(String queue, String type, String exchange, String routingKey) {
        static Bound of(ResultSet row) throws SQLException {
            return new Bound(row.getString(1), row.getString(2), row.getString(3), row.getString(4));
        }
    }
}
