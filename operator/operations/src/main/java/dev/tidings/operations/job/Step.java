package dev.tidings.operations.job;

import static java.util.Objects.requireNonNull;

import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.internal.deadletter.RecordedDeadLetters;
import dev.tidings.internal.store.DeadLetterRecords;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.activity.JobEntries;
import dev.tidings.operations.job.Job.Cause;
import dev.tidings.operations.job.Job.State;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One step of a job: one short transaction with the change, the progress and the audit row. It holds the lock on the
 * job's row, so no other process runs the same step.
 */
final class Step {

    /** The letters that a replay tries before it goes on. */
    static final int TRIAL = 10;

    /** A job that gets no outcome stops after this time, so that it does not surprise anybody days later. */
    static final Duration LONGEST_WAIT = Duration.ofHours(1);

    private static final int OUTCOMES_IN_ONE = 1_000;

    /**
     * A process that freezes within a step loses its lock. Compiling a plan would take longer than the step, and a
     * plan from old statistics could sort all dead letters for each page.
     */
    private static final String SETTINGS = """
        select set_config('idle_in_transaction_session_timeout', '30s', true), set_config('jit', 'off', true),
               set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true)""";

    /** A step of a console must not keep one of the pages' connections while it waits for a lock. */
    static final String IMPATIENT = SETTINGS + ", set_config('lock_timeout', '2s', true)";

    private static final String LOCK = """
        select verb, state, attended, about, ids is not null as by_ids, as_of, total, who, why, per_second, stop_above,
               taken, settled, changed, failed, run, changed_before, failed_before, on_trial,
               (extract(epoch from clock_timestamp() - moved_at) * 1000)::bigint as still_ms
          from {schema}.operator_job where id = ? and state in ('COUNTING', 'RUNNING') and due_at <= clock_timestamp()
           for no key update skip locked""";

    /** The next step is due a pause after this one was, so the time of a step does not lower the rate. */
    private static final String SAVE = """
        update {schema}.operator_job
           set state = ?, stop = ?, taken = ?, settled = ?, changed = ?, failed = ?, on_trial = ?, waits_for = ?,
               moved_at = case when ? then clock_timestamp() else moved_at end, errors = 0, error = null,
               due_at = greatest(due_at, now() - interval '20 ms') + ? * interval '1 microsecond'
         where id = ?""";

    private final Service service;
    private final UUID id;
    private final Stored job;
    private final FrozenSet letters;
    private final DeadLetterRecords records;
    private long taken;
    private long settled;
    private long changed;
    private boolean onTrial;
    private @Nullable Long waitsFor;

    private record Stored(
            Verb verb,
            State state,
            boolean attended,
            boolean byIds,
            Action action,
            String reason,
            Instant asOf,
            ReplayPace pace,
            long total,
            long taken,
            long settled,
            long changed,
            long failed,
            UUID run,
            long changedBefore,
            long failedBefore,
            boolean onTrial,
            Duration still) {}

    private Step(Service service, UUID id, Stored job) {
        this.service = service;
        this.id = id;
        this.job = job;
        this.letters = new FrozenSet(service, id);
        this.records = RecordedDeadLetters.recordsOf(service.store().deadLetters());
        this.taken = job.taken();
        this.settled = job.settled();
        this.changed = job.changed();
        this.onTrial = job.onTrial();
    }

    /**
     * Runs the next step of a job.
     *
     * @param isPatient whether the step may wait long for a lock
     * @return false if no step is due, or another process runs it
     */
    static boolean run(Service service, UUID id, boolean isPatient) throws SQLException {
        long steps = service.inTransaction(bound -> {
            bound.query(isPatient ? SETTINGS : IMPATIENT, row -> true);
            var due = bound.query(LOCK, Step::read, id);
            for (var job : due) new Step(bound, id, job).advance();
            return due.size();
        });
        return steps > 0;
    }

    private void advance() throws SQLException {
        if (job.state() == State.COUNTING) letters.countNextPage(job.byIds());
        else if (job.verb() == Verb.DISCARD) discard();
        else replay();
    }

    /** Takes the lock of one subject at most. With several, two transactions could wait for each other. */
    private void discard() throws SQLException {
        var ids = letters.upToFirstBlocking(letters.slice(taken, RecordedDeadLetters.DISCARDS_IN_ONE));
        took(ids, records.discard(only(ids), job.asOf(), job.reason(), 0, ids.size()));
        settled = taken;
        save(taken == job.total() ? State.DONE : State.RUNNING, null, 0, Duration.ZERO);
    }

