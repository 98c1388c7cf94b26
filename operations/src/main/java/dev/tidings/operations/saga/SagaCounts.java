package dev.tidings.operations.saga;

import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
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

    /** The conditions repeat those of the partial indexes. Ids rise, so the first of a version is its oldest saga. */
    private static final String COUNTS = """
        with ended as materialized (
            select name, count(*) filter (where status = 'COMPLETED') as completed,
                   count(*) filter (where status = 'COMPENSATED') as compensated,
                   count(*) filter (where status = 'CANCELLED') as cancelled
              from (select name, status from {schema}.saga order by id desc limit {bound}) s group by name),
        oldest as materialized (select name, min(begun_at) as begun_at from {definitions} d group by name)
        select n.value as name, active.*, e.completed, e.compensated, e.cancelled, o.begun_at,
               (select count(*) from (select from {schema}.saga
                                       where name = n.value and status = 'STUCK' limit {bound}) s) as stuck,
               (select count(*) from (select from {schema}.saga
                                       where name = n.value and failures >= 3 limit {bound}) s) as failing
          from {names} n
         cross join lateral (select count(*) as unended, count(*) filter (where status = 'RUNNING') as running,
                                    count(*) filter (where status = 'COMPENSATING') as compensating
                               from (select status from {schema}.saga
                                      where name = n.value and {unended} order by version, id limit {bound}) s) active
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
                            row.getLong("unended") == BOUND,
                            row.getLong("completed"),
                            row.getLong("compensated"),
                            row.getLong("cancelled"),
                            SagaSummary.time(row, "begun_at")));
            return new SagaCounts(
                    names.stream().sorted(URGENT_FIRST).toList(),
                    !bound.query(HAS_OLDER, row -> true).isEmpty());
        });
    }
}
