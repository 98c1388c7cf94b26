package dev.tidings.operations.queue;

import dev.tidings.Trouble;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.postgres.internal.service.PostgresTopology;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The reports of one service about queues and exchanges that its broker has lost. */
public record BrokerLosses(Service service) {

    private static final String MAY_READ =
            "select where has_table_privilege(to_regclass('{schema}.service_topology'), 'select')";

    private static final String CLEAR = """
        update {schema}.service_topology set lost_since = null, lost_until = null
         where lost_since is not null and name = coalesce(?, name)""";

    public List<Trouble> list() throws SQLException {
        return service.query(MAY_READ, row -> true).isEmpty()
                ? List.of()
                : service.query(PostgresTopology.LOST, PostgresTopology::lossIn);
    }

    /**
     * Ends reports, and returns their number.
     *
     * @param name of a queue or an exchange; null for all
     */
    public long clear(@Nullable String name, String who, String why) throws SQLException {
        var action = new Action(who, "queues clear-lost", name == null ? "all queues and exchanges" : name, why);
        return service.act(action, bound -> bound.update(CLEAR, name));
    }
}
