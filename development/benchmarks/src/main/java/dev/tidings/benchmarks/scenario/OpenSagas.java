package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.saga.SizedService;
import java.sql.SQLException;
import java.util.UUID;

/** Sagas that wait for their first reply: SQL copies the rows of one that Tidings has begun. */
@SuppressWarnings("InlineFormatString") // SQL has a name
record OpenSagas(DatabaseStage database, String schema) {

    private static final String WAITS = "select count(*) from %s.saga where due_at > now() + interval '12 hours'";

    /** The ids rise, and lie before those of new sagas. */
    private static final String COPY = """
        insert into %1$s.saga (id, name, version, key, status, state, progress, due_at, correlation_id, revision)
        select c.id::uuid, s.name, s.version, c.key, s.status, replace(s.state::text, s.key, c.key)::jsonb,
               replace(s.progress::text, s.id::text, c.id)::jsonb, s.due_at + c.i * interval '10 ms', c.key, s.revision
          from %1$s.saga s,
               (select i, '01900000-0000-7000-8000-' || lpad(to_hex(i), 12, '0') as id, gen_random_uuid()::text as key
                  from generate_series(1, %2$d) i) c;
        insert into %1$s.saga_transition (saga, revision, cause, cause_id, from_status, to_status, steps, changed)
        select s.id, t.revision, t.cause, s.key, t.from_status, t.to_status, t.steps, t.changed
          from %1$s.saga s join %1$s.saga_transition t on t.saga <> s.id""";

    /** As {@code Sagas.request} does, for sagas from all over the table. */
    private static final String SEND_AGAIN = """
        with asked as (
            update %1$s.saga set request = 'RETRY', request_reason = 'benchmark', due_at = clock_timestamp()
             where id = any(array(select ('01900000-0000-7000-8000-' || lpad(to_hex(i), 12, '0'))::uuid
                                    from generate_series(1, %2$d, greatest(1, %2$d / 20)) i))
            returning id)
        select count(*) from asked""";

    /** The original's command waits in its queue, so that saga completes when a participant runs. */
    void insert(Place place, int count) throws SQLException, InterruptedException {
        try (var pool = place.pool(4);
                var tidings = SizedService.withoutParticipants(place, pool, schema)) {
            tidings.inTransaction(tx -> tx.publish(SizedService.placed(UUID.randomUUID())));
            long began = System.nanoTime();
            while (database.text(WAITS.formatted(schema)).equals("0")) {
                if (System.nanoTime() - began > Load.PATIENCE.toNanos())
                    throw new BenchException("The first saga does not begin to wait for its reply.");
                Thread.sleep(50);
            }
        }
        database.execute(COPY.formatted(schema, count));
        database.tidy(schema + ".saga", schema + ".saga_transition");
    }

    /** Makes some of the copies send their command again, and returns their number. */
    int continueSome(int count) throws SQLException {
        return Integer.parseInt(database.text(SEND_AGAIN.formatted(schema, count)));
    }

    /** Returns the size of the sagas and their history, with indexes. */
    long bytes() throws SQLException {
        return database.bytes("pg_total_relation_size", schema + ".saga")
                + database.bytes("pg_total_relation_size", schema + ".saga_transition");
    }
}
