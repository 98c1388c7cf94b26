package dev.tidings.operations.failed;

import dev.tidings.deadletter.DeadLetter;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.postgres.internal.inbox.UnhandledColumns;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of dead letters. No index serves a filter, so a page searches at most {@link #SEARCHED} letters.
 *
 * @param next the position of the next page; null at the end
 * @param hasStopped whether the search reached its bound before the page was full
 */
public record Letters(List<DeadLetter> list, @Nullable Long next, boolean hasStopped) {

    public static final int SEARCHED = Rows.COUNTED;

    /** Reads the letters in the order of their index, and ends as soon as the page is full. */
    private static final String OF_ALL = "select " + UnhandledColumns.ALL + """
          from (select * from {schema}.unhandled where state = '{state}' and id {beyond} ?
                 order by id {direction} limit %s) searched
         where {filter} order by id {direction} limit {limit}""".formatted(SEARCHED);

    private static final String LAST_SEARCHED = """
        select id from {schema}.unhandled where state = '{state}' and id {beyond} ?
         order by id {direction} offset %s limit 2""".formatted(SEARCHED - 1);

    /** Reads a small queue through the unique index. So its letters are found behind a flood in another queue. */
    private static final String OF_QUEUE = "select " + UnhandledColumns.ALL + """
          from (select * from {schema}.unhandled where queue = ? order by source, message_id limit %s) searched
         where state = '{state}' and id {beyond} ? and {filter} order by id {direction} limit {limit}""".formatted(Rows.COUNTED);

    private static final String BEYOND_SMALL = """
        select from {schema}.unhandled where queue = ? order by source, message_id offset %s limit 1""".formatted(Rows.COUNTED - 1);

    /**
     * The place and the size of a page.
     *
     * @param position the page begins beyond this number
     */
    public record Page(boolean isNewestFirst, long position, int limit) {

        public static Page before(@Nullable Long number, int limit) {
            return new Page(true, number == null ? Long.MAX_VALUE : number, limit);
        }

        public static Page after(long number, int limit) {
            return new Page(false, number, limit);
        }

        private String in(String sql) {
            return sql.replace("{beyond}", isNewestFirst ? "<" : ">")
                    .replace("{direction}", isNewestFirst ? "desc" : "asc")
                    .replace("{limit}", String.valueOf(limit + 1));
        }
    }

    public static Letters dead(Service service, LetterFilter filter, Page page) throws SQLException {
        return of(service, "DEAD", filter, page);
    }

    public static Letters discarded(Service service, LetterFilter filter, Page page) throws SQLException {
        return of(service, "DISCARDED", filter, page);
    }

    private static Letters of(Service service, String state, LetterFilter filter, Page page) throws SQLException {
        var queue = filter.conditions().queue();
        boolean isSmall = queue != null && isSmall(service, queue);
        var condition = new Condition(filter.conditions());
        var sql = condition.in(isSmall ? OF_QUEUE : OF_ALL).replace("{state}", state);
        var arguments = queue != null && isSmall
                ? condition.after(Condition.storable(queue), page.position())
                : condition.after(page.position());
        var found = matching(service, sql, arguments, filter, page);
        if (found.size() > page.limit())
            return new Letters(
                    found.subList(0, page.limit()), found.get(page.limit() - 1).id(), false);
        if (isSmall) return new Letters(found, null, false);
        var edge =
                service.query(page.in(LAST_SEARCHED).replace("{state}", state), row -> row.getLong(1), page.position());
        return edge.size() < 2 ? new Letters(found, null, false) : new Letters(found, edge.getFirst(), true);
    }

    /** SQL does not know causes. So this reads more and more letters, until it has one beyond the page. */
    private static List<DeadLetter> matching(
            Service service, String sql, Object[] arguments, LetterFilter filter, Page page) throws SQLException {
        for (int limit = page.limit(); ; limit = 15 * (limit + 1)) {
            var read = service.query(
                    new Page(page.isNewestFirst(), page.position(), limit).in(sql),
                    UnhandledColumns::letter,
                    arguments);
            var found = read.stream()
                    .filter(filter::hasCauseOf)
                    .limit(page.limit() + 1L)
                    .toList();
            if (found.size() > page.limit() || read.size() <= limit) return found;
        }
    }

    /** Returns whether the queue has so few rows, in any state, that a page may read all of them. */
    static boolean isSmall(Service service, String queue) throws SQLException {
        return service.query(BEYOND_SMALL, row -> true, Condition.storable(queue))
                .isEmpty();
    }
}
