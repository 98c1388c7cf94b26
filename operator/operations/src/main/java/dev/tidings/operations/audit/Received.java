package dev.tidings.operations.audit;

import dev.tidings.internal.publish.TimeOrderedIds;
import dev.tidings.internal.run.RunMark;
import dev.tidings.operations.ByIndex;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A message that a queue has handled or stored.
 *
 * @param time that of its last copy
 * @param firstTime that of the copy that has counted
 * @param mark that of this copy; null if it has none
 */
record Received(
        String source,
        String id,
        Instant time,
        Instant firstTime,
        Instant cameAt,
        @Nullable RunMark mark) {

    /** The rows of a group that have a time. An aggregate would collect them for each message, and few need them. */
    private static final String COPIES = """
        {schema}.inbox c where c.consumer = i.consumer and c.source = i.source and c.id = i.id
           and c.time >= min(i.time) filter (where i.time <> 'epoch') order by c.time""";

    /**
     * A message has up to three rows, and each later copy may add one. With the consumer in the comparison of rows,
     * PostgreSQL would read the index from the consumer's first row for each page.
     */
    private static final String HANDLED = """
        select source, id, %1$s, %2$s, min(run), case when count(*) > 2 then array(select %3$s from %5$s) end,
               case when count(*) > 2 then array(select run from %5$s) end, %4$s
          from {schema}.inbox i
         where consumer = ? and (source, id) > (?, ?) and (time >= ? or time = 'epoch')
         group by consumer, source, id order by consumer, source, id limit ?""".formatted(
                    EpochMicros.sql("max(time)"),
                    EpochMicros.sql("min(handled_at)"),
                    EpochMicros.sql("time"),
                    EpochMicros.sql("min(time)"),
                    COPIES);

    private static final String STORED =
            """
        select source, message_id, %s, %s, %s, null, null, 0 from {schema}.unhandled
         where queue = ? and (source, message_id) > (?, ?) and time >= ? and state <> 'DISCARDED'
         order by queue, source, message_id limit ?""".formatted(EpochMicros.sql("time"), EpochMicros.sql("came_at"), Archive.markIn("properties::text"));

    interface Visit {

        /** @param messages of one source */
        void to(List<Received> messages) throws SQLException;
    }

    /** Visits the messages from a time on, a page at a time. */
    static void readAll(Subscriber subscriber, Instant from, Visit visit) throws SQLException {
        for (var sql : List.of(HANDLED, STORED))
            for (var page = next(subscriber, sql, from, "", "");
                    !page.isEmpty();
                    page = next(
                            subscriber,
                            sql,
                            from,
                            page.getLast().source(),
                            page.getLast().id())) {
                var bySource = page.stream()
                        .filter(each -> !each.cameAt().isBefore(from))
                        .filter(each ->
                                !each.time().isBefore(from) || each.time().equals(Instant.EPOCH))
                        .collect(Collectors.groupingBy(Received::source));
                for (var messages : bySource.values()) visit.to(messages);
            }
    }

    /** Reads whole days. Each page would otherwise skip the same rows of the first day's partition again. */
    private static List<Received> next(Subscriber subscriber, String sql, Instant from, String source, String id)
            throws SQLException {
        return ByIndex.read(
                subscriber.service(),
                bound -> bound.query(
                        sql,
                        Received::read,
                        subscriber.queue(),
                        source,
                        id,
                        from.truncatedTo(ChronoUnit.DAYS),
                        Archive.PAGE));
    }

    private static Received read(ResultSet row) throws SQLException {
        var time = EpochMicros.read(row, 3);
        var earliest = EpochMicros.read(row, 8);
        boolean isOfId = !earliest.equals(time)
                && !earliest.equals(Instant.EPOCH)
                && time.equals(TimeOrderedIds.timeOf(row.getString(2)));
        var last = new Received(
                row.getString(1),
                row.getString(2),
                time,
                isOfId ? earliest : time,
                EpochMicros.read(row, 4),
                RunMark.read(row.getString(5)));
        var times = row.getArray(6);
        return times == null ? last : last.withFirstOf(times, row.getArray(7));
    }

    /** Two of the rows stand for all copies: one has the time of the id, and one has none. */
    private Received withFirstOf(Array times, Array marks) throws SQLException {
        var born = TimeOrderedIds.timeOf(id);
        var allTimes = (Long[]) times.getArray();
        var allMarks = (String[]) marks.getArray();
        int first = -1;
        for (int i = 0; i < allTimes.length; i++)
            if (allTimes[i] != 0
                    && !EpochMicros.toInstant(allTimes[i]).equals(born)
                    && (first < 0 || allTimes[i] < allTimes[first])) first = i;
        return first < 0
                ? this
                : new Received(
                        source,
                        id,
                        time,
                        EpochMicros.toInstant(allTimes[first]),
                        cameAt,
                        RunMark.read(allMarks[first]));
    }
}