    private void replay() throws SQLException {
        // Outcomes first: the count of failures then includes each letter that is settled.
        if (!job.attended()) awaitOutcomes();
        long failed = records.failedAgain(job.run());
        if (taken < job.total() && RecordedDeadLetters.isTooMuch(failed, changedInRun(), job.pace())) {
            save(State.STOPPED, Cause.FAILED_AGAIN, failed, Duration.ZERO);
            return;
        }
        if (onTrial && changedInRun() >= TRIAL && settled == taken) onTrial = false;
        long room = Math.min(room(), RecordedDeadLetters.step(job.pace()));
        if (room > 0) {
            var ids = letters.slice(taken, room);
            took(ids, records.replay(only(ids), job.asOf(), job.run(), 0, ids.size()));
        }
        if (job.attended()) settled = taken; // a command does not wait for the handlers
        if (settled == job.total()) save(State.DONE, null, failed, Duration.ZERO);
        else if (room > 0) save(State.RUNNING, null, failed, timeFor(changed - job.changed()));
        else if (hasMoved()) save(State.RUNNING, null, failed, Duration.ofMillis(50));
        else if (job.still().compareTo(LONGEST_WAIT) > 0) save(State.STOPPED, Cause.NO_OUTCOME, failed, Duration.ZERO);
        else
            save(
                    State.RUNNING,
                    null,
                    failed,
                    Duration.ofMillis(Math.clamp(job.still().toMillis() / 4, 50, 3_000)));
    }

    private void awaitOutcomes() throws SQLException {
        if (settled == taken) return;
        var ids = letters.slice(settled, Math.min(taken - settled, OUTCOMES_IN_ONE));
        waitsFor = letters.firstWithoutOutcome(ids);
        settled += waitsFor == null ? ids.size() : ids.indexOf(waitsFor);
    }

    /**
     * Returns how many letters the job may take now. It stays a few seconds ahead of the handlers at most: otherwise,
     * it would have replayed everything before the first failures could stop it.
     */
    private long room() {
        long left = job.total() - taken;
        if (job.attended()) return left;
        if (onTrial) return Math.min(left, TRIAL - changedInRun());
        return Math.min(left, settled + Math.clamp(4L * job.pace().perSecond(), 100, 10_000) - taken);
    }

    private long changedInRun() {
        return changed - job.changedBefore();
    }

    private Duration timeFor(long replayed) {
        return Duration.ofSeconds(replayed).dividedBy(job.pace().perSecond());
    }

    private static UnhandledFilter only(List<Long> ids) {
        return UnhandledFilter.ALL.ids(Set.copyOf(ids));
    }

    private void took(List<Long> ids, DeadLetterRecords.Moved moved) throws SQLException {
        taken += ids.size();
        changed += moved.count();
        if (moved.count() > 0) JobEntries.raise(service, id, job.action(), moved.count());
    }

    private boolean hasMoved() {
        return taken > job.taken() || settled > job.settled();
    }

    private void save(State state, @Nullable Cause stop, long failedInRun, Duration pause) throws SQLException {
        service.update(
                SAVE,
                state.name(),
                stop == null ? null : stop.name(),
                taken,
                settled,
                changed,
                Math.max(job.failed(), job.failedBefore() + failedInRun),
                onTrial,
                waitsFor,
                hasMoved() || state != State.RUNNING,
                pause.toNanos() / 1_000,
                id);
        if (state == State.DONE) letters.delete();
    }

    private static Stored read(ResultSet row) throws SQLException {
        var verb = Verb.valueOf(row.getString("verb"));
        return new Stored(
                verb,
                State.valueOf(row.getString("state")),
                row.getBoolean("attended"),
                row.getBoolean("by_ids"),
                new Action(row.getString("who"), verb.command(), row.getString("about"), row.getString("why")),
                row.getString("why"),
                requireNonNull(SqlTimes.instant(row, "as_of")),
                JobRows.pace(row),
                row.getLong("total"),
                row.getLong("taken"),
                row.getLong("settled"),
                row.getLong("changed"),
                row.getLong("failed"),
                row.getObject("run", UUID.class),
                row.getLong("changed_before"),
                row.getLong("failed_before"),
                row.getBoolean("on_trial"),
                Duration.ofMillis(row.getLong("still_ms")));
    }
}
