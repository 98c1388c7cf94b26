package dev.tidings.operations.job;

import static java.util.Objects.requireNonNull;

import dev.tidings.deadletter.ReplayPace;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.job.Job.Cause;
import dev.tidings.operations.job.Job.Hold;
import dev.tidings.operations.job.Job.Progress;
import dev.tidings.operations.job.Job.State;
import dev.tidings.operations.text.Ages;
import dev.tidings.operations.text.StorableText;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads jobs, and works out why one stands still. */
final class JobRows {

    /** A command runs a step each second at least. After this silence, it has ended or hangs. */
    static final String IS_INTERRUPTED =
            "(attended and state = 'RUNNING' and moved_at < clock_timestamp() - interval '30 s')";

    /** Instances look for replayed letters every few seconds, so a shorter wait means nothing. */
    private static final Duration USUAL_WAIT = Duration.ofSeconds(5);

    private static final String SELECT = """
        select j.*, u.queue as waits_in, u.attempts > 0 as has_begun, {paused} as is_paused
          from (select id, verb, state, about, queues, who, why, per_second, stop_above, total, taken, changed, failed,
                       on_trial, waits_for, stop, error, as_of, started_at, moved_at, {interrupted} as is_interrupted,
                       due_at < clock_timestamp() - interval '30 s' as is_overdue,
                       (extract(epoch from clock_timestamp() - moved_at) * 1000)::bigint as still_ms,
                       (changed - changed_before) / greatest(1, extract(epoch from
                           case state when 'RUNNING' then clock_timestamp() else moved_at end - run_at)) as rate
                  from {schema}.operator_job {rest}) j
               left join lateral (select queue, attempts from {schema}.unhandled
                                   where id = j.waits_for and ended = 0 limit 1) u on true
         order by j.started_at desc, j.id desc""".replace("{interrupted}", IS_INTERRUPTED);

    private static final String IS_PAUSED =
            "exists (select from {schema}.subscription_pause p where p.queue = u.queue)";

    private JobRows() {}

    /** Reads a job that waits for no handler. So a command needs no right on the table of pauses. */
    static List<Job> attended(Service service, UUID id) throws SQLException {
        var sql = SELECT.replace("{paused}", "false").replace("{rest}", "where id = ?");
        return service.query(sql, row -> read(service, row), id);
    }

    /** @param rest the end of a query on {@code job}, from {@code where} on */
    static List<Job> select(Service service, String rest, @Nullable Object... arguments) throws SQLException {
        var sql = SELECT.replace("{paused}", IS_PAUSED).replace("{rest}", rest);
        return service.query(sql, row -> read(service, row), arguments);
    }

    private static Job read(Service service, ResultSet row) throws SQLException {
        var state = row.getBoolean("is_interrupted") ? State.STOPPED : State.valueOf(row.getString("state"));
        long changed = row.getLong("changed");
        return new Job(
                service.name(),
                row.getObject("id", UUID.class),
                Verb.valueOf(row.getString("verb")),
                state,
                row.getString("about"),
                List.of((String[]) row.getArray("queues").getArray()),
                row.getString("who"),
                StorableText.cut(row.getString("why"), Action.LONGEST_WHY),
                pace(row),
                new Progress(
                        row.getLong("total"),
                        changed,
                        row.getLong("taken") - changed,
                        row.getLong("failed"),
                        row.getDouble("rate"),
                        state == State.RUNNING && row.getBoolean("on_trial")),
                state == State.STOPPED ? stop(row) : state.isActive() ? delay(row) : null,
                requireNonNull(SqlTimes.instant(row, "as_of")),
                SqlTimes.instant(row, "started_at"),
                requireNonNull(SqlTimes.instant(row, "moved_at")));
    }

    private static Hold stop(ResultSet row) throws SQLException {
        var cause = row.getBoolean("is_interrupted") ? Cause.INTERRUPTED : Cause.valueOf(row.getString("stop"));
        return switch (cause) {
            case FAILED_AGAIN ->
                new Hold(
                        cause,
                        "More than " + percent(row.getDouble("stop_above"))
                                + "% of the replayed messages failed again.",
                        "Look at their new failures and fix the cause. Then continue: the job tries a few messages"
                                + " first, and takes none twice.");
            case INTERRUPTED ->
                new Hold(
                        cause,
                        "The command that ran this job has ended early, or hangs.",
                        "Continue it here, or cancel it.");
            case ERROR ->
                new Hold(
                        cause,
                        "The database refused a step again and again: " + row.getString("error"),
                        "Fix the cause, then continue.");
            case NO_OUTCOME, NO_RUNNER, UNCONSUMED, PAUSED, HANDLER_BUSY ->
                new Hold(
                        cause,
                        "No handler finished a replayed message for an hour.",
                        "Start the service, or resume its queue. Then continue.");
        };
    }

    private static @Nullable Hold delay(ResultSet row) throws SQLException {
        if (row.getBoolean("is_overdue"))
            return new Hold(
                    Cause.NO_RUNNER,
                    "No console runs this job.",
                    "Start one whose role in the database may change the tables. If there is one, see its log.");
        if (row.getString("error") != null)
            return new Hold(
                    Cause.ERROR,
                    "The last step failed: " + row.getString("error"),
                    "The job tries it again by itself.");
        var queue = row.getString("waits_in");
        if (queue == null) return null;
        if (row.getBoolean("is_paused"))
            return new Hold(
                    Cause.PAUSED, "Queue " + queue + " is paused.", "Resume it. The job then continues by itself.");
        var still = Duration.ofMillis(row.getLong("still_ms"));
        if (still.compareTo(USUAL_WAIT) < 0) return null;
        if (row.getBoolean("has_begun"))
            return new Hold(
                    Cause.HANDLER_BUSY,
                    "A handler of queue " + queue + " has not finished a replayed message for " + Ages.text(still)
                            + ".",
                    "See the log of the service. The job continues when the attempt has ended.");
        return new Hold(
                Cause.UNCONSUMED,
                "Nobody consumes queue " + queue + ": no instance has taken a replayed message for " + Ages.text(still)
                        + ".",
                "Start the service. If it runs, its circuit breaker may be open, or older retries come first. The job"
                        + " then continues by itself.");
    }

    static String percent(double share) {
        return BigDecimal.valueOf(Math.round(share * 10_000), 2)
                .stripTrailingZeros()
                .toPlainString();
    }

    static ReplayPace pace(ResultSet row) throws SQLException {
        return ReplayPace.DEFAULT.perSecond(row.getInt("per_second")).stopAbove(row.getDouble("stop_above"));
    }
}
