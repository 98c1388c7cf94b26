package dev.tidings.operations.failed;

import static java.util.Objects.requireNonNull;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The dead letters of a service by cause, the most recent failure first. The cost is bounded: of very many letters, it
 * reads the newest, the oldest, and some of each queue. So a flood hides neither a new cause, nor those from before it,
 * nor those of a quiet queue.
 *
 * @param unreadFrom null if the causes are complete. Otherwise, letters up to this number may have other causes
 * @param isCut whether there are more causes than listed
 */
public record Causes(List<Cause> list, @Nullable Long unreadFrom, boolean isCut) {

    /** The number of the newest letters that are read. */
    public static final int NEWEST = Rows.COUNTED;

    private static final int OLDEST = 1_000;
    private static final int LISTED = 100;
    private static final int LEAST_OF_A_QUEUE = 100;

    /** The number of the first letter beyond the newest ones, if there is one. */
    private static final String BEYOND = """
        select id from {schema}.unhandled where state = 'DEAD' order by id desc offset %s limit 1""".formatted(NEWEST);

    private static final String COLUMNS = "id, queue, type, subject, reason, exception, came_at, last_failure";

    /**
     * The parts of "seen" do not overlap: the newest letters, the oldest ones up to "beyond", and those between them
     * among the first rows of each queue in the unique index. A queue whose rows all fit is counted exactly.
     */
    private static final String GROUPS = """
        with given (beyond, queues, share) as (values (?::bigint, ?::text[], ?::int)),
        oldest as materialized (
            select {columns} from {schema}.unhandled where state = 'DEAD' and id <= (select beyond from given)
             order by id limit {oldest}),
        of_queues as materialized (
            select u.* from given, unnest(queues) q (name), lateral (
                select {columns}, state from {schema}.unhandled where queue = q.name
                 order by source, message_id limit share) u),
        seen as (
            (select {columns} from {schema}.unhandled where state = 'DEAD' and id > (select beyond from given)
              order by id desc limit {newest})
            union all
            select * from oldest
            union all
            select {columns} from of_queues
             where state = 'DEAD' and id <= (select beyond from given) and id > (select max(id) from oldest)),
        causes as (
            select queue, type, reason, exception, count(*), min(last_failure) as oldest, max(last_failure) as newest,
                   max(id) as latest
              from seen where {filter}
             group by queue, type, reason, exception order by newest desc, latest desc limit {listed})
        select c.*, (select left(detail, 300) from {schema}.unhandled where id = c.latest) as sample,
               c.queue in (select queue from of_queues group by queue
                            having count(*) < (select share from given)) as is_whole
          from causes c order by newest desc, latest desc""".replace("{columns}", COLUMNS)
            .replace("{oldest}", String.valueOf(OLDEST))
            .replace("{newest}", String.valueOf(NEWEST))
            .replace("{listed}", String.valueOf(LISTED + 1));

    public static Causes of(Service service, UnhandledFilter filter) throws SQLException {
        // The planner cannot see the limits, and would have the query compiled for longer than it runs.
        return ByIndex.read(service, bound -> read(bound, filter));
    }

    private static Causes read(Service service, UnhandledFilter filter) throws SQLException {
        long beyond = service.query(BEYOND, row -> row.getLong(1)).stream()
                .findFirst()
                .orElse(0L);
        var queue = filter.queue();
        var queues = beyond == 0
                ? List.<String>of()
                : queue == null ? Rows.queues(service) : List.of(Condition.storable(queue));
        int share = Math.max(LEAST_OF_A_QUEUE, Rows.COUNTED / Math.max(1, queues.size()));
        var condition = new Condition(filter);
        var causes = service.query(
                condition.in(GROUPS),
                row -> cause(row, beyond == 0),
                condition.after(beyond, queues.toArray(String[]::new), share));
        boolean isWhole = beyond == 0 || (queue != null && Letters.isSmall(service, queue));
        return new Causes(causes.stream().limit(LISTED).toList(), isWhole ? null : beyond, causes.size() > LISTED);
    }

    private static Cause cause(ResultSet row, boolean areAllRead) throws SQLException {
        return new Cause(
                row.getString("queue"),
                row.getString("type"),
                row.getString("reason"),
                row.getString("exception"),
                row.getLong("count"),
                areAllRead || row.getBoolean("is_whole"),
                requireNonNull(Rows.time(row, "oldest")),
                requireNonNull(Rows.time(row, "newest")),
                row.getString("sample"),
                row.getLong("latest"));
    }

    /** Returns whether the counts are those of all letters that the filter selects. */
    public boolean isComplete() {
        return unreadFrom == null && !isCut;
    }

    public long count() {
        return list.stream().mapToLong(Cause::count).sum();
    }

    /** Returns whether a filter for the cause would also select letters of another listed cause. */
    public boolean overlaps(Cause cause) {
        return list.stream().anyMatch(other -> !other.equals(cause) && cause.covers(other));
    }

    /** Returns the position at which a list finds the cause at once: null if it is among the newest letters. */
    public @Nullable Long positionOf(Cause cause) {
        return unreadFrom == null || cause.isExact() || cause.latest() > unreadFrom ? null : cause.latest() + 1;
    }
}
