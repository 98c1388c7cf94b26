package dev.tidings.operations.audit;

import dev.tidings.operations.Service;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.services.Outage;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the archives with the subscribers' tables, a page at a time. It changes only the counts from which a service
 * raises the troubles {@code messages-missing} and {@code changes-lost}.
 */
public final class Audit {

    private static final String OUTBOX = """
        select exchange, routing_key, type, given_up_at is not null, count(*)
          from {schema}.outbox where created_at between ? and ? group by 1, 2, 3, 4""";

    private static final String MAY_NOTE = """
        select where has_table_privilege('{schema}.archive_queue', 'update') and current_setting('transaction_read_only') = 'off'""";

    /** Each publisher has its own count, because another tool may reach other databases. A partial audit only raises it. */
    private static final String NOTE = """
        update {schema}.archive_queue set missing = missing || jsonb_build_object(n.source, n.count)
          from (select ?::text, ?::bigint, ?::boolean) n (source, count, is_whole)
         where queue = ? and n.count <> coalesce((missing -> n.source)::bigint, 0)
           and (n.is_whole or n.count > coalesce((missing -> n.source)::bigint, 0))""";

    private static final String NOTE_LOSS = """
        insert into {schema}.archive_loss as l (queue, source, messages) values (?, ?, ?)
            on conflict (queue, source) do update set messages = excluded.messages
         where l.settled_until < ? and l.messages <> excluded.messages and (? or excluded.messages > l.messages)""";

    private final Landscape landscape;
    private final Instant from;
    private final boolean isOfAllQueues;
    private final List<Unclaimed.Count> unclaimed = new ArrayList<>();
    private long messages;
    private final Map<Subscriber, QueueCount> counts = new LinkedHashMap<>();

    private Audit(Landscape landscape, List<String> queues, @Nullable Instant since) throws SQLException {
        this.landscape = landscape;
        this.isOfAllQueues = queues.isEmpty();
        this.from = since == null ? Instant.EPOCH : since;
        for (var each : landscape.subscribers())
            if (queues.isEmpty() || queues.contains(each.queue()))
                counts.put(each, new QueueCount(each, landscape.gapsOf(each, since)));
    }

    /**
     * @param queues empty for all
     * @param since null for all that the archives have
     */
    public static AuditReport of(Answers<Service> services, List<String> queues, @Nullable Instant since)
            throws SQLException {
        return new Audit(new Landscape(services.values(), services.unreadable()), queues, since)
                .run(services.outages());
    }

    private AuditReport run(List<Outage> unreached) throws SQLException {
        var outages = new ArrayList<>(unreached);
        var began = Instant.now();
        if (landscape.archives().isEmpty()) return AuditReport.without(outages);
        var starts = new TreeMap<String, Instant>();
        for (var archive : landscape.archives()) {
            starts.put(archive.service().name(), Collections.max(List.of(from, archive.start())));
            countOutbox(archive);
        }
        for (var archive : landscape.archives()) count(archive);
        counts.forEach((subscriber, count) -> {
            if (subscriber.wasBoundEarlier()) count.doubtEarlierEvents();
        });
        var reverse = new LostChanges(landscape, Collections.min(starts.values()));
        for (var each : counts.entrySet()) {
            reverse.count(each.getKey(), each.getValue());
            noteLosses(each.getKey(), each.getValue());
        }
        var rest =
                new AuditReport.Rest(messages, List.copyOf(unclaimed), isOfAllQueues ? landscape.unseen() : List.of());
        return new AuditReport(began, starts, List.copyOf(counts.values()), rest, outages);
    }

    private void noteLosses(Subscriber subscriber, QueueCount count) throws SQLException {
        if (!subscriber.keepsMarks()
                || subscriber.service().query(MAY_NOTE, row -> true).isEmpty()) return;
        for (var archive : landscape.archives())
            for (var source : archive.sources())
                if (count.lossesOf(source) > 0
                        || (subscriber.hasLossesOf(source)
                                && landscape.way(archive, subscriber).broker() == Way.Broker.SAME))
                    subscriber
                            .service()
                            .update(
                                    NOTE_LOSS,
                                    subscriber.queue(),
                                    source,
                                    count.lossesOf(source),
                                    count.at(),
                                    from.equals(Instant.EPOCH));
    }

    private void countOutbox(Archive archive) throws SQLException {
        record Group(Archived.Address address, Fate fate, long rows) {}
        Service.Row<Group> read = row -> new Group(
                new Archived.Address(row.getString(1), row.getString(2), row.getString(3), false),
                row.getBoolean(4) ? Fate.PARKED : Fate.STORED,
                row.getLong(5));
        for (var group : archive.service().query(OUTBOX, read, from, archive.now()))
            for (var each : counts.entrySet())
                if (each.getKey().gets(group.address())
                        && landscape.way(archive, each.getKey()).broker() != Way.Broker.OTHER)
                    each.getValue().add(group.fate(), group.rows());
    }

    private void count(Archive archive) throws SQLException {
        var missing = new HashMap<Subscriber, Long>();
        var rest = new Unclaimed(archive, landscape.broadcasts());
        var pages = new MergedArchives(List.of(archive), from);
        for (var page = pages.next(); !page.isEmpty(); page = pages.next()) {
            messages += page.size();
            var claimed = count(page, missing);
            if (isOfAllQueues && claimed.size() < page.size())
                for (var each : page) if (!claimed.contains(each)) rest.add(each);
        }
        unclaimed.addAll(rest.counts());
        noteMissing(archive, missing);
    }

    /** Returns the messages that a queue counts. A command from before a queue's binding has gone to another queue. */
    private Set<Archived> count(List<Archived> page, Map<Subscriber, Long> missing) throws SQLException {
        Set<Archived> claimed = Collections.newSetFromMap(new IdentityHashMap<>(page.size()));
        for (var each : counts.entrySet()) {
            var own = landscape.meantFor(each.getKey(), page);
            var fates = landscape.fatesOf(each.getKey(), own);
            for (int i = 0; i < own.size(); i++) {
                if (fates.get(i) == Fate.BEFORE_BINDING && own.get(i).address().isCommand()) continue;
                each.getValue().add(fates.get(i), own.get(i));
                claimed.add(own.get(i));
            }
            if (!own.isEmpty())
                missing.merge(each.getKey(), (long) Collections.frequency(fates, Fate.MISSING), Long::sum);
        }
        return claimed;
    }

    private void noteMissing(Archive archive, Map<Subscriber, Long> missing) throws SQLException {
        for (var each : counts.keySet())
            if (!each.service().query(MAY_NOTE, row -> true).isEmpty() && !isTwinOfPublisher(archive, each))
                each.service()
                        .update(
                                NOTE,
                                archive.sources().getFirst(),
                                missing.getOrDefault(each, 0L),
                                from.equals(Instant.EPOCH),
                                each.queue());
    }

    /** Two tenants may have one source, and the archive of the other one must not end a trouble. */
    private boolean isTwinOfPublisher(Archive archive, Subscriber subscriber) throws SQLException {
        if (landscape.way(archive, subscriber).broker() == Way.Broker.SAME) return false;
        for (var other : landscape.archives())
            if (other.sources().getFirst().equals(archive.sources().getFirst())
                    && landscape.way(other, subscriber).broker() == Way.Broker.SAME) return true;
        return false;
    }
}
