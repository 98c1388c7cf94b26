package dev.tidings.operations.failed;

import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.Cause;
import dev.tidings.operations.cause.CauseCode;
import dev.tidings.operations.cause.CauseTally;
import dev.tidings.operations.cause.LetterFilter;
import java.sql.SQLException;
import java.util.Comparator;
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

    private static final String COLUMNS = "id, queue, type, subject, reason, exception, detail, came_at, last_failure";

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
             where state = 'DEAD' and id <= (select beyond from given) and id > (select max(id) from oldest))
        select {tally}, queue in (select queue from of_queues group by queue
                                  having count(*) < (select share from given)) as is_whole
          from seen where {filter} group by {cause}""".replace("{columns}", COLUMNS)
            .replace("{oldest}", String.valueOf(OLDEST))
            .replace("{newest}", String.valueOf(NEWEST))
            .replace("{tally}", CauseTally.COLUMNS)
            .replace("{cause}", CauseCode.COLUMNS);

    public static Causes of(Service service, LetterFilter filter) throws SQLException {
        // The planner cannot see the limits, and would have the query compiled for longer than it runs.
        return ByIndex.read(service, bound -> read(bound, filter));
    }

    private static Causes read(Service service, LetterFilter filter) throws SQLException {
        long beyond = service.query(BEYOND, row -> row.getLong(1)).stream()
                .findFirst()
                .orElse(0L);
        var queue = filter.conditions().queue();
        var queues = beyond == 0
                ? List.<String>of()
                : queue == null ? Rows.queues(service) : List.of(Condition.storable(queue));
        int share = Math.max(LEAST_OF_A_QUEUE, Rows.COUNTED / Math.max(1, queues.size()));
        var condition = new Condition(filter.conditions());
        var tally = new CauseTally(filter.cause());
        service.query(
                condition.in(GROUPS),
                row -> tally.add(row, beyond == 0 || row.getBoolean("is_whole")),
                condition.after(beyond, queues.toArray(String[]::new), share));
        var causes = tally.causes().stream()
                .sorted(Comparator.comparing(Cause::newest)
                        .thenComparingLong(Cause::latest)
                        .reversed())
                .toList();
        boolean isWhole = beyond == 0 || (queue != null && Letters.isSmall(service, queue));
        return new Causes(causes.stream().limit(LISTED).toList(), isWhole ? null : beyond, causes.size() > LISTED);
    }

    /** Returns whether the counts are those of all letters that the filter selects. */
    public boolean isComplete() {
        return unreadFrom == null && !isCut;
    }

    public long count() {
        return list.stream().mapToLong(Cause::count).sum();
    }

    /** Returns the position at which a list finds the cause at once: null if it is among the newest letters. */
    public @Nullable Long positionOf(Cause cause) {
        return unreadFrom == null || cause.isExact() || cause.latest() > unreadFrom ? null : cause.latest() + 1;
    }
}
