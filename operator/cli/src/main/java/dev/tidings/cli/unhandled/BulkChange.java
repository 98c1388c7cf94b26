package dev.tidings.cli.unhandled;

import dev.tidings.cli.access.Exit;
import dev.tidings.cli.access.Store;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.job.AttendedJob;
import dev.tidings.operations.job.Job;
import dev.tidings.operations.job.Verb;
import java.sql.SQLException;

/** A replay or a discard as a stored job. The console shows its progress, and can cancel it. */
final class BulkChange {

    private BulkChange() {}

    static Job run(Store store, Service service, Verb verb, LetterFilter filter, String why, ReplayPace pace)
            throws SQLException, InterruptedException {
        var who = store.action(verb.command(), "", why).who();
        return AttendedJob.run(service, verb, filter, who, why, pace);
    }

    /** Returns the exit code, which is another one if somebody has cancelled the job. */
    static int exit(Store store, Job job, int otherwise) {
        if (job.state() != Job.State.CANCELLED) return otherwise;
        store.complain("Cancelled in the console. Run the command again for the rest.");
        return Exit.NOT_SO;
    }
}
