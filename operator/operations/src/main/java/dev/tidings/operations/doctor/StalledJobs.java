package dev.tidings.operations.doctor;

import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.text.Sentences;
import java.sql.SQLException;
import java.util.List;

/** Check that each bulk job of the console continues. */
record StalledJobs(Tables tables) implements Check {

    @Override
    public String about() {
        return "jobs of " + tables.schema();
    }

    @Override
    public List<Finding> look() throws SQLException {
        return tables.troubles(TroubleKind.JOB_STALLED).stream()
                .map(jobs -> Finding.of(
                                TroubleKind.JOB_STALLED,
                                "",
                                about(),
                                "bulk jobs that do not continue: " + jobs.count() + ", because: " + jobs.why(),
                                "Jobs run only while a console runs. Its page Activity says why a job stands still."
                                        + " Continue or cancel the job there.")
                        .saying(Sentences.count(jobs.count(), "bulk job") + " cannot continue. The reason is "
                                + Sentences.quoted(jobs.why()) + "."))
                .toList();
    }
}
