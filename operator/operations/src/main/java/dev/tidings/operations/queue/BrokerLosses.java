package dev.tidings.operations.queue;

import dev.tidings.Trouble;
import dev.tidings.internal.broker.KnownTopology.Part;
import dev.tidings.operations.Action;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.ManagementPlugin;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.postgres.internal.service.PostgresTopology;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The reports of one service about queues and exchanges that its broker has lost. */
public record BrokerLosses(Service service) {

    private static final String MAY_READ =
            "select where has_table_privilege(to_regclass('{schema}.service_topology'), 'select')";

    private static final String CLEAR = """
        update {schema}.service_topology set lost_since = null, lost_until = null
         where lost_since is not null and name = coalesce(?, name)""";

    private static final String BINDINGS = """
        select split_part(name, ' ', 1), name from {schema}.service_topology t where transport = 'rabbitmq' and (""" + PostgresTopology.IS_BOUND + ") order by 2";

    /** Returns the bindings that the service has declared on RabbitMQ and still needs, but that its queues lack. */
    public List<String> removedBindings(ManagementPlugin management) throws SQLException, UnreachableException {
        if (service.query(MAY_READ, row -> true).isEmpty()) return List.of();
        var actual = new HashMap<String, List<String>>();
        var removed = new ArrayList<String>();
        for (var declared : service.query(BINDINGS, row -> Map.entry(row.getString(1), row.getString(2)))) {
            var bindings = actual.get(declared.getKey());
            if (bindings == null) {
                bindings = management.bindingsOf(declared.getKey()).stream()
                        .map(each -> Part.of(each).name())
                        .toList();
                actual.put(declared.getKey(), bindings);
            }
            if (!bindings.isEmpty() && !bindings.contains(declared.getValue())) removed.add(declared.getValue());
        }
        return removed;
    }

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
