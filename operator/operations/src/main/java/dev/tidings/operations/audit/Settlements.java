package dev.tidings.operations.audit;

import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.services.Answers;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The decisions of a person on what no repair can change. Each has a row in the audit trail. */
public final class Settlements {

    private static final String SETTLE = """
        insert into {schema}.archive_loss (queue, source, settled_until) values (?, ?, ?)
            on conflict (queue, source) do update set messages = 0, settled_until = excluded.settled_until""";

    private static final String PUBLISHES = """
        select from {schema}.service_publication where type = ? and is_observed
        union all (select from {schema}.archive where type = ? limit 1)""";

    private static final String OUTSIDE = "insert into {schema}.archive_outside values (?) on conflict do nothing";
    private static final String INSIDE = "delete from {schema}.archive_outside where type = ?";

    private Settlements() {}

    /**
     * Settles the messages of an audit that their publishers have lost, and returns their number. Missing messages stay.
     *
     * @throws RepairRefusal if the tables of such a queue are too old
     */
    public static long settle(Answers<Service> services, AuditReport report, String who, String why)
            throws SQLException {
        return settle(services, report, QueueCount::unsettled, who, why);
    }

    /** Says that no queue of an audit had a handler before its database shows it. Returns the number of such events. */
    public static long settleNewHandlers(Answers<Service> services, AuditReport report, String who, String why)
            throws SQLException {
        return settle(services, report, QueueCount::unrecorded, who, why);
    }

    private static long settle(
            Answers<Service> services,
            AuditReport report,
            Function<QueueCount, Map<String, Long>> kind,
            String who,
            String why)
            throws SQLException {
        long settled = 0;
        for (var count : report.queues())
            for (var service : services.values())
                if (service.name().equals(count.service()))
                    settled += settle(service, count, kind.apply(count), who, why);
        return settled;
    }

    private static long settle(Service service, QueueCount count, Map<String, Long> open, String who, String why)
            throws SQLException {
        if (open.isEmpty()) return 0;
        requireTable(service, "archive_loss");
        Instant until = count.at();
        return service.act(new Action(who, "archive settle", "queue " + count.queue(), why), bound -> {
            for (var source : open.keySet()) bound.update(SETTLE, count.queue(), source, until);
            return open.values().stream().mapToLong(Long::longValue).sum();
        });
    }

    /** Says whether a type goes to programs that no audit sees. Returns the publishers of the type. */
    public static List<Service> setOutside(
            List<Service> services, String type, boolean isOutside, String who, String why) throws SQLException {
        var publishers = new ArrayList<Service>();
        for (var service : services) {
            if (Archive.of(service).isEmpty()
                    || service.query(PUBLISHES + " limit 1", row -> true, type, type)
                            .isEmpty()) continue;
            requireTable(service, "archive_outside");
            service.act(
                    new Action(who, isOutside ? "archive outside" : "archive outside --undo", "type " + type, why),
                    bound -> bound.update(isOutside ? OUTSIDE : INSIDE, type));
            publishers.add(service);
        }
        return publishers;
    }

    private static void requireTable(Service service, String table) throws SQLException {
        if (!Archive.mayRead(service, table))
            throw new RepairRefusal("The service " + service.name() + " has no table " + table
                    + " for this role. Upgrade it first, and grant the rights of the service.");
    }
}
