package dev.tidings.operations.subscription;

import dev.tidings.internal.store.Route;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A lasting queue in the record of a service (ADR 41).
 *
 * @param isDeclared whether a running instance subscribes to it
 * @param hasOrphanedSagas whether open sagas need it, and their version does not run
 * @param kept the routes that a version wants, or that a move takes
 * @param left the other routes
 */
public record RecordedQueue(
        String name,
        boolean isDeclared,
        boolean isWanted,
        Move move,
        boolean hasOrphanedSagas,
        List<Route> kept,
        List<Route> left) {

    /**
     * A route is about to be inherited if an instance holds back another queue for the same type. A saga may have a queue
     * without routes, which is wanted if the last instance of a stopped service had it.
     */
    private static final String ALL = """
        with running as materialized (select * from {schema}.service_running()),
        heirs as materialized (
            select distinct binding, split_part(binding, ' ', 1) as queue from running r, unnest(r.bindings) binding
             where split_part(binding, ' ', 1) = any(r.held)),
        routes as materialized (
            select queue, type, exchange, routing_key, bool_or(is_wanted) as is_wanted, bool_or(is_leaving) as is_leaving,
                   exists (select from heirs h where h.queue <> b.queue
                              and starts_with(h.binding, concat_ws(' ', h.queue, b.type, b.exchange, '')))
                   and not exists (select from running r where r.held <> '{}'
                                      and concat_ws(' ', b.queue, b.type, b.exchange, b.routing_key) = any(r.bindings))
                       as is_inherited
              from {schema}.service_bindings() b group by 1, 2, 3, 4),
        queues as (
            select queue, max(saga) as saga, exists (select from running r where q.queue = any(r.queues)) as is_declared,
                   exists (select from routes b where b.queue = q.queue and b.is_wanted)
                   or bool_or(not exists (select from routes b where b.queue = q.queue)
                          and not exists (select from running r where r.source = q.source)
                          and not exists (select from {schema}.service_link l where q.queue in (l.queue, l.former))
                          and not exists (select from {schema}.service_queue later
                                           where later.source = q.source
                                             and later.seen_at > q.seen_at + interval '2 minutes')) as is_wanted
              from {schema}.service_queue q where is_lasting group by 1)
        select q.queue, q.is_declared, q.is_declared or q.is_wanted as is_wanted,
               case when exists (select from routes b left join {schema}.service_link l
                                            on l.type = b.type and b.queue in (l.queue, l.former)
                                  where b.is_leaving and q.queue in (b.queue, l.queue, l.former)) then 'BEGUN'
                    when exists (select from running r where q.queue = any(r.held))
                      or exists (select from routes b where b.queue = q.queue and b.is_inherited) then 'PENDING'
                    else 'NONE' end as move,
               case when q.saga is not null and (not q.is_declared or q.queue in (select queue from routes where not is_wanted))
                    then exists (
                        select from {schema}.saga s, concat_ws('.', 'saga', s.name, s.version, 'replies') replies
                         where s.name = q.saga and s.status in ('RUNNING', 'COMPENSATING', 'STUCK')
                           and (q.queue = replies or q.queue !~ '[.][0-9]+[.]replies$')
                           and replies not in (select queue from queues where is_declared)) end as has_orphaned_sagas,
               array(select array[type, exchange, routing_key] from routes b
                      where b.queue = q.queue and (b.is_wanted or is_leaving or is_inherited) order by 1) as kept,
               array(select array[type, exchange, routing_key] from routes b
                      where b.queue = q.queue and not (b.is_wanted or is_leaving or is_inherited) order by 1) as left_over
          from queues q order by 1""";

    /** Reads the catalogue, because a failed statement would end the caller's transaction. */
    private static final String IS_READABLE = """
        select count(*) = 7 from pg_class
         where relnamespace = to_regnamespace('{schema}') and has_schema_privilege(relnamespace, 'usage')
           and relname in ('service_queue', 'service_binding', 'service_declaration', 'service_link', 'service_revision',
                           'service_instance', 'saga')
           and has_table_privilege(oid, 'select')""";

    private static final String LOCK =
            "select pg_advisory_xact_lock(hashtext('tidings service'), hashtext('{schema}'))";

    /** The state of a move from or to a queue. */
    public enum Move {
        NONE,
        /** An instance waits for it. Nothing has changed yet. */
        PENDING,
        /** Only the record tells the next instance to finish it. */
        BEGUN
    }

    public static List<RecordedQueue> all(Service service) throws SQLException {
        return ByIndex.read(service, RecordedQueue::read);
    }

    private static List<RecordedQueue> read(Service service) throws SQLException {
        return service.query(
                ALL,
                row -> new RecordedQueue(
                        row.getString("queue"),
                        row.getBoolean("is_declared"),
                        row.getBoolean("is_wanted"),
                        Move.valueOf(row.getString("move")),
                        row.getBoolean("has_orphaned_sagas"),
                        routes(row, "kept"),
                        routes(row, "left_over")));
    }

    public static Optional<RecordedQueue> named(Service service, String name) throws SQLException {
        return all(service).stream().filter(each -> each.name.equals(name)).findAny();
    }

    /** Returns false if the role lacks the rights. */
    public static boolean isReadable(Service service) throws SQLException {
        return service.query(IS_READABLE, row -> row.getBoolean(1)).getFirst();
    }

    /** Keeps instances from changing the record until the transaction ends. */
    public static void lock(Service bound) throws SQLException {
        bound.query(LOCK, row -> true);
    }

    private static List<Route> routes(ResultSet row, String column) throws SQLException {
        var queue = row.getString("queue");
        return Stream.of((Object[]) row.getArray(column).getArray())
                .map(String[].class::cast)
                .map(each -> new Route(queue, each[0], each[1], each[2]))
                .toList();
    }

    public boolean isMoving() {
        return move != Move.NONE;
    }

    /** Returns whether the whole queue is left over. */
    public boolean isLeft() {
        return !isWanted && !isMoving();
    }
}
