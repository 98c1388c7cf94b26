package dev.tidings.operations.audit;

import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.services.Answers;
import java.sql.SQLException;

/** A person's word that the changes which a publisher has lost are dealt with. It has a row in the audit trail. */
public final class Settlements {

    private static final String SETTLE = """
        insert into {schema}.archive_loss (queue, source, settled_until) values (?, ?, ?)
            on conflict (queue, source) do update set messages = 0, settled_until = excluded.settled_until""";

    private Settlements() {}

    /** Settles the messages of an audit that their publishers have lost, and returns their number. */
    public static long settle(Answers<Service> services, AuditReport report, String who, String why)
            throws SQLException {
        long settled = 0;
        for (var queue : report.queues())
            for (var service : services.values())
                if (service.name().equals(queue.service()) && queue.changed() > 0)
                    settled += service.act(new Action(who, "archive settle", "queue " + queue.queue(), why), bound -> {
                        for (var source : queue.changes().unsettled().keySet())
                            bound.update(
                                    SETTLE,
                                    queue.queue(),
                                    source,
                                    queue.changes().at());
                        return queue.changed();
                    });
        return settled;
    }
}
