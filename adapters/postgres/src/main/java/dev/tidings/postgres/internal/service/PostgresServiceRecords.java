package dev.tidings.postgres.internal.service;

import dev.tidings.internal.store.ServiceRecords;
import dev.tidings.postgres.internal.jdbc.Database;
import dev.tidings.postgres.internal.jdbc.Schema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import java.net.URI;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Rows of the {@link #TABLES}. The driver sends all statements of a call at once, as one transaction. So an instance
 * that hangs holds no lock.
 */
public final class PostgresServiceRecords implements ServiceRecords {

    /** A service runs without rights on these tables. */
    public static final List<String> TABLES =
            List.of("service_queue", "service_binding", "service_publication", "service_saga_step");

    /** Writers take turns. Versions of a service have different rows, and could otherwise deadlock. */
    private static final String LOCK =
            "select pg_advisory_xact_lock(hashtext('tidings service'), hashtext('{schema}'));\n";

    /**
     * Renews before it deletes, so a service loses nothing by a long stop. A queue stays lasting, because the broker
     * keeps it and its bindings. A saga that has lost steps loses their rows.
     */
    private static final String RECORD = LOCK + """
        insert into {schema}.service_queue as q (source, queue, saga, is_lasting)
        select distinct on (queue) ?, queue, saga, is_lasting
          from jsonb_populate_recordset(null::{schema}.service_queue, ?::jsonb)
            on conflict (source, queue) do update
           set saga = excluded.saga, is_lasting = q.is_lasting or excluded.is_lasting, seen_at = excluded.seen_at;

        insert into {schema}.service_binding (source, queue, type, exchange, routing_key)
        select distinct ?, queue, type, exchange, routing_key
          from jsonb_populate_recordset(null::{schema}.service_binding, ?::jsonb)
            on conflict (source, queue, type, exchange, routing_key) do update set seen_at = excluded.seen_at;

        insert into {schema}.service_publication as p (source, type, kind, exchange, routing_key, is_observed)
        select ?, type, kind, exchange, routing_key, is_observed
          from jsonb_populate_recordset(null::{schema}.service_publication, ?::jsonb)
            on conflict (source, type) do update
           set kind = excluded.kind, exchange = excluded.exchange, routing_key = excluded.routing_key,
               is_observed = p.is_observed or excluded.is_observed, seen_at = excluded.seen_at;

        with renewed as (
            insert into {schema}.service_saga_step
                   (saga, version, position, step, stage, command, compensation, is_conditional)
            select saga, version, position, step, stage, command, compensation, is_conditional
              from jsonb_populate_recordset(null::{schema}.service_saga_step, ?::jsonb)
                on conflict (saga, version, position) do update
               set step = excluded.step, stage = excluded.stage, command = excluded.command,
                   compensation = excluded.compensation, is_conditional = excluded.is_conditional,
                   seen_at = excluded.seen_at
            returning saga, version, position)
        delete from {schema}.service_saga_step s
         where s.position > (select max(position) from renewed r where r.saga = s.saga and r.version = s.version);

        delete from {schema}.service_saga_step where seen_at < now() - interval '30 days';
        delete from {schema}.service_publication where seen_at < now() - interval '30 days';
        delete from {schema}.service_queue where seen_at < now() - interval '30 days' and not is_lasting;
        delete from {schema}.service_binding b
         where not exists (select from {schema}.service_queue q
                            where q.source = b.source and q.queue = b.queue
                              and (q.is_lasting and b.origins is not null or b.seen_at >= q.seen_at - interval '30 days'))""";

    private static final String RETIRE = LOCK + """
        delete from {schema}.service_queue where queue = ?;
        delete from {schema}.service_binding where queue = ?""";

    private static final String MAY_READ = "select 1 where has_table_privilege(to_regclass(?), 'select')";

    private static final String LASTING = "select queue from {schema}.service_queue where is_lasting";

    private final Database database;
    private final Schema schema;

    public PostgresServiceRecords(Database database, Schema schema) {
        this.database = database;
        this.schema = schema;
    }

    @Override
    public void record(URI source, List<Queue> queues, List<Publication> publications, List<SagaStep> steps) {
        database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(RECORD))) {
                int index = 0;
                for (var rows : List.of(queueRows(queues), bindingRows(queues), publicationRows(publications))) {
                    statement.setString(++index, source.toString());
                    statement.setString(++index, rows.toString());
                }
                statement.setString(++index, stepRows(steps).toString());
                return statement.execute();
            }
        });
    }

    /** Returns none to a role whose grants are older than the table, so that its commands keep working. */
    public List<String> lastingQueues() {
        return database.ask(connection -> SqlTexts.strings(connection, MAY_READ, schema.in("{schema}.service_queue"))
                        .isEmpty()
                ? List.<String>of()
                : SqlTexts.strings(connection, schema.in(LASTING)));
    }

    /** Deletes a queue and its bindings. Returns false if no service has recorded it. */
    boolean retire(String queue) {
        return database.ask(connection -> {
            try (var statement = connection.prepareStatement(schema.in(RETIRE))) {
                statement.setString(1, queue);
                statement.setString(2, queue);
                return countAfterLock(statement) > 0;
            }
        });
    }

    private static int countAfterLock(PreparedStatement statement) throws SQLException {
        statement.execute();
        statement.getMoreResults();
        return statement.getUpdateCount();
    }

    private static ArrayNode queueRows(List<Queue> queues) {
        var rows = JsonNodeFactory.instance.arrayNode();
        for (var each : queues)
            rows.addObject().put("queue", each.name()).put("saga", each.saga()).put("is_lasting", each.isLasting());
        return rows;
    }

    private static ArrayNode bindingRows(List<Queue> queues) {
        var rows = JsonNodeFactory.instance.arrayNode();
        for (var queue : queues)
            for (var each : queue.bindings())
                rows.addObject()
                        .put("queue", queue.name())
                        .put("type", each.type())
                        .put("exchange", each.exchange())
                        .put("routing_key", each.routingKey());
        return rows;
    }

    private static ArrayNode publicationRows(List<Publication> publications) {
        var rows = JsonNodeFactory.instance.arrayNode();
        for (var each : publications) {
            var type = each.type();
            rows.addObject()
                    .put("type", type.name())
                    .put("kind", type.kind().name().toLowerCase(Locale.ROOT))
                    .put("exchange", type.exchange())
                    .put("routing_key", type.isBound() ? type.routingKey() : "")
                    .put("is_observed", each.isObserved());
        }
        return rows;
    }

    private static ArrayNode stepRows(List<SagaStep> steps) {
        var rows = JsonNodeFactory.instance.arrayNode();
        for (var each : steps)
            rows.addObject()
                    .put("saga", each.saga())
                    .put("version", each.version())
                    .put("position", each.position())
                    .put("step", each.name())
                    .put("stage", each.stage())
                    .put("command", each.command())
                    .put("compensation", each.compensation())
                    .put("is_conditional", each.isConditional());
        return rows;
    }
}
