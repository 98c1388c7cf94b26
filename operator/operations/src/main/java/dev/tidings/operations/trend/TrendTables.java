package dev.tidings.operations.trend;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads trends. The cost depends on the number of queues, and not on that of messages. */
public final class TrendTables {

    /** Looks each bucket of two periods up by its key. The database's clock says which bucket is the current one. */
    private static final String SERIES = """
        select t.handled, t.failed, t.parked, t.oldest_ms, (t.queue is not null)::int, t.is_partial::int, b.since
          from (select minutes, date_bin(minutes * interval '1 minute', now(), 'epoch') - n * minutes * interval '1 minute' as since
                  from cast(? as int) minutes, generate_series(0, ? - 1) n) b
          left join lateral (select * from {schema}.service_trend
                              where minutes = b.minutes and since = b.since and queue = ? limit 1) t on true
         order by b.since""";

    private static final String QUEUES = """
        select sum(handled), sum(failed), sum(parked), coalesce(nullif(max(oldest_ms), 0), case when every(oldest_ms is not null) then 0 end),
                   count(*), count(*) filter (where is_partial), queue
          from {schema}.service_trend where minutes = ? and since between ? and ? and queue <> '' group by queue""";

    /** An idle instance reports every minute. One without the rights has only the row of its relay. */
    private static final String INSTANCES = """
        select coalesce(i.name, r.owner), i.host, i.tidings_version, i.application_version, i.queues, i.started_at,
               i.seen_at, i.started_at > now() - interval '1 hour'
          from {schema}.service_instance i
          full join (select owner from {schema}.outbox_relay where expires_at > now()) r on r.owner = i.name
         where i.is_stopped is not true and (r.owner is not null or i.seen_at > now() - interval '90 seconds')
         order by i.started_at desc, 1 limit 1000""";

    private TrendTables() {}

    /** @param queue null for the whole service */
    public static ServiceTrend read(Service service, Period period, @Nullable String queue) throws SQLException {
        var name = queue == null ? "" : queue;
        var points = service.query(
                SERIES,
                row -> new Series.Point(requireNonNull(time(row, 7)), counts(row)),
                period.minutes(),
                2 * period.buckets(),
                name);
        var before = new Series(period, points.subList(0, period.buckets()));
        var now = new Series(period, points.subList(period.buckets(), points.size()));
        var instances = instances(service).stream()
                .filter(each ->
                        queue == null || each.queues() == null || each.queues().contains(queue))
                .toList();
        boolean isReported = instances.stream().anyMatch(each -> each.seenAt() != null);
        return new ServiceTrend(
                service.name(),
                new Change(name, period, now.total(), before.total(), isReported),
                now,
                queue == null ? queues(service, now, before, instances) : List.of(),
                instances);
    }

    /** Returns the running instances, the newest first. */
    public static List<RunningInstance> instances(Service service) throws SQLException {
        return service.query(INSTANCES, row -> {
            var queues = row.getArray(5);
            return new RunningInstance(
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    row.getString(4),
                    queues == null ? null : List.of((String[]) queues.getArray()),
                    time(row, 6),
                    time(row, 7),
                    row.getBoolean(8));
        });
    }

    private static List<Change> queues(Service service, Series now, Series before, List<RunningInstance> instances)
            throws SQLException {
        var consumed = new HashSet<String>();
        for (var each : instances) if (each.queues() != null) consumed.addAll(each.queues());
        var later = sums(service, now);
        var earlier = sums(service, before);
        return Stream.concat(later.keySet().stream(), earlier.keySet().stream())
                .distinct()
                .map(queue -> new Change(
                        queue,
                        now.period(),
                        later.getOrDefault(queue, Counts.UNKNOWN),
                        earlier.getOrDefault(queue, Counts.UNKNOWN),
                        consumed.contains(queue)))
                .sorted(Change.WORST_FIRST)
                .toList();
    }

    private static Map<String, Counts> sums(Service service, Series series) throws SQLException {
        var points = series.points();
        var rows = service.query(
                QUEUES,
                row -> Map.entry(row.getString(7), counts(row)),
                series.period().minutes(),
                points.getFirst().since(),
                points.getLast().since());
        return rows.stream().collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Counts counts(ResultSet row) throws SQLException {
        var oldest = row.getObject(4) == null ? null : Duration.ofMillis(row.getLong(4));
        return new Counts(row.getLong(1), row.getLong(2), row.getLong(3), oldest, row.getInt(5), row.getInt(6));
    }

    private static @Nullable Instant time(ResultSet row, int column) throws SQLException {
        var time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }
}
