package dev.tidings.operations.audit;

import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.run.RunMark;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * Finds the messages that a queue has got, and that their publisher does not know, or knows with other data. A restore
 * of the publisher has then lost the change that they tell of.
 */
record LostChanges(Landscape landscape, Instant from) {

    /** A message that bypasses the outbox reaches the archive a moment later. */
    private static final Duration ARCHIVED_WITHIN = Duration.ofSeconds(5);

    private static final String DETAILS = """
        select type, subject from {schema}.unhandled where queue = ? and source = ? and message_id = ?
        union all
        select type, subject from {schema}.message_history where message_id = ?
         order by subject limit 1""";

    /** A reply is no change of its own, and its repetition has another id. */
    void count(Subscriber subscriber, QueueCount count) throws SQLException {
        if (ReturnAddress.isQueue(subscriber.queue())) return;
        Received.readAll(subscriber, from, messages -> compare(subscriber, messages, count));
    }

    /** @param messages of one source, which several services may have */
    private void compare(Subscriber subscriber, List<Received> messages, QueueCount count) throws SQLException {
        var publishers = new ArrayList<Archive>();
        boolean isKnown = false;
        for (var each : landscape.archives()) {
            if (!each.sources().contains(messages.getFirst().source())) continue;
            var broker = landscape.way(each, subscriber).broker();
            if (broker != Way.Broker.OTHER) publishers.add(each);
            isKnown |= broker == Way.Broker.SAME;
        }
        var absent = messages;
        var repeated = new HashMap<String, Archive.Repetition>();
        for (var archive : publishers) {
            var due = absent.stream().filter(each -> isDue(each, archive)).toList();
            var unknown = archive.unknown(due);
            absent = due.stream().filter(each -> unknown.containsKey(each.id())).toList();
            unknown.forEach((id, copy) -> copy.ifPresent(found -> repeated.put(id, found)));
        }
        // An instance without the setting does not archive the messages that bypass its outbox.
        for (var each : absent) {
            var copy = repeated.get(each.id());
            if (copy == null && publishers.stream().anyMatch(archive -> mayBeOnItsWay(each, archive))) continue;
            if (copy != null) compareCopies(subscriber, each, copy, count);
            else if (!isKnown || !publishers.stream().allMatch(archive -> wasOn(archive, each)))
                count.add(Fate.NO_ARCHIVE, 1);
            else if (subscriber.isSettled(each.source(), each.cameAt())) count.addSettled();
            else
                count.addLost(
                        each.source(), count.lostCount() < QueueCount.MOST_NAMED ? named(subscriber, each) : null);
        }
    }

    /** The queue has skipped the copy that the publisher knows. */
    private static void compareCopies(
            Subscriber subscriber, Received first, Archive.Repetition second, QueueCount count) throws SQLException {
        RunMark one = first.mark();
        RunMark other = second.mark();
        if (one != null && other != null && one.data().equals(other.data())) return;
        if (subscriber.isSettled(first.source(), first.cameAt())) count.addSettled();
        else if (one == null || other == null) count.addUncompared(first.source());
        else
            count.addDiffering(
                    first.source(),
                    new QueueCount.Named(
                            first.source(), first.id(), first.firstTime(), second.type(), second.subject()));
    }

    private static boolean wasOn(Archive archive, Received message) {
        return archive.archived().span(message.time(), message.cameAt())
                && archive.stable().contain(message.time());
    }

    private static boolean isDue(Received message, Archive archive) {
        return !message.firstTime().isBefore(archive.start()) && !archive.isExpiring(message.firstTime());
    }

    private static boolean mayBeOnItsWay(Received message, Archive archive) {
        return !message.cameAt().plus(ARCHIVED_WITHIN).isBefore(archive.now());
    }

    private static QueueCount.Named named(Subscriber subscriber, Received message) throws SQLException {
        return subscriber
                .service()
                .query(
                        DETAILS,
                        row -> new QueueCount.Named(
                                message.source(), message.id(), message.time(), row.getString(1), row.getString(2)),
                        subscriber.queue(),
                        message.source(),
                        message.id(),
                        message.id())
                .stream()
                .findFirst()
                .orElse(new QueueCount.Named(message.source(), message.id(), message.time(), null, null));
    }
}
