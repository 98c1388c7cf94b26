package dev.tidings.operations.audit;

import dev.tidings.internal.run.FirstRun;
import dev.tidings.operations.Action;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The retries and dead letters of a queue. A backup may have one that succeeded afterwards, so they too run a second time. */
record StoredRuns(Subscriber subscriber, List<Row> rows) {

    private static final String WAITING = """
        select id, message_id, came_at from {schema}.unhandled
         where queue = ? and state <> 'DISCARDED' and message_id is not null and reason is distinct from 'repaired'
           and properties #> '{headers,%s}' is null
         order by id limit 200000""".formatted(FirstRun.HEADER);

    private static final String TELL = """
        update {schema}.unhandled
           set properties = jsonb_set(properties, '{headers}', coalesce(properties -> 'headers', '{}') || jsonb_build_object(?::text, ?::text))
         where id = ?""";

    record Row(long number, String id, Instant cameAt) {}

    static StoredRuns of(Subscriber subscriber) throws SQLException {
        return new StoredRuns(
                subscriber,
                subscriber
                        .service()
                        .query(
                                WAITING,
                                row -> new Row(row.getLong(1), row.getString(2), Archive.timeIn(row, 3)),
                                subscriber.queue()));
    }

    Optional<Instant> start() {
        return rows.stream().map(Row::cameAt).min(Comparator.naturalOrder());
    }

    StoredRuns thatHaveRun(FirstRuns runs) {
        return new StoredRuns(
                subscriber, rows.stream().filter(each -> runs.hasRun(each.id())).toList());
    }

    /** Lets the next attempt of each be compared with its first run. */
    void tell(FirstRuns runs, Action action) throws SQLException {
        subscriber.service().act(action, bound -> {
            for (var each : rows)
                bound.update(
                        TELL,
                        FirstRun.HEADER,
                        Objects.requireNonNull(runs.of(each.id())).text(),
                        each.number());
            return rows.size();
        });
    }
}
