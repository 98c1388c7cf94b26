package dev.tidings.operations.saga;

import dev.tidings.operations.AgeRange;
import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One page of sagas. No index covers each pair of name and status, so a page walks the nearest index for a bounded
 * number of rows, and filters them.
 *
 * @param next the id after which the list continues; null at its end
 * @param hasStoppedEarly whether the walk reached its bound before the page was full
 */
public record SagaList(List<SagaSummary> sagas, @Nullable UUID next, boolean hasStoppedEarly) {

    /** The rows that one page looks at, at most. */
    public static final int WALK = 5_000;

    /** Most pages are full after so many rows. */
    private static final int FIRST_WALK = 200;

    /** The clock of an instance, which makes the ids, may be so far ahead of the database's. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

    static final String UNENDED = "status in ('RUNNING', 'COMPENSATING', 'STUCK')";

    /** Each name and version that has unended sagas, with the start of its oldest one. One look-up each. */
    static final String DEFINITIONS = """
        (with recursive definition as (
             (select name, version, begun_at from {schema}.saga where {unended} order by name, version, id limit 1)
             union all
             select n.* from definition d
              cross join lateral (
                  (select name, version, begun_at from {schema}.saga
                    where {unended} and name = d.name and version > d.version order by version, id limit 1)
                  union all
                  (select name, version, begun_at from {schema}.saga
                    where {unended} and name > d.name order by name, version, id limit 1)
                  limit 1) n)
         select * from definition limit 500)""".replace("{unended}", UNENDED);

    /** Here and below, "between" keeps the column in the order, so that the primary key cannot serve the query. */
    private static final String ACTIVE =
            """
        select s.* from {definitions} d
         cross join lateral (select id, name, status, changed_at from {schema}.saga
                              where {unended} and name = d.name and version between d.version and d.version and id > p.after
                              order by version, id limit p.rows) s
         where p.name is null or d.name = p.name
         order by s.id limit p.rows""".replace("{definitions}", DEFINITIONS).replace("{unended}", UNENDED);

    private static final String ASIDE = """
        select id, name, status, changed_at from {schema}.saga
         where status in ('COMPENSATING', 'COMPENSATED', 'CANCELLED', 'STUCK') and status between '{status}' and '{status}'
           and id {beyond} p.after
         order by status {order}, id {order} limit p.rows""";

    /** The index has no order of ids, so the list covers as many sagas of each name as a count does. */
    private static final String FAILING = """
        select s.* from {names} n
         cross join lateral (select id, name, status, changed_at from {schema}.saga where failures >= 3 and name = n.value limit {bound}) s
         where s.id > p.after and (p.name is null or n.value = p.name)
         order by s.id limit p.rows""".replace(
                    "{names}", ByIndex.distinct("saga", "name", SagaCounts.MOST_NAMES))
            .replace("{bound}", String.valueOf(SagaCounts.BOUND));

    private static final String ANY =
            "select id, name, status, changed_at from {schema}.saga where id < p.after order by id desc limit p.rows";

    private static final String CANDIDATES = """
        select c.id, c.name, c.status, {ages}
          from (select ?::text as name, ?::uuid as after, ?::int as rows) p cross join lateral ({walk}) c
         order by c.id {order}""";

    private static final String SUMMARIES =
            "select " + SagaSummary.COLUMNS + " from {schema}.saga where id = any(?) order by id ";

    /**
     * @param name null for any name
     * @param after the {@code next} of the previous page; null for the first page
     */
    public record Query(
            @Nullable String name,
            SagaGroup group,
            @Nullable UUID after,
            int limit,
            AgeRange changed) {

        public Query {
            if (limit < 1 || limit >= FIRST_WALK) throw new IllegalArgumentException("The limit must be 1 to 199.");
        }

        private String order() {
            return group.isOldestFirst() ? "asc" : "desc";
        }

        private boolean matches(Candidate saga) {
            if (!saga.isInTime()) return false;
            if (name != null && !name.equals(saga.name())) return false;
            return switch (group) {
                case ALL, FAILING -> true;
                case ACTIVE -> !saga.status().equals("STUCK");
                case STUCK, RUNNING, COMPENSATING, COMPLETED, COMPENSATED, CANCELLED ->
                    saga.status().equals(group.name());
            };
        }
    }

    private record Candidate(UUID id, String name, String status, boolean isInTime) {}

    public static SagaList of(Service service, Query query) throws SQLException {
        return ByIndex.read(service, bound -> {
            var page = walk(bound, query, FIRST_WALK);
            return page.hasStoppedEarly() ? walk(bound, withoutYoung(bound, query, page), WALK) : page;
        });
    }

    /** Skips the sagas that began too late to be old enough. A UUIDv7 begins with that time in milliseconds. */
    private static Query withoutYoung(Service service, Query query, SagaList first) throws SQLException {
        var age = query.changed().olderThan();
        var reached = first.next();
        if (age == null
                || query.group().isOldestFirst()
                || !first.sagas().isEmpty()
                || reached == null
                || reached.version() != 7) return query;
        long now = service.query("select (extract(epoch from now()) * 1000)::bigint", row -> row.getLong(1))
                .getFirst();
        var start = new UUID(Math.max(0, now - age.minus(CLOCK_SKEW).toMillis()) << 16, 0);
        return start.compareTo(reached) < 0
                ? new Query(query.name(), query.group(), start, query.limit(), query.changed())
                : query;
    }

    private static SagaList walk(Service service, Query query, int rows) throws SQLException {
        var start = query.group().isOldestFirst() ? new UUID(0, 0) : new UUID(-1, -1);
        var candidates = service.query(
                CANDIDATES
                        .replace("{walk}", walkOf(query))
                        .replace("{order}", query.order())
                        .replace("{ages}", query.changed().sql("c.changed_at")),
                row -> new Candidate(
                        row.getObject(1, UUID.class), row.getString(2), row.getString(3), row.getBoolean(4)),
                query.name(),
                query.after() == null ? start : query.after(),
                rows);
        var ids = new ArrayList<UUID>();
        for (var each : candidates) {
            if (!query.matches(each)) continue;
            if (ids.size() == query.limit()) return new SagaList(summaries(service, query, ids), ids.getLast(), false);
            ids.add(each.id());
        }
        boolean stopped = candidates.size() == rows;
        return new SagaList(
                summaries(service, query, ids), stopped ? candidates.getLast().id() : null, stopped);
    }

    private static String walkOf(Query query) {
        return switch (query.group()) {
            case ACTIVE, RUNNING -> ACTIVE;
            case STUCK, COMPENSATING, COMPENSATED, CANCELLED ->
                ASIDE.replace("{status}", query.group().name())
                        .replace("{beyond}", query.group().isOldestFirst() ? ">" : "<");
            case FAILING -> FAILING;
            case COMPLETED, ALL -> ANY;
        };
    }

    private static List<SagaSummary> summaries(Service service, Query query, List<UUID> ids) throws SQLException {
        if (ids.isEmpty()) return List.of();
        return service.query(SUMMARIES + query.order(), SagaSummary::read, (Object) ids.toArray(UUID[]::new));
    }
}
