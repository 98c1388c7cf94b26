package dev.tidings.operations.audit;

import dev.tidings.internal.publish.ReturnAddress;
import dev.tidings.internal.run.RunMark;
import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The messages that a queue has got, and that their publisher does not know, or knows with other data. A restore of the
 * publisher has then lost the change that they tell of. Only one audit changes it.
 */
public final class LostChanges {

    /** The number of lost messages, and of differing ones, that a result names. */
    private static final int MOST_NAMED = 1_000;

    /** A message that bypasses the outbox reaches the archive a moment later. */
    private static final Duration ARCHIVED_WITHIN = Duration.ofSeconds(5);

    /** The time of a message comes from the clock of an instance, and the archive's from its database. */
    private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(10);

    private static final String DETAILS = """
        select type, subject from {schema}.unhandled where queue = ? and source = ? and message_id = ?
        union all
        select type, subject from {schema}.message_history where message_id = ?
        order by subject limit 1""";

    private static final String SETTLED =
            "select source, settled_until from {schema}.archive_loss where queue = ? and isfinite(settled_until)";

    private static final String MAY_NOTE = """
        select where has_table_privilege('{schema}.archive_loss', 'update') and current_setting('transaction_read_only') = 'off'""";

    /** Each publisher has its own count, because another tool may reach other databases. A partial audit only raises it. */
    private static final String NOTE = """
        insert into {schema}.archive_loss as l (queue, source, messages) values (?, ?, ?)
            on conflict (queue, source) do update set messages = excluded.messages
         where l.settled_until < ? and l.messages <> excluded.messages and (? or excluded.messages > l.messages)""";

    private final Subscriber subscriber;
    private final Map<String, List<Archive>> publishers = new TreeMap<>();
    private final Map<String, Instant> settledUntil = new HashMap<>();
    private final Map<String, Long> bySource = new TreeMap<>();
    private final List<Named> lost = new ArrayList<>();
    private final List<Named> differing = new ArrayList<>();
    private long lostCount;
    private long differingCount;
    private long settled;

    /** A message for people. The inbox has neither type nor subject, so those of a lost one come from the history. */
    public record Named(
            String source,
            String id,
            Instant time,
            @Nullable String type,
            @Nullable String subject) {}

    /** A cursor is the evidence that an archive feeds the queue. Several may have one source, and each must be named. */
    private LostChanges(Subscriber subscriber, List<Archive> archives) {
        this.subscriber = subscriber;
        var unseen = new HashSet<String>();
        for (var cursor : subscriber.state().cursors()) {
            var named = archives.stream()
                    .filter(each -> each.id().equals(cursor.archive()))
                    .toList();
            if (named.isEmpty()) unseen.addAll(cursor.publishers());
            for (var source : cursor.publishers()) {
                var known = publishers.computeIfAbsent(source, none -> new ArrayList<>());
                named.stream().filter(each -> !known.contains(each)).forEach(known::add);
            }
        }
        publishers.keySet().removeAll(unseen);
    }

    /** Compares, and notes the counts for the trouble {@code changes-lost}. A reply is no change of its own. */
    static LostChanges of(Subscriber subscriber, List<Archive> archives, @Nullable Instant since) throws SQLException {
        var changes = new LostChanges(subscriber, archives);
        if (changes.publishers.isEmpty() || ReturnAddress.isQueue(subscriber.queue())) return changes;
        var service = subscriber.service();
        for (var each :
                service.query(SETTLED, row -> Map.entry(row.getString(1), Archive.timeIn(row, 2)), subscriber.queue()))
            changes.settledUntil.put(each.getKey(), each.getValue());
        var begins = changes.publishers.values().stream()
                .flatMap(List::stream)
                .map(Archive::begins)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        Received.readAll(subscriber, since != null && since.isAfter(begins) ? since : begins, changes::compare);
        if (!service.query(MAY_NOTE, row -> true).isEmpty())
            for (var source : changes.publishers.keySet())
                service.update(
                        NOTE,
                        subscriber.queue(),
                        source,
                        changes.bySource.getOrDefault(source, 0L),
                        subscriber.now(),
                        since == null);
        return changes;
    }

    /** @param messages of one source */
    private void compare(List<Received> messages) throws SQLException {
        var archives = publishers.get(messages.getFirst().source());
        if (archives == null) return;
        var absent = messages;
        var repeated = new HashMap<String, Archive.Repetition>();
        for (var archive : archives) {
            var unknown = archive.unknown(absent);
            var begins = unknown.isEmpty() ? archive.begins() : archive.beginsNow();
            absent = absent.stream()
                    .filter(each -> unknown.containsKey(each.id()) && isDue(each, archive, begins))
                    .toList();
            unknown.forEach((id, copy) -> copy.ifPresent(found -> repeated.put(id, found)));
        }
        for (var each : absent) add(each, repeated.get(each.id()));
    }

    private static boolean isDue(Received message, Archive archive, Instant begins) {
        var deletedUntil = begins.equals(archive.since()) ? begins : begins.plus(CLOCKS_DIFFER);
        return message.firstTime().isAfter(deletedUntil)
                && message.cameAt().isAfter(deletedUntil)
                && message.cameAt().plus(ARCHIVED_WITHIN).isBefore(archive.now());
    }

    /** @param second the copy that the publisher knows, and that the queue has skipped; null if there is none */
    private void add(Received first, Archive.@Nullable Repetition second) throws SQLException {
        if (second != null) {
            RunMark one = first.mark();
            RunMark other = second.mark();
            if (one == null || other == null || one.data().equals(other.data())) return;
        }
        if (!first.cameAt().isAfter(settledUntil.getOrDefault(first.source(), Instant.MIN))) {
            settled++;
            return;
        }
        bySource.merge(first.source(), 1L, Long::sum);
        if (second == null && lostCount++ < MOST_NAMED) lost.add(named(first));
        if (second != null && differingCount++ < MOST_NAMED)
            differing.add(new Named(first.source(), first.id(), first.firstTime(), second.type(), second.subject()));
    }

    private Named named(Received message) throws SQLException {
        Service.Row<Named> read =
                row -> new Named(message.source(), message.id(), message.time(), row.getString(1), row.getString(2));
        return subscriber
                .service()
                .query(DETAILS, read, subscriber.queue(), message.source(), message.id(), message.id())
                .stream()
                .findFirst()
                .orElse(new Named(message.source(), message.id(), message.time(), null, null));
    }

    /** Returns the number of messages that their publisher no longer knows. */
    public long lostCount() {
        return lostCount;
    }

    public List<Named> lost() {
        return List.copyOf(lost);
    }

    /** Returns the number of messages that the publisher has published again with other data. */
    public long differingCount() {
        return differingCount;
    }

    public List<Named> differing() {
        return List.copyOf(differing);
    }

    long settled() {
        return settled;
    }

    /** Returns by publisher the number of messages that a person can settle. */
    Map<String, Long> unsettled() {
        return bySource;
    }

    /** Returns the time of the audit in the queue's database. */
    Instant at() {
        return subscriber.now();
    }

    void addTo(ObjectNode json) {
        json.put("lostByPublisher", lostCount).put("differing", differingCount).put("settled", settled);
        addAll(json.putArray("lostMessages"), lost);
        addAll(json.putArray("differingMessages"), differing);
    }

    private static void addAll(ArrayNode array, List<Named> messages) {
        for (var each : messages)
            array.addObject()
                    .put("source", each.source())
                    .put("id", each.id())
                    .put("time", each.time().toString())
                    .put("type", each.type())
                    .put("subject", each.subject());
    }
}
