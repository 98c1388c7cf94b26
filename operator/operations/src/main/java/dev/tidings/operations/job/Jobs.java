package dev.tidings.operations.job;

import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.deadletter.RecordedDeadLetters;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.activity.JobEntries;
import dev.tidings.operations.cause.Cause;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.job.Job.State;
import dev.tidings.operations.text.StorableText;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The bulk jobs of one service. A job first counts its letters, and a person then starts it; a {@link JobRunner} runs
 * the steps. A repeated request changes nothing. Thread-safe.
 */
public final class Jobs {

    private static final String CREATE = """
        insert into {schema}.operator_job (id, verb, state, attended, about, ids, queue, type, subject, reason, exception,
                                  older_than_ms, younger_than_ms, who, per_second, stop_above)
        values (?, ?, 'COUNTING', ?, ?, ?::bigint[], ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) on conflict do nothing""";

    private static final String START = """
        update {schema}.operator_job
           set state = 'RUNNING', who = ?, why = ?, per_second = ?, stop_above = ?, ids = null,
               on_trial = verb = 'REPLAY' and not attended,
               started_at = clock_timestamp(), run_at = clock_timestamp(), moved_at = clock_timestamp(),
               due_at = clock_timestamp()
         where id = ? and state = 'COUNTED' and total > 0 and moved_at > clock_timestamp() - interval '1 hour'""";

    private static final String LOCK =
            "select run, failed_before from {schema}.operator_job where id = ? for no key update";

    private static final String CANCEL = """
        update {schema}.operator_job
           set state = 'CANCELLED', ids = null, failed = greatest(failed, ?), moved_at = clock_timestamp()
         where id = ?""";

    private static final String CONTINUE = """
        update {schema}.operator_job
           set state = 'RUNNING', attended = false, stop = null, error = null, errors = 0, on_trial = verb = 'REPLAY',
               run = gen_random_uuid(), changed_before = changed, failed = greatest(failed, ?),
               failed_before = greatest(failed, ?),
               run_at = clock_timestamp(), moved_at = clock_timestamp(), due_at = clock_timestamp()
         where id = ?""";

    /** Letters that were under way at a stop may fail after it. */
    private static final String LATE_FAILURES = "select run, failed_before from {schema}.operator_job where id = ?";

    private static final int MOST_UNFINISHED = 100;

    private final Service service;

    public Jobs(Service service) {
        this.service = service;
    }

    /**
     * Creates a job that counts the chosen dead letters, and runs the first step of the count. It changes no letter.
     *
     * @param id chosen by the caller, so that a repeated request finds its job
     * @throws JobConflictException if a job with this id is about something else
     */
    public Job count(UUID id, Verb verb, LetterFilter filter, String who) throws SQLException {
        // A runner that saw the new job first would take its step, and leave this request without a count.
        service.inTransaction(bound -> {
            bound.query(Step.IMPATIENT, row -> true);
            new Jobs(bound).create(id, verb, filter, who, false);
            Step.run(bound, id, false);
            return 1;
        });
        var job = require(service, id);
        if (job.verb() != verb || !job.about().equals(Selection.inWords(filter)))
            throw new JobConflictException("Job " + id + " exists, and is about other messages. Use a new id.");
        return job;
    }

    /** Does the same for letters of any cause. */
    public Job count(UUID id, Verb verb, UnhandledFilter filter, String who) throws SQLException {
        return count(id, verb, LetterFilter.of(filter), who);
    }

    void create(UUID id, Verb verb, LetterFilter chosen, String who, boolean attended) throws SQLException {
        var action = new Action(who, verb.command(), Selection.inWords(chosen), "");
        var filter = chosen.conditions();
        var ids = filter.ids();
        service.update(
                CREATE,
                id,
                verb.name(),
                attended,
                action.about(),
                ids == null ? null : ids.stream().mapToLong(Long::longValue).toArray(),
                filter.queue(),
                filter.type(),
                filter.subject(),
                FrozenSet.storedReason(chosen),
                filter.exception(),
                millis(filter.olderThan()),
                millis(filter.youngerThan()),
                action.who(),
                ReplayPace.DEFAULT.perSecond(),
                ReplayPace.DEFAULT.stopAbove());
    }

    private static @Nullable Long millis(@Nullable Duration age) {
        return age == null ? null : age.toMillis();
    }

