package dev.tidings.operations.failed;

import static java.util.stream.Collectors.toSet;

import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.job.Selection;
import java.sql.SQLException;
import java.util.function.ToIntBiFunction;

/**
 * The actions of one person on retries. They commit in steps, so that no handler waits long for a row. Each step that
 * changes something has its own row in the audit trail.
 */
public final class RetryActions {

    private static final String STEP = """
        select id from {schema}.unhandled where state = 'RETRY' and id > ? and {filter} order by id limit %s""".formatted(Rows.COUNTED);

    private final Service service;
    private final String who;

    public RetryActions(Service service, String who) {
        this.service = service;
        this.who = who;
    }

    /** Makes retries due now, and returns their number. */
    public long retryNow(UnhandledFilter filter, String why) throws SQLException {
        return inSteps(new Action(who, "retries now", about(filter), why), filter, Retries::retryNow);
    }

    /**
     * Makes retries dead letters, and returns their number.
     *
     * @throws IllegalArgumentException if the reason is blank
     */
    public long cancel(UnhandledFilter filter, String why) throws SQLException {
        if (why.isBlank()) throw new IllegalArgumentException("Cancelling retries needs a reason.");
        var action = new Action(who, "retries cancel", about(filter), why);
        return inSteps(action, filter, (retries, step) -> retries.cancel(step, why));
    }

    private static String about(UnhandledFilter filter) {
        return filter.equals(UnhandledFilter.ALL) ? "all" : Selection.inWords(filter);
    }

    private long inSteps(Action action, UnhandledFilter filter, ToIntBiFunction<Retries, UnhandledFilter> change)
            throws SQLException {
        var condition = new Condition(filter);
        long count = 0;
        for (long after = 0; ; ) {
            var ids = service.query(condition.in(STEP), row -> row.getLong(1), condition.after(after));
            if (ids.isEmpty()) return count;
            var step = filter.ids(ids.stream().collect(toSet()));
            count +=
                    service.act(action, bound -> change.applyAsInt(bound.store().retries(), step));
            if (ids.size() < Rows.COUNTED) return count;
            after = ids.getLast();
        }
    }
}
