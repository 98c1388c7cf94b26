package dev.tidings.operations.queue;

import dev.tidings.internal.store.Route;
import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The statements that count and delete a store's rows about one queue. */
record QueueTables(Service service, String queue) {

    private static final String STORED =
            "select count(*) from {schema}.unhandled where queue = ? and state <> 'DISCARDED'";

    private static final String STRAYS = """
        select count(distinct id)
          from {schema}.service_binding b, {schema}.service_strays(b.queue, b.type, b.exchange, b.routing_key, ?) id
         where concat_ws(' ', b.queue, b.type, b.exchange, b.routing_key) = any(?)""";

    /** Wakes no successor, because all messages of the queue go. */
    private static final String DISCARD = """
        update {schema}.unhandled
           set state = 'DISCARDED', discarded_at = clock_timestamp(), discard_reason = ?, due_at = null, claim = claim + 1,
               reason = coalesce(reason, 'unknown-type'), detail = coalesce(detail, 'its queue was removed'),
               first_failure = coalesce(first_failure, now()), last_failure = coalesce(last_failure, now())
         where id = any(array(select id from {schema}.unhandled where queue = ? and state <> 'DISCARDED' limit 2000))
           and queue = ? and not exists (select from {schema}.service_running() r where ? = any(r.queues))""";

    /** The links stay, because the heir still finds handled messages under this name. */
    private static final List<String> RECORDS = List.of(
            "service_queue where queue",
            "service_binding where queue",
            "service_dropped where queue",
            "announcement where queue",
            "subscription_pause where queue",
            "queue_start where queue",
            "queue_passed where queue",
            "queue_turn where queue",
            "inbox_consumer where consumer");

    long stored() throws SQLException {
        return service.query(STORED, row -> row.getLong(1), queue).getFirst();
    }

    long strays(List<Route> routes) throws SQLException {
        var going = routes.stream()
                .map(each -> String.join(" ", queue, each.type(), each.exchange(), each.key()))
                .toArray(String[]::new);
        return service.query(STRAYS, row -> row.getLong(1), going, going).getFirst();
    }

    /** Returns false if an instance has declared the route meanwhile. */
    boolean unbind(Route route, @Nullable String whyDiscarded) throws SQLException {
        return service.query(
                        "select {schema}.service_unbind(?, ?, ?, ?, ?)",
                        row -> row.getBoolean(1),
                        queue,
                        route.type(),
                        route.exchange(),
                        route.key(),
                        whyDiscarded)
                .getFirst();
    }

    void sweep() throws SQLException {
        int swept;
        do
            swept = service.query("select {schema}.service_sweep()", row -> row.getInt(1))
                    .getFirst();
        while (swept > 0);
    }

    void discardAll(String why) throws SQLException {
        long discarded;
        do discarded = service.update(DISCARD, why, queue, queue, queue);
        while (discarded > 0);
    }

    /** Returns false if there were none. The caller holds the lock of the record. */
    boolean deleteRecords() throws SQLException {
        service.update("update {schema}.service_revision set revision = revision + 1 where singleton");
        long deleted = 0;
        for (var rows : RECORDS) deleted += service.update("delete from {schema}." + rows + " = ?", queue);
        return deleted > 0;
    }
}
