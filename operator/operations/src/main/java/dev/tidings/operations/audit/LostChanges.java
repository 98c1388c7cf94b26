package dev.tidings.operations.audit;

import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.operations.ByIndex;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds the messages that a queue has got, and that their publisher does not know. A restore of the publisher has then
 * lost the change that they tell of.
 */
record LostChanges(List<Archive> archives, Instant from) {

    /** A message that bypasses the outbox reaches the archive a moment later. */
    private static final Duration ARCHIVED_WITHIN = Duration.ofSeconds(5);

    /**
     * A message may have several rows. With the consumer in the comparison of rows, PostgreSQL would read the index from
     * the consumer's first row for each page.
     */
    private static final String HANDLED =
            """
        select source, id, %s, %s from {schema}.inbox
         where consumer = ? and (source, id) > (?, ?) and (time >= ? or time = 'epoch')
         group by consumer, source, id order by consumer, source, id limit ?""".formatted(EpochMicros.sql("max(time)"), EpochMicros.sql("min(handled_at)"));

    private static final String STORED = """
        select source, message_id, %s, %s from {schema}.unhandled
         where queue = ? and (source, message_id) > (?, ?) and time >= ? and state <> 'DISCARDED'
         order by queue, source, message_id limit ?""".formatted(EpochMicros.sql("time"), EpochMicros.sql("came_at"));

    private static final String DETAILS = """
        select type, subject from {schema}.unhandled where queue = ? and source = ? and message_id = ?
        union all
        select type, subject from {schema}.message_history where message_id = ?
         order by subject limit 1""";

    private record Entry(String source, String id, Instant time, Instant cameAt) {}

    /** A reply is no change of its own, and its repetition has another id. */
    void count(Subscriber subscriber, QueueCount count) throws SQLException {
        if (ReturnAddress.isQueue(subscriber.queue())) return;
        for (var sql : List.of(HANDLED, STORED))
            for (var page = next(subscriber, sql, "", "");
                    !page.isEmpty();
                    page = next(
                            subscriber,
                            sql,
                            page.getLast().source(),
                            page.getLast().id())) {
                var bySource = page.stream()
                        .filter(each -> !each.cameAt().isBefore(from))
                        .filter(each ->
                                !each.time().isBefore(from) || each.time().equals(Instant.EPOCH))
                        .collect(Collectors.groupingBy(Entry::source));
                for (var entries : bySource.values()) compare(subscriber, entries, count);
            }
    }

    /** Reads whole days. Each page would otherwise skip the same rows of the first day's partition again. */
    private List<Entry> next(Subscriber subscriber, String sql, String source, String id) throws SQLException {
        return ByIndex.read(
                subscriber.service(),
                bound -> bound.query(
                        sql,
                        row -> new Entry(
                                row.getString(1), row.getString(2), EpochMicros.read(row, 3), EpochMicros.read(row, 4)),
                        subscriber.queue(),
                        source,
                        id,
                        from.truncatedTo(ChronoUnit.DAYS),
                        Archive.PAGE));
    }

    /** @param entries of one source, which several services may have */
    private void compare(Subscriber subscriber, List<Entry> entries, QueueCount count) throws SQLException {
        var publishers = archives.stream()
                .filter(each -> each.sources().contains(entries.getFirst().source()))
                .toList();
        var absent = entries;
        for (var archive : publishers) {
            var due = absent.stream().filter(each -> isDue(each, archive)).toList();
            var unknown = archive.unknown(due.stream().map(Entry::id).toList());
            absent = due.stream().filter(each -> unknown.contains(each.id())).toList();
        }
        // An instance without the setting does not archive the messages that bypass its outbox.
        for (var entry : absent) {
            if (publishers.isEmpty()
                    || !publishers.stream()
                            .allMatch(each -> each.archived().span(entry.time(), entry.cameAt())
                                    && each.stable().contain(entry.time()))) count.add(Fate.NO_ARCHIVE, 1);
            else count.addLost(count.lostCount() < QueueCount.MOST_NAMED ? named(subscriber, entry) : null);
        }
    }

    private static boolean isDue(Entry entry, Archive archive) {
        return !entry.time().isBefore(archive.start())
                && !archive.isExpiring(entry.time())
                && entry.cameAt().plus(ARCHIVED_WITHIN).isBefore(archive.now());
    }

    private static QueueCount.Named named(Subscriber subscriber, Entry entry) throws SQLException {
        return subscriber
                .service()
                .query(
                        DETAILS,
                        row -> new QueueCount.Named(
                                entry.source(), entry.id(), entry.time(), row.getString(1), row.getString(2)),
                        subscriber.queue(),
                        entry.source(),
                        entry.id(),
                        entry.id())
                .stream()
                .findFirst()
                .orElse(new QueueCount.Named(entry.source(), entry.id(), entry.time(), null, null));
    }
}
