package dev.tidings.operations.audit;

import dev.tidings.operations.Service;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.services.Outage;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the archives with the subscribers' tables, a page at a time. It changes only the counts from which a service
 * raises the trouble {@code messages-missing}.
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

    private final Landscape landscape;
    private final Instant from;
    private final Map<Subscriber, QueueCount> counts = new LinkedHashMap<>();

    private Audit(Landscape landscape, List<String> queues, @Nullable Instant since) throws SQLException {
        this.landscape = landscape;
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
        return new Audit(new Landscape(services.values()), queues, since).run(services.outages());
    }

    private AuditReport run(List<Outage> unreached) throws SQLException {
        var outages = new ArrayList<>(unreached);
        var began = Instant.now();
        if (landscape.archives().isEmpty()) return new AuditReport(began, Map.of(), List.of(), outages);
        for (var name : landscape.outdated())
            outages.add(new Outage(
                    "service " + name, "has tables that are older than the archive", "Upgrade the service."));
        var starts = new TreeMap<String, Instant>();
        for (var archive : landscape.archives()) {
            starts.put(archive.service().name(), Collections.max(List.of(from, archive.start())));
            countOutbox(archive);
        }
        for (var archive : landscape.archives()) count(archive);
        counts.forEach((subscriber, count) -> {
            if (subscriber.wasBoundEarlier()) count.doubtEarlierEvents();
        });
        var reverse = new LostChanges(landscape.archives(), Collections.min(starts.values()));
        for (var each : counts.entrySet()) reverse.count(each.getKey(), each.getValue());
        return new AuditReport(began, starts, List.copyOf(counts.values()), outages);
    }

    private void countOutbox(Archive archive) throws SQLException {
        record Group(Archived.Address address, Fate fate, long rows) {}
        Service.Row<Group> read = row -> new Group(
                new Archived.Address(row.getString(1), row.getString(2), row.getString(3), false),
                row.getBoolean(4) ? Fate.PARKED : Fate.STORED,
                row.getLong(5));
        for (var group : archive.service().query(OUTBOX, read, from, archive.now()))
            counts.forEach((subscriber, count) -> {
                if (subscriber.gets(group.address())) count.add(group.fate(), group.rows());
            });
    }

    private void count(Archive archive) throws SQLException {
        var missing = new HashMap<Subscriber, Long>();
        var messages = new MergedArchives(List.of(archive), from);
        for (var page = messages.next(); !page.isEmpty(); page = messages.next())
            for (var each : counts.entrySet()) {
                var own = page.stream()
                        .filter(message -> each.getKey().gets(message.address()))
                        .toList();
                var fates = each.getKey().fatesOf(own);
                for (int i = 0; i < own.size(); i++) each.getValue().add(fates.get(i), own.get(i));
                missing.merge(each.getKey(), (long) Collections.frequency(fates, Fate.MISSING), Long::sum);
            }
        for (var each : counts.keySet())
            if (!each.service().query(MAY_NOTE, row -> true).isEmpty())
                each.service()
                        .update(
                                NOTE,
                                archive.sources().getFirst(),
                                missing.getOrDefault(each, 0L),
                                from.equals(Instant.EPOCH),
                                each.queue());
    }
}
