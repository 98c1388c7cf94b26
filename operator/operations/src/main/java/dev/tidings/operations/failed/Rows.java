package dev.tidings.operations.failed;

import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.util.List;

/** The bounds of questions about {@code unhandled}, and its queues. */
final class Rows {

    /** Counts stop here. */
    static final int COUNTED = 10_000;

    static final int MOST_QUEUES = 200;

    /** Steps from queue to queue in the unique index. It reads one entry for each, however many rows they have. */
    private static final String QUEUES = """
        with recursive found (queue) as (
            (select queue from {schema}.unhandled order by queue limit 1)
            union all
            select (select u.queue from {schema}.unhandled u where u.queue > f.queue order by u.queue limit 1)
              from found f where f.queue is not null)
        select queue from found where queue is not null limit ?""";

    private Rows() {}

    /** Returns up to {@link #MOST_QUEUES} queues that have rows in any state. */
    static List<String> queues(Service service) throws SQLException {
        return service.query(QUEUES, row -> row.getString(1), MOST_QUEUES);
    }
}
