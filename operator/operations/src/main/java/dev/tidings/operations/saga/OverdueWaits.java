package dev.tidings.operations.saga;

import dev.tidings.operations.ByIndex;
import dev.tidings.operations.Service;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the sagas that still wait although their time is up. */
public final class OverdueWaits {

    /** Looks at a bounded number of waits. A wait has no wake_at if a deployment has removed its timeout. */
    private static final String SAGAS = """
        select {columns} from {schema}.saga
         where id = any(array(
             select o.saga
               from (select saga, step, name from {schema}.saga_wait
                      where is_open and until < now() - interval '5 minutes' order by until limit ?) o
              cross join lateral (select from {schema}.saga_step s
                                   where s.saga = o.saga and s.name = o.step and s.wake_at is not null offset 0) s
              where o.name = coalesce(?, o.name) limit ?))
         order by id""".replace("{columns}", SagaSummary.COLUMNS);

    private OverdueWaits() {}

    /**
     * Returns the sagas whose waits have been overdue for longest.
     *
     * @param name null for any name
     */
    public static List<SagaSummary> first(Service service, @Nullable String name, int limit) throws SQLException {
        return ByIndex.read(service, bound -> bound.query(SAGAS, SagaSummary::read, SagaList.WALK, name, limit));
    }
}