    /**
     * Starts a job over the letters that it has counted.
     *
     * @param pace applies to a replay only
     * @throws IllegalArgumentException if a discard has no reason, or the reason is too long
     * @throws JobConflictException if the job still counts, found nothing, was cancelled, or counted too long ago
     */
    public Job start(UUID id, String who, String why, ReplayPace pace) throws SQLException {
        requireShort(why);
        if (why.isBlank() && require(service, id).verb() == Verb.DISCARD)
            throw new IllegalArgumentException("A discard needs a reason.");
        begin(id, who, why, pace);
        var job = require(service, id);
        if (job.startedAt() != null) return job;
        throw new JobConflictException(
                switch (job.state()) {
                    case COUNTING -> "The job still counts. Start it when it shows its count.";
                    case CANCELLED -> "The job was cancelled. Choose the messages again.";
                    default ->
                        job.progress().total() == 0
                                ? "No dead letter matches, so there is nothing to start."
                                : "The count is more than an hour old. Choose the messages again.";
                });
    }

    void begin(UUID id, String who, String why, ReplayPace pace) throws SQLException {
        var person = StorableText.cut(who, Action.LONGEST_NAME);
        service.update(START, person, StorableText.escaped(why), pace.perSecond(), pace.stopAbove(), id);
    }

    /**
     * Ends a job for good, after its current step. Letters that it has replayed are still handled.
     *
     * @throws JobConflictException if the job is done
     */
    public Job cancel(UUID id, String who, String why) throws SQLException {
        return change(id, why, (bound, job, failed) -> {
            if (job.state() == State.CANCELLED) return;
            if (job.state() == State.DONE) throw new JobConflictException("The job is done already.");
            bound.update(CANCEL, failed, id);
            new FrozenSet(bound, id).delete();
            if (job.startedAt() != null) JobEntries.add(bound, id, new Action(who, "job cancel", about(job), why));
        });
    }

    /**
     * Continues a stopped job with the letters that it has not taken yet. A replay tries a few of them first.
     *
     * @throws JobConflictException if the job has not started, or was cancelled
     */
    public Job proceed(UUID id, String who, String why) throws SQLException {
        return change(id, why, (bound, job, failed) -> {
            if (job.state() == State.RUNNING || job.state() == State.DONE) return;
            if (job.state() != State.STOPPED)
                throw new JobConflictException("Only a stopped job can continue, and this one is "
                        + job.state().word() + ".");
            bound.update(CONTINUE, failed, failed, id);
            JobEntries.add(bound, id, new Action(who, "job continue", about(job), why));
        });
    }

    private interface Request {
        void on(Service bound, Job job, long failedAgain) throws SQLException;
    }

    private Job change(UUID id, String why, Request request) throws SQLException {
        requireShort(why);
        service.inTransaction(bound -> {
            long failed = failedAgain(bound, LOCK, id);
            request.on(bound, require(bound, id), failed);
            return 1;
        });
        return require(service, id);
    }

    private static long failedAgain(Service service, String sql, UUID id) throws SQLException {
        record Run(UUID id, long failedBefore) {}
        var runs = service.query(sql, row -> new Run(row.getObject(1, UUID.class), row.getLong(2)), id);
        if (runs.isEmpty()) return 0;
        var records = RecordedDeadLetters.recordsOf(service.store().deadLetters());
        return runs.getFirst().failedBefore()
                + records.failedAgain(runs.getFirst().id());
    }

    private static String about(Job job) {
        return job.verb().word() + " of " + job.about();
    }

    private static void requireShort(String why) {
        if (why.length() > Action.LONGEST_WHY)
            throw new IllegalArgumentException(
                    "The reason has " + why.length() + " characters. Shorten it to " + Action.LONGEST_WHY + ".");
    }

    /** Returns the causes of the first letters that a job has counted, up to 10,000 of them. */
    public List<Cause> causes(UUID id) throws SQLException {
        return new FrozenSet(service, id).causes();
    }

    public Optional<Job> find(UUID id) throws SQLException {
        var found = JobRows.select(service, "where id = ?", id).stream().findFirst();
        if (found.isEmpty() || found.get().state() != State.STOPPED) return found;
        return Optional.of(found.get().failedAtLeast(failedAgain(service, LATE_FAILURES, id)));
    }

    static Job require(Service service, UUID id) throws SQLException {
        return JobRows.select(service, "where id = ?", id).stream()
                .findFirst()
                .orElseThrow(() -> new JobConflictException("Job " + id + " does not exist. A count expires after an"
                        + " hour; choose the messages again."));
    }

    /** Returns the jobs that run or have stopped, then the latest that have ended. The trail leads to older ones. */
    public List<Job> latest(int ended) throws SQLException {
        var order = " order by started_at desc, id desc limit ?";
        var jobs = new ArrayList<>(JobRows.select(
                service, "where started_at is not null and state in ('RUNNING', 'STOPPED')" + order, MOST_UNFINISHED));
        for (var job : JobRows.select(
                service, "where started_at is not null and state in ('DONE', 'CANCELLED')" + order, ended)) {
            jobs.removeIf(earlier -> earlier.id().equals(job.id())); // it has ended between the queries
            jobs.add(job);
        }
        return jobs;
    }
}
