package dev.tidings.console.activity;

import dev.tidings.operations.Service;
import dev.tidings.operations.activity.AuditTrail;
import dev.tidings.operations.cause.Cause;
import dev.tidings.operations.job.Job;
import dev.tidings.operations.job.Jobs;
import java.sql.SQLException;
import java.util.List;

/**
 * One job, with the actions of people on it.
 *
 * @param causes the largest causes of its letters, while the job waits for a confirmation
 */
public record JobPage(Job job, List<AuditTrail.Entry> actions, List<Cause> causes) {

    private static final int LISTED_CAUSES = 10;

    static JobPage of(Service service, Job job) throws SQLException {
        var rows = AuditTrail.rows(service, new AuditTrail.Filter(null, null, null, job.id()), null, ActivityPage.ROWS);
        var causes = job.state() == Job.State.COUNTED ? new Jobs(service).causes(job.id()) : List.<Cause>of();
        return new JobPage(
                job,
                AuditTrail.merge(List.of(rows), ActivityPage.ROWS).entries(),
                causes.stream().limit(LISTED_CAUSES).toList());
    }

    /** Returns the number of counted letters that the listed causes leave out. */
    public long unlisted() {
        return job.progress().total() - causes.stream().mapToLong(Cause::count).sum();
    }
}
