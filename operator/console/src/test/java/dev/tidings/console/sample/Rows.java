package dev.tidings.console.sample;

import static org.awaitility.Awaitility.await;

import dev.tidings.console.TestConsole;
import dev.tidings.console.Visitor;
import org.jsoup.nodes.Document;
import tools.jackson.databind.JsonNode;

/** The rows that a running service would leave in its schema. */
public record Rows(TestConsole console, String schema) {

    public static Rows of(TestConsole console, String schema) {
        if (!schema.equals(TestConsole.ORDERS)) console.addService(schema);
        return new Rows(console, schema).execute("""
            update %s.outbox_lane set owner = 'test', expires_at = now() + interval '1 day';
            insert into %s.outbox_relay values ('test', now() + interval '1 day', false)""");
    }

    /** Loads a page until all servers have answered, as a browser does. */
    public static Document settled(Visitor visitor, String address) {
        return await().until(
                        () -> visitor.page(address),
                        page -> page.select("#sample-age.tone-ok").size() == 1);
    }

    /** Asks the API once the sample is current, which may take longer than the API waits. */
    public static JsonNode settledJson(Visitor visitor, String address) {
        return await().until(
                        () -> visitor.json(address), json -> !json.toString().contains("not answered yet"));
    }

    public Rows publishes(String type) {
        return execute(
                "insert into %s.service_publication values ('urn:test:%s', ?, 'event', ?, ?, true)",
                type, exchange(type), type);
    }

    /** @param types or patterns */
    public Rows consumes(String queue, String... types) {
        execute("insert into %s.service_queue values ('urn:test:%s', ?, null, true)", queue);
        for (var type : types)
            execute(
                    "insert into %s.service_binding values ('urn:test:%s', ?, ?, ?, ?)",
                    queue, type.contains("*") ? "" : type, exchange(type), type);
        return this;
    }

    public Rows announces(String queue, String type, String version, String contract) {
        return execute(
                "insert into %s.announcement values ('urn:test:%s ' || ?, ?, ?, ?, ?, now())",
                version, queue, type, version, contract);
    }

    public Rows deadLetters(String queue, String exception, int count) {
        return execute("""
            insert into %s.unhandled (queue, state, type, blocks, attempts, ended, last_failure, reason, exception,
                                      exchange, routing_key, properties, body)
            select ?, 'DEAD', 'order.placed', false, 1, 1, now() - interval '17 minutes', 'attempts-exhausted', ?, '', '', '{}', ''
              from generate_series(1, ?)""", queue, exception, count);
    }

    public Rows retries(String queue, int count) {
        return execute("""
            insert into %s.unhandled (queue, state, blocks, attempts, ended, due_at, came_at, exchange, routing_key, properties, body)
            select ?, 'RETRY', false, 1, 1, now() + interval '1 hour', now() - interval '3 minutes', '', '', '{}', ''
              from generate_series(1, ?)""", queue, count);
    }

    public Rows stuckSaga(String name) {
        return execute("""
            insert into %s.saga (id, name, version, key, status, state, progress, correlation_id)
            values (gen_random_uuid(), ?, 1, 'o-7', 'STUCK', '{}',
                    '{"cancelled": false, "stuck_reason": "the refund was refused", "steps": []}', 'c')""", name);
    }

    public Rows parkedStream(String projection) {
        execute("""
            insert into %s.event_projection (name, shard, shards, family, is_live, views, tables)
            values (?, 0, 1, ?, true, '{}', '{}')""", projection, projection);
        return execute(
                "insert into %s.event_parked values (?, 0, 'order', '4711', 3, 'division by zero', false)", projection);
    }

    private Rows execute(String sql, Object... arguments) {
        console.database().execute(sql.replace("%s", schema), arguments);
        return this;
    }

    private static String exchange(String type) {
        return type.split("\\.", 2)[0] + ".events";
    }
}
