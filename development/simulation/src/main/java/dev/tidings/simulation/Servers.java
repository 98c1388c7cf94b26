package dev.tidings.simulation;

import static java.util.Objects.requireNonNull;

import dev.tidings.internal.store.Reservation;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.memory.InMemoryStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A primary in memory, and its standbys. A standby repeats each call that the primary has completed, in the same step
 * of the simulation. So it has the same rows, and never waits for a lock.
 */
final class Servers {

    private final List<InMemoryStore> servers = new ArrayList<>(); // the primary is the first
    private final Set<Session> sessions = new LinkedHashSet<>();
    private int number;
    private boolean lagging;

    Servers(Simulation simulation, int standbys) {
        for (int i = 0; i <= standbys; i++) servers.add(InMemoryStore.create(simulation));
    }

    InMemoryStore primary() {
        return servers.getFirst();
    }

    /** Identifies the primary. */
    int number() {
        return number;
    }

    boolean hasStandby() {
        return servers.size() > 1;
    }

    boolean isLagging() {
        return lagging;
    }

    /** Stops the replication. The standbys roll back the transactions that are open. */
    void lag() {
        lagging = true;
        for (var session : sessions) servers.subList(1, servers.size()).forEach(session::closeOn);
    }

    /** Replaces the primary by the first standby. The other standbys follow it. */
    void promote() {
        servers.removeFirst();
        sessions.clear();
        number++;
        lagging = false;
    }

    void dropStandbys() {
        servers.subList(1, servers.size()).clear();
    }

    /**
     * Calls the primary, and then the standbys that follow it.
     *
     * @param target finds the port or the connection of a server
     * @throws SQLException if the call has waited on a server that is no longer the primary
     */
    @Nullable
    Object call(Function<InMemoryStore, ?> target, Method method, Object @Nullable [] arguments) throws Throwable {
        int called = number;
        var asked = unanswered(method, arguments);
        var answer = callOn(primary(), target, method, arguments);
        requirePrimary(called);
        if (!lagging)
            for (var standby : servers.subList(1, servers.size()))
                callOn(standby, target, method, unanswered(method, asked));
        return answer;
    }

    /** A server writes its link into a reservation. The next server must not take that for its own. */
    private static Object @Nullable [] unanswered(Method method, Object @Nullable [] arguments) {
        if (arguments == null || !method.getName().equals("reserve")) return arguments;
        var copies = ((List<?>) arguments[1])
                .stream()
                        .map(Reservation.class::cast)
                        .map(each -> new Reservation(each.message(), each.firstTicket(), each.ticket(), each.purpose()))
                        .toList();
        return new Object[] {arguments[0], copies};
    }

    private @Nullable Object callOn(
            InMemoryStore server, Function<InMemoryStore, ?> target, Method method, Object @Nullable [] arguments)
            throws Throwable {
        var own = arguments == null ? new Object[0] : arguments.clone();
        for (int i = 0; i < own.length; i++)
            if (own[i] instanceof Connection connection)
                own[i] = connection.unwrap(Session.class).on(server);
        try {
            return method.invoke(target.apply(server), own);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private void requirePrimary(int server) throws SQLException {
        if (server != number) throw new SQLNonTransientConnectionException("the server is gone", "08006");
    }

    Connection connect() throws SQLException {
        var session = new Session();
        for (var server : lagging ? List.of(primary()) : servers)
            session.connections.put(server, server.dataSource().getConnection());
        sessions.add(session);
        return (Connection)
                Proxy.newProxyInstance(Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, session);
    }

    /** A connection to one primary. After a failover, it can only be closed. */
    private final class Session implements InvocationHandler {

        private final int server = number;
        private final IdentityHashMap<InMemoryStore, Connection> connections = new IdentityHashMap<>();

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            if (method.getDeclaringClass() == Object.class) return method.invoke(this, arguments);
            if (method.getName().equals("close")) {
                sessions.remove(this);
                connections.keySet().forEach(this::closeOn);
                return null;
            }
            requirePrimary(server);
            return method.getName().equals("unwrap") ? this : call(this::on, method, arguments);
        }

        Connection on(InMemoryStore store) {
            return requireNonNull(connections.get(store));
        }

        void closeOn(InMemoryStore store) {
            try {
                on(store).close();
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
