package dev.tidings.operations.failed;

import dev.tidings.deadletter.Retries;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.inbox.UnhandledColumns;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One page of the messages that wait for a retry or behind others, in their order of arrival. Of very many, it reads
 * some of each queue.
 *
 * @param next the position of the next page; null at the end
 * @param isComplete false if list and counts cover only some of the messages
 */
public record WaitingMessages(
        List<WaitingMessage> list,
        Retries.Status status,
        @Nullable Long next,
        boolean isComplete) {

    /** The rows of each state that the large queues share. */
    private static final int READ = 2_000;

    private static final int LEAST_OF_A_QUEUE = 100;

    /** No index has these rows in the order of their numbers. Each part follows the index of its state. */
    private static final String SEEN = """
        with given (queues, share) as (values (?::text[], ?::int)),
        seen as (
            select u.* from given, unnest(queues) q (name), lateral (
                (select * from {schema}.unhandled where state = 'RETRY' and queue = q.name
                  order by attempts > ended, due_at limit share)
                union all
                (select * from {schema}.unhandled where state = 'BEHIND' and queue = q.name
                  order by subject, publisher, stamp, id limit share)) u)
        """;

    /** Returns the queues with waiting messages, and the larger count of their two states, up to the share. */
    private static final String SIZES = """
        with given (queues, share) as (values (?::text[], ?::int))
        select q.name, greatest(
                   (select count(*) from (select from {schema}.unhandled where state = 'RETRY' and queue = q.name
                                           order by last_failure, id limit share) retries),
                   (select count(*) from (select from {schema}.unhandled where state = 'BEHIND' and queue = q.name
                                           order by subject, publisher, stamp, id limit share) behind)) as size
          from given, unnest(queues) q (name)""";

    private static final String LIST = "select " + UnhandledColumns.ALL
            + " from {schema}.unhandled where id = any(?) and state in ('RETRY', 'BEHIND') order by id";

    /**
     * Returns the counts and the numbers of the page, from one pass. As in the store, a message is stuck if it is the
     * first of its subject, and overdue or behind nothing.
     */
    private static final String STATUS = SEEN + """
        , judged as materialized (
            select id, state, attempts > ended as has_begun, came_at,
                   (state = 'BEHIND' and waits_until is null or due_at < now() - interval '1 minute')
                   and (leads or not blocks or {schema}.unhandled_before(queue, subject, publisher, stamp, id) is null) as is_stuck
              from seen s where {filter})
        select count(*) filter (where state = 'RETRY' and not has_begun), count(*) filter (where state = 'RETRY' and has_begun),
               count(*) filter (where state = 'BEHIND'), count(*) filter (where is_stuck),
               count(*) filter (where is_stuck and has_begun),
               (extract(epoch from now() - min(came_at)) * 1000)::bigint,
               array(select id from judged where id > ? order by id limit ?)
          from judged""";

    private record Size(String queue, int rows) {}

    private record Seen(Retries.Status status, List<Long> ids) {}

    public static WaitingMessages of(Service service, UnhandledFilter filter, long after, int limit)
            throws SQLException {
        return ByIndex.read(service, bound -> read(bound, filter, after, limit));
    }

    private static WaitingMessages read(Service service, UnhandledFilter filter, long after, int limit)
            throws SQLException {
        var chosen = filter.queue();
        var all = chosen == null ? Rows.queues(service) : List.of(Condition.storable(chosen));
        var busy = sizes(service, all, LEAST_OF_A_QUEUE).stream()
                .filter(size -> size.rows() > 0)
                .toList();
        var queues = busy.stream().map(Size::queue).toList();
        long large =
                busy.stream().filter(size -> size.rows() == LEAST_OF_A_QUEUE).count();
        int share = Math.max(LEAST_OF_A_QUEUE, READ / (int) Math.max(1, large));
        boolean isComplete = all.size() < Rows.MOST_QUEUES
                && (large == 0 || sizes(service, queues, share + 1).stream().allMatch(size -> size.rows() <= share));
        var names = queues.toArray(String[]::new);
        var condition = new Condition(filter);
        var arguments = Stream.concat(Stream.of(condition.after(names, share)), Stream.of(after, limit + 1));
        var seen = service.query(condition.in(STATUS), WaitingMessages::seen, arguments.toArray())
                .getFirst();
        var ids = seen.ids().stream().limit(limit).toArray(Long[]::new);
        var list = ids.length == 0
                ? List.<WaitingMessage>of()
                : service.query(LIST, UnhandledColumns::waiting, (Object) ids);
        return new WaitingMessages(list, seen.status(), seen.ids().size() > limit ? ids[limit - 1] : null, isComplete);
    }

    private static Seen seen(ResultSet row) throws SQLException {
        return new Seen(
                UnhandledColumns.status(row), List.of((Long[]) row.getArray(7).getArray()));
    }

    private static List<Size> sizes(Service service, List<String> queues, int upTo) throws SQLException {
        return service.query(
                SIZES, row -> new Size(row.getString(1), row.getInt(2)), queues.toArray(String[]::new), upTo);
    }
}
