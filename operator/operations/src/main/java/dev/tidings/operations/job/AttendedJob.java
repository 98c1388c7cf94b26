package dev.tidings.operations.job;

import dev.tidings.deadletter.ReplayPace;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.LetterFilter;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

/**
 * A job that a command runs from the count to the end. It does not wait for the handlers, so it also works while the
 * service is down. If the command is killed, no console continues the job unless a person asks for it.
 */
public final class AttendedJob {

    private static final String NEXT_STEP = """
        select (extract(epoch from due_at - clock_timestamp()) * 1000000)::bigint
          from {schema}.operator_job where id = ? and state in ('COUNTING', 'RUNNING')""";

    private static final Duration WHILE_LOCKED = Duration.ofMillis(10);

    private AttendedJob() {}

    /** Returns the job when it is done, has stopped or was cancelled. If no letter matches, it has only counted. */
    public static Job run(Service service, Verb verb, LetterFilter filter, String who, String why, ReplayPace pace)
            throws SQLException, InterruptedException {
        var id = UUID.randomUUID();
        var jobs = new Jobs(service);
        jobs.create(id, verb, filter, who, true);
        runSteps(service, id);
        jobs.begin(id, who, why, pace);
        runSteps(service, id);
        return JobRows.attended(service, id).stream()
                .findFirst()
                .orElseThrow(() -> new SQLException("job " + id + " was deleted while it ran", "P0002"));
    }

    private static void runSteps(Service service, UUID id) throws SQLException, InterruptedException {
        while (true) {
            var next = service.query(NEXT_STEP, row -> Duration.ofNanos(1_000 * row.getLong(1)), id);
            if (next.isEmpty()) return;
            Thread.sleep(next.getFirst().isPositive() ? next.getFirst() : Duration.ZERO);
            if (!Step.run(service, id, true)) Thread.sleep(WHILE_LOCKED);
        }
    }
}
