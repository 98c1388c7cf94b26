package dev.tidings.operations.job;

import dev.tidings.TidingsException;
import dev.tidings.internal.background.BackgroundTask;
import dev.tidings.internal.background.FailurePauses;
import dev.tidings.internal.text.LogText;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.DatabaseReason;
import dev.tidings.operations.text.StorableText;
import dev.tidings.spi.Environment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the jobs of the services in one database, and deletes old jobs and audit rows. It uses one connection at a time,
 * and none between two steps. Any number of processes may run the same jobs. Thread-safe.
 */
public final class JobRunner implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(JobRunner.class);

    /** Between two looks for the jobs of other processes. A look reads one empty index. */
    private static final Duration IDLE = Duration.ofSeconds(5);

    private static final Duration WHILE_LOCKED = Duration.ofMillis(100);
    private static final Duration BETWEEN_RETENTIONS = Duration.ofMinutes(10);

    /** A role that may only read, or a replica, leaves the jobs to another console. */
    private static final String MAY_WRITE = """
        has_table_privilege('{schema}.operator_job', 'update') and current_setting('transaction_read_only') = 'off'""";

    private static final String ACTIVE = """
        select id, (extract(epoch from due_at - clock_timestamp()) * 1000000)::bigint from {schema}.operator_job
         where state in ('COUNTING', 'RUNNING') and not attended and {may write}
         order by due_at limit 20""".replace("{may write}", MAY_WRITE);

    private static final String FORGET = "select {schema}.operations_forget() where " + MAY_WRITE;

    /** The pauses double up to a minute. After ten failures, a running job waits for a person; a count expires. */
    private static final String FAILED = """
        update {schema}.operator_job
           set error = ?, errors = errors + 1,
               due_at = clock_timestamp() + least(60, 2 ^ least(errors, 6)) * interval '1 s',
               stop = case when errors >= 9 and state = 'RUNNING' then 'ERROR' end,
               state = case when errors >= 9 and state = 'RUNNING' then 'STOPPED' else state end
         where id = (select id from {schema}.operator_job where id = ? and state in ('COUNTING', 'RUNNING')
                        for no key update skip locked)""";

    private final Supplier<List<Service>> services;
    private final BackgroundTask task;
    private final Set<String> woken = ConcurrentHashMap.newKeySet();
    private final Map<String, Turn> turns = new HashMap<>(); // only for the task's thread

    /** The schedule of one service, by {@link System#nanoTime}. */
    private static final class Turn {
        long stepAt = System.nanoTime();
        long forgetAt = stepAt;
        String failure = "";
    }

    /** @param services asked before each round, so it must be cheap */
    public JobRunner(Supplier<List<Service>> services) {
        this.services = services;
        var setbacks = new FailurePauses(Duration.ofSeconds(1), Duration.ofSeconds(30));
        this.task = BackgroundTask.of("tidings-jobs", Environment.system(), setbacks, this::round);
    }

    public JobRunner start() {
        task.start();
        return this;
    }

    /** Makes the runner look at once, after a request has given a job of this service something to do. */
    public void wake(Service service) {
        woken.add(service.name());
        task.wake();
    }

    /** Stops within five seconds. A step that has not committed by then is lost whole, and runs again elsewhere. */
    @Override
    public void close() {
        task.stop();
        try {
            if (!task.awaitEnd(Duration.ofSeconds(5))) task.interrupt();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration round() {
        long began = System.nanoTime();
        long next = began + IDLE.toNanos();
        for (var service : services.get()) {
            if (task.isStopping()) break;
            var turn = turns.computeIfAbsent(service.name(), name -> new Turn());
            if (woken.remove(service.name()) || System.nanoTime() - turn.stepAt >= 0) serve(service, turn);
            if (turn.stepAt - next < 0) next = turn.stepAt;
        }
        long now = System.nanoTime();
        // The rest leaves the connection to the pages, also while a job wants to go faster than the database can.
        long rest = Math.min((now - began) / 4, WHILE_LOCKED.toNanos());
        return Duration.ofNanos(Math.max(rest, next - now));
    }

    /** A service that fails does not hold up the others. */
    private void serve(Service service, Turn turn) {
        var pause = IDLE;
        try {
            pause = steps(service);
            if (System.nanoTime() - turn.forgetAt >= 0) forget(service, turn);
            turn.failure = "";
        } catch (SQLException | TidingsException e) {
            var failure = reason(e);
            if (!failure.equals(turn.failure))
                log.warn("cannot run bulk jobs, service={}: {}", service.name(), LogText.of(failure));
            turn.failure = failure;
        }
        turn.stepAt = System.nanoTime() + pause.toNanos();
    }

    /** Runs one step of each job that is due, and returns the time until the next. */
    private Duration steps(Service service) throws SQLException {
        record Active(UUID id, Duration dueIn) {}
        var pause = IDLE;
        for (var job : service.query(
                ACTIVE, row -> new Active(row.getObject(1, UUID.class), Duration.ofNanos(1_000 * row.getLong(2))))) {
            if (task.isStopping()) break;
            var dueIn = job.dueIn().isPositive() ? job.dueIn() : step(service, job.id());
            if (dueIn.compareTo(pause) < 0) pause = dueIn;
        }
        return pause;
    }

    private static Duration step(Service service, UUID job) throws SQLException {
        try {
            return Step.run(service, job, false) ? Duration.ZERO : WHILE_LOCKED;
        } catch (SQLException | RuntimeException e) {
            var failure = StorableText.cut(reason(e), Action.LONGEST_ABOUT);
            service.update(FAILED, failure, job);
            log.warn("a step of a bulk job failed, service={} job={}: {}", service.name(), job, LogText.of(failure));
            return WHILE_LOCKED;
        }
    }

    private static void forget(Service service, Turn turn) throws SQLException {
        turn.forgetAt = System.nanoTime() + BETWEEN_RETENTIONS.toNanos();
        if (service.query(FORGET, row -> row.getInt(1) > 0).contains(true)) turn.forgetAt = System.nanoTime();
    }

    private static String reason(Exception failure) {
        var refused = failure instanceof TidingsException own ? DatabaseReason.behind(own) : failure;
        return refused instanceof SQLException known ? DatabaseReason.of(known) : failure.toString();
    }
}
