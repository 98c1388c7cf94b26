package dev.tidings.operations.activity;

import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.util.UUID;

/** The rows of the audit trail that belong to a bulk job. The caller's transaction holds the lock on the job. */
public final class JobEntries {

    private static final String ADD =
            "insert into {schema}.operator_audit (who, what, about, why, count, job) values (?, ?, ?, ?, ?, ?)";

    private static final String RAISE =
            "update {schema}.operator_audit set count = count + ? where job = ? and what = ?";

    private JobEntries() {}

    /** Adds the letters of a step to the job's own row. So the count is true whenever the process dies. */
    public static void raise(Service bound, UUID job, Action action, long count) throws SQLException {
        if (bound.update(RAISE, count, job, action.what()) == 0) add(bound, job, action, count);
    }

    /** Records an action on the job itself. */
    public static void add(Service bound, UUID job, Action action) throws SQLException {
        add(bound, job, action, 1);
    }

    private static void add(Service bound, UUID job, Action action, long count) throws SQLException {
        bound.update(ADD, action.who(), action.what(), action.about(), action.why(), count, job);
    }
}
