package dev.tidings.operations.saga;

import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.jdbc.SqlTimes;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The sagas of one service, counted by name and status.
 *
 * @param names those with stuck sagas first, then those with failing ones
 * @param hasOlder whether the service has more than {@link #BOUND} sagas. No index covers the names of ended sagas, so
 *     their counts come from the newest ones
 */
public record SagaCounts(List<OfName> names, boolean hasOlder) {

    /** Each count stops here. */
    public static final int BOUND = 10_000;

    public static final int MOST_NAMES = 200;

    /** The names of all sagas, as the column {@code value}. */
    public static final String NAMES = ByIndex.distinct("saga", "name", MOST_NAMES);

    /**
     * The conditions repeat those of the partial indexes. Ids rise, so the first of a version is its oldest saga. The
     * running sagas are the unended ones beyond the number of the others, which an index tells without their rows. Only
     * if those numbers have stopped, the rows are read.
     */
    private static final String COUNTS = """
        with ended as materialized (
            select name, count(*) filter (where status = 'COMPLETED') as completed,
                   count(*) filter (where status = 'COMPENSATED') as compensated,
                   count(*) filter (where status = 'CANCELLED') as cancelled
              from (select name, status from {schema}.saga order by id desc limit {bound}) s group by name),
        oldest as materialized (select name, min(begun_at) as begun_at from {definitions} d group by name),
        undoing as materialized (
            select name, count(*) as sagas
              from (select name from {schema}.saga
                     where status in ('COMPENSATING', 'COMPENSATED', 'CANCELLED', 'STUCK') and status = 'COMPENSATING'
                     limit {bound}) s group by name)
        select n.value as name, active.*, e.completed, e.compensated, e.cancelled, o.begun_at, c.stuck,
               (select count(*) from (select from {schema}.saga
                                       where name = n.value and failures >= 3 limit {bound}) s) as failing
          from {names} n
         cross join lateral (
               select (select count(*) from (select from {schema}.saga
                                              where name = n.value and status = 'STUCK' limit {bound}) s) as stuck,
                      coalesce((select sagas from undoing where name = n.value), 0) as compensating,
                      (select coalesce(sum(sagas), 0) from undoing) as all_compensating offset 0) c
         cross join lateral (
               select count(*) as running, c.compensating, count(*) = {bound} as has_more
                 from (select from {schema}.saga where name = n.value and {unended}
                        order by version, id offset c.stuck + c.compensating limit {bound}) s
               having greatest(c.stuck, c.all_compensating) < {bound}
               union all
               select count(*) filter (where status = 'RUNNING'), count(*) filter (where status = 'COMPENSATING'),
                      count(*) = {bound}
                 from (select status from {schema}.saga where name = n.value and {unended}
                        order by version, id limit {bound}) s
               having greatest(c.stuck, c.all_compensating) = {bound}) active
          left join ended e on e.name = n.value
          left join oldest o on o.name = n.value""".replace("{names}", NAMES)
            .replace("{definitions}", SagaList.DEFINITIONS)
            .replace("{unended}", SagaList.UNENDED)
            .replace("{bound}", String.valueOf(BOUND));

    private static final String HAS_OLDER =
            "select true from {schema}.saga order by id desc offset " + BOUND + " limit 1";

    /**
     * @param failing sagas that could not continue three times in a row. They also count under their status
     * @param hasMoreActive whether the counts of running and compensating sagas stopped early
     * @param oldest the start of the oldest saga that has not ended
     */
    public record OfName(
            String name,
            long stuck,
            long failing,
            long running,
            long compensating,
            boolean hasMoreActive,
            long completed,
            long compensated,
            long cancelled,
            @Nullable Instant oldest) {}

    /** Orders the names by how urgently they need a person. */
    public static final Comparator<OfName> URGENT_FIRST = Comparator.comparing((OfName each) -> each.stuck() == 0)
            .thenComparing(each -> each.failing() == 0)
            .thenComparing(OfName::name);

    public static SagaCounts of(Service service) throws SQLException {
        return ByIndex.read(service, bound -> {
            var names = bound.query(
                    COUNTS,
                    row -> new OfName(
                            row.getString("name"),
                            row.getLong("stuck"),
                            row.getLong("failing"),
                            row.getLong("running"),
                            row.getLong("compensating"),
                            row.getBoolean("has_more"),
                            row.getLong("completed"),
                            row.getLong("compensated"),
                            row.getLong("cancelled"),
                            SqlTimes.instant(row, "begun_at")));
            return new SagaCounts(
                    names.stream().sorted(URGENT_FIRST).toList(),
                    !bound.query(HAS_OLDER, row -> true).isEmpty());
        });
    }
}
