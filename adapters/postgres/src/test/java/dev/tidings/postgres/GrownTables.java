package dev.tidings.postgres;

import dev.tidings.spi.store.Lane;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A schema whose tables are small when plans are made, and large afterwards. Autovacuum is off. */
final class GrownTables {

    /** Rows of each table. For the record, use a million with {@code -Dtidings.plans.rows=1000000}. */
    static final int ROWS = Integer.getInteger("tidings.plans.rows", 60_000);

    /** The approximate last id in each lane of the outbox. */
    static final long LAST_ID = ROWS / Lane.COUNT;

    static final String QUEUE = "moves.queue";
    static final int DAYS = 50;

    private static final String NOT_BY_ITSELF = """
        do $$
        declare
            name text;
        begin
            for name in select c.oid::regclass::text from pg_class c join pg_namespace n on n.oid = c.relnamespace
                         where n.nspname = '{schema}' and c.relkind = 'r' loop
                execute 'alter table ' || name || ' set (autovacuum_enabled = false)';
            end loop;
        end $$""";

    private static final String DAYS_OF_THE_INBOX =
            "select {schema}.inbox_add_day(current_date + 4 - i) from generate_series(1, " + DAYS + ") i";

    /** Half of the rows are ready to leave, and half are held until tomorrow. */
    private static final String OUTBOX = """
        insert into {schema}.outbox
               (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                content_type, correlation_id, body, held_until, reason, attempts)
        select i % 64, nextval(('{schema}.outbox_id_' || i % 64)::regclass), 's' || i, true, 'things', 'thing.moved', 'm' || i,
               'urn:tidings:test', 'thing.moved', now(), 'text/plain', 'c', '',
               case when i % 128 < 64 then now() + interval '1 day' end, case when i % 128 < 64 then 'refused' end, 0
          from generate_series(1, {rows}) i""";

    private static final String SCHEDULED = """
        insert into {schema}.scheduled
               (source, message_id, due_at, lane, subject, must_route, exchange, routing_key, type, time, content_type,
                correlation_id, body)
        select 'urn:tidings:test', 'm' || i, now() + interval '1 day', i % 64, 's' || i, false, 'things', 'thing.moved',
               'thing.moved', now(), 'text/plain', 'c', ''
          from generate_series(1, {rows}) i""";

    /** A third waits for its next attempt, a third waits behind these, and the rest are dead letters or discarded. */
    private static final String UNHANDLED = """
        insert into {schema}.unhandled
               (queue, state, source, message_id, time, type, subject, blocks, due_at, attempts, ended, exchange,
                routing_key, properties, body, discarded_at, discard_reason, first_failure, last_failure, reason, detail)
        select '{queue}', state, 'urn:tidings:test', 'm' || i, now(), 'thing.moved', 's' || i / 6, i % 6 < 4,
               case state when 'RETRY' then now() + interval '1 day' end, 1, 1, 'things', 'thing.moved', '{}', '',
               case state when 'DISCARDED' then now() end, case state when 'DISCARDED' then 'no' end,
               now() - interval '1 day', now() - interval '1 day', 'handler-failed', 'no'
          from generate_series(1, {rows}) i,
               lateral (select (array['RETRY', 'RETRY', 'BEHIND', 'BEHIND', 'DEAD', 'DISCARDED'])[i % 6 + 1] as state) s""";

    /** Half of the sagas have ended, and half wait until tomorrow. */
    private static final String SAGAS = """
        insert into {schema}.saga (id, name, version, key, status, state, progress, due_at, correlation_id)
        select gen_random_uuid(), 'order', 1, 'k' || i, case when i % 2 = 0 then 'COMPLETED' else 'RUNNING' end, '{}', '{}',
               case when i % 2 = 1 then now() + interval '1 day' end, 'c'
          from generate_series(1, {rows}) i;
        insert into {schema}.saga_transition (saga, revision, cause, to_status, steps)
        select id, 0, 'order.placed', status, '' from {schema}.saga;
        insert into {schema}.saga_participation (saga, step, done_type, done)
        select id::text, 'inventory', 'reserved', '{}' from {schema}.saga""";

