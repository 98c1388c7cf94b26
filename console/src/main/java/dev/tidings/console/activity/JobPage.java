package dev.tidings.console.activity;

import dev.tidings.operations.Service;
import dev.tidings.operations.audit.AuditTrail;
import dev.tidings.operations.job.Job;
import java.sql.SQLException;
import java.util.List;

/** One job, with the actions of people on it. */
public record JobPage(Job job, List<AuditTrail.Entry> actions) {

    static JobPage of(Service service, Job job) throws SQLException {
        var rows = AuditTrail.rows(service, new AuditTrail.Filter(null, null, null, job.id()), null, ActivityPage.ROWS);
        return new JobPage(
                job, AuditTrail.merge(List.of(rows), ActivityPage.ROWS).entries());
    }
}
