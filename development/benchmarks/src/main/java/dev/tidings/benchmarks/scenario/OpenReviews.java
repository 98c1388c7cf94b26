package dev.tidings.benchmarks.scenario;

import static dev.tidings.benchmarks.report.Measurement.UNKNOWN;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.benchmarks.contender.BenchException;
import dev.tidings.benchmarks.contender.Load;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.saga.Reviews;
import dev.tidings.benchmarks.report.Measurement;
import java.io.IOException;
import java.sql.SQLException;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** A service with a constant number of sagas that wait for an event. SQL copies them from a real one. Not thread-safe. */
@SuppressWarnings("InlineFormatString") // SQL has a name
final class OpenReviews implements AutoCloseable {

    /** A copy's id and key end with its number. They rise, like the ids of Tidings. */
    private static final String PREFIX = "01900000-0000-7000-8000-";

    private static final String COPY = """
        with original as materialized (select * from %1$s.saga where name = 'review' and key = '%2$s'),
        copies as (select '%3$s' || lpad(to_hex(i), 12, '0') as key, i * interval '10 ms' as later
                     from generate_series(%4$d, %5$d) i),
        sagas as (
            insert into %1$s.saga (id, name, version, key, status, state, progress, due_at, correlation_id, revision)
            select c.key::uuid, s.name, s.version, c.key, s.status, replace(s.state::text, s.key, c.key)::jsonb,
                   s.progress, s.due_at + c.later, c.key, s.revision
              from original s, copies c),
        transitions as (
            insert into %1$s.saga_transition (saga, revision, cause, cause_id, from_status, to_status, steps, changed)
            select c.key::uuid, t.revision, t.cause, c.key, t.from_status, t.to_status, t.steps, t.changed
              from %1$s.saga_transition t, copies c where t.saga = (select id from original))
        insert into %1$s.saga_wait (saga, step, name, key, types, since, until)
        select c.key::uuid, w.step, w.name, c.key, w.types, w.since, w.until + c.later
          from %1$s.saga_wait w, copies c where w.saga = (select id from original)""";

    private final DatabaseStage database;
    private final String schema;
    private final Place place;
    private final HikariDataSource pool;
    private final Reviews reviews;
    private final Fleet fleet;
    private final UUID original = UUID.randomUUID();
    private final SplittableRandom random = new SplittableRandom(1);

    /** The numbers of the copies that wait. */
    private final int[] waiting;

    private int copies;

    OpenReviews(DatabaseStage database, String schema, int count) throws SQLException {
        database.migrate(schema);
        this.database = database;
        this.schema = schema;
        this.place = database.queues(schema + "_queues");
        this.pool = place.pool(10);
        this.reviews = new Reviews(place, pool);
        this.fleet = Fleet.withReviews(place, schema);
        this.waiting = IntStream.rangeClosed(1, count).toArray();
    }

    void fill() throws SQLException, InterruptedException {
        try (var tidings = Reviews.sagaAlone(place, pool, schema)) {
            tidings.start();
            reviews.ask(original);
            long began = System.nanoTime();
            while (database.text("select count(*) from " + schema + ".saga_wait")
                    .equals("0")) {
                if (System.nanoTime() - began > Load.PATIENCE.toNanos())
                    throw new BenchException("The first saga does not begin to wait for its event.");
                Thread.sleep(50);
            }
        }
        copy(waiting.length);
        database.tidy(schema + ".saga", schema + ".saga_transition", schema + ".saga_wait");
    }

    private void copy(int count) throws SQLException {
        database.execute(COPY.formatted(schema, original, PREFIX, copies + 1, copies + count));
        copies += count;
    }

    int count() {
        return waiting.length;
    }

    Fleet fleet() {
        return fleet;
    }

    /** Ends random sagas, one at a time. A new copy replaces each of them, outside the measured time. */
    Measurement approve(double seconds) throws SQLException, InterruptedException {
        var times = new Histogram(3);
        long total = 0;
        long cpu = fleet.cpuNanos();
        long began = System.nanoTime();
        do {
            int chosen = random.nextInt(waiting.length);
            long nanos = reviews.approve(UUID.fromString(PREFIX + "%012x".formatted(waiting[chosen])));
            times.recordValue(nanos);
            total += nanos;
            copy(1);
            waiting[chosen] = copies;
        } while (System.nanoTime() - began < seconds * 1e9);
        return new Measurement(
                times.getTotalCount(),
                total,
                times.getValueAtPercentile(50),
                times.getValueAtPercentile(99),
                UNKNOWN,
                times.getMaxValue(),
                UNKNOWN,
                fleet.cpuNanos() - cpu,
                UNKNOWN,
                UNKNOWN);
    }

    @Override
    public void close() throws IOException {
        try (pool;
                reviews) {
            fleet.close();
        }
    }
}