    /** Each saga has a wait and an event. Half of the waits share a key. No instance has announced its steps lately. */
    private static final String WAITS = """
        insert into {schema}.saga_wait (saga, step, name, key, types, until, is_open)
        select id, 'review', name, case when right(key, 1) < '5' then 'all' else key end,
               '{thing.moved}', due_at, status = 'RUNNING'
          from {schema}.saga where key like 'k%';
        insert into {schema}.saga_event (name, step, key, identity, message_id, type, expires_at, delete_at, queue,
                                         exchange, routing_key, properties, body)
        select 'order', 'review', 'k' || i, sha256(i::text::bytea), 'm' || i, 'thing.moved', now() + interval '1 day',
               now() + interval '1 day', '{queue}', 'things', 'thing.moved', '{}', ''
          from generate_series(1, {rows}) i;
        insert into {schema}.saga_wait_step
        select 'order', i, 'review', '{thing.moved}', now() - interval '1 day' from generate_series(1, 2) i""";

    private static final String INBOX = """
        insert into {schema}.inbox (consumer, source, id, time)
        select '{queue}', 'urn:tidings:test', 'm' || i, now() from generate_series(1, {rows}) i;
        insert into {schema}.inbox (consumer, source, id, time)
        select '{queue}', 'urn:tidings:test', 'm' || i, '1970-01-01Z' from generate_series(1, {rows}) i""";

    private static final String EVENTS = """
        insert into {schema}.event_stream (type, id, version)
        select 'grown', 's' || i, 6 from generate_series(0, {rows} / 6) i;
        insert into {schema}.event
               (position, stream_type, stream_id, version, id, source, type, dataschema, time, correlation_id, data)
        select nextval('{schema}.event_position'), 'grown', 's' || i / 6, i % 6 + 1, 'g' || i, 'urn:test', 'thing.moved', 'x:1.0.0', now(), 'c', '{}'
          from generate_series(0, {rows}) i;
        insert into {schema}.event_tag (tag, position, type)
        select 'thing:' || stream_id, position, type from {schema}.event
        union all
        select 'place:all', position, type from {schema}.event
            on conflict do nothing;
        insert into {schema}.event_state (stream_type, stream_id, version, shape, state)
        select type, id, version, 'shape', '{}' from {schema}.event_stream where type = 'grown'""";

    private final DataSource dataSource;
    private final String schema;

    private GrownTables(DataSource dataSource, String schema) {
        this.dataSource = dataSource;
        this.schema = schema;
    }

    /** Creates small tables with current statistics. */
    static GrownTables small(DataSource dataSource, String schema) throws SQLException {
        var tables = new GrownTables(dataSource, schema);
        tables.execute(Migrations.script(schema));
        tables.execute(DAYS_OF_THE_INBOX);
        tables.execute(NOT_BY_ITSELF);
        tables.execute("vacuum analyze");
        return tables;
    }

    void grow() throws SQLException {
        for (var table : new String[] {OUTBOX, SCHEDULED, UNHANDLED, SAGAS, INBOX, EVENTS}) execute(table);
    }

    void growWaits() throws SQLException {
        execute(SAGAS);
        execute(WAITS);
    }

    /** Makes all held rows due. */
    void freeHeldRows() throws SQLException {
        execute("update {schema}.outbox set held_until = now() where held_until is not null");
    }

    /** Updates the statistics, so that plans are made again. */
    void analyze() throws SQLException {
        execute("analyze");
    }

    /** Leaves the statistics of tables that were empty for a moment. A rollback does not restore the number of rows. */
    void analyzeWhileEmpty() throws SQLException {
        for (var table : new String[] {"outbox", "scheduled", "unhandled", "saga", "saga_wait", "saga_event"})
            execute("begin; delete from {schema}.%1$s; analyze {schema}.%1$s; rollback; discard plans"
                    .formatted(table));
    }

    /** Leaves empty tables with the statistics of so many rows. The messages among them have the same subject. */
    void analyzeOneSubject(int rows) throws SQLException {
        for (var table : new String[] {UNHANDLED, SAGAS}) execute(table.replace("{rows}", String.valueOf(rows)));
        execute("update {schema}.unhandled set subject = 'busy', blocks = true");
        execute("vacuum analyze {schema}.unhandled, {schema}.saga");
        execute("delete from {schema}.unhandled; delete from {schema}.saga");
    }

    /** Drops the schemas of all tests. */
    static void dropAll(DataSource dataSource) throws SQLException {
        for (var schema : new String[] {
            "grown", "large", "hinted", "held", "chain", "schedule", "sagas", "stream", "waits", "few1", "few3000"
        }) new GrownTables(dataSource, schema).execute("drop schema if exists {schema} cascade");
    }

    void execute(String sql) throws SQLException {
        try (var connection = dataSource.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(
                    sql.replace("{schema}", schema).replace("{queue}", QUEUE).replace("{rows}", String.valueOf(ROWS)));
        }
    }
}
