package dev.tidings.testkit.crash;

import dev.tidings.spi.store.Store;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A PostgreSQL database in one schedule. It uses simulated time, and connections end with their process. */
final class OutsideDatabase implements CrashDatabase {

    private static final Logger log = LoggerFactory.getLogger(OutsideDatabase.class);

    private static final Duration KEEPS_ALL = Duration.ofDays(36_500);

    private final Simulation simulation;
    private final DataSource dataSource;
    private final Function<DataSource, Store> stores;
    private final Restoration restoration;
    private final Session aside;
    private final Outside outside;
    private final Store seen;
    private final List<Session> sessions = new ArrayList<>();
    private final Deque<Session> idle = new ArrayDeque<>();

    /** @param restoration restores the previous data */
    OutsideDatabase(
            Simulation simulation, DataSource dataSource, Function<DataSource, Store> stores, Restoration restoration)
            throws SQLException {
        this.simulation = simulation;
        this.dataSource = dataSource;
        this.stores = stores;
        this.restoration = restoration;
        this.aside = Session.begin(dataSource);
        this.outside = new Outside(this::isBlocked);
        this.seen = stores.apply(giving(new LinkedHashSet<>()));
        simulation.outside(outside::settle);
    }

    private boolean isBlocked(int session) throws SQLException {
        var living = sessions.stream().filter(each -> !each.isTerminated()).mapToInt(Session::id);
        return aside.isBlocked(session, living.toArray());
    }

    @Override
    public Store seen() {
        return seen;
    }

    @Override
    public StoreFixture connect(SimulatedProcess process) {
        Set<Session> open = new LinkedHashSet<>();
        process.atDeath(() -> {
            for (var session : List.copyOf(open)) outside.order(() -> tear(session));
            open.clear();
        });
        var own = giving(open);
        var store = stores.apply(own);
        return StoreFixture.of(store, own);
    }

    private DataSource giving(Set<Session> open) {
        return (DataSource) Proxy.newProxyInstance(
                DataSource.class.getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("getConnection"))
                        throw new UnsupportedOperationException("not simulated: " + method.getName());
                    return connect(open);
                });
    }

    private Connection connect(Set<Session> open) throws Exception {
        var session = outside.call(null, () -> {
            var taken = take();
            open.add(taken);
            return taken;
        });
        return OutsideConnection.to(session, simulation, outside, closed -> {
            // A session that is not open ended with its process.
            if (open.remove(closed)) outside.call(null, () -> giveBack(closed));
        });
    }

    private Session take() throws SQLException {
        var session = idle.poll();
        if (session != null) return session;
        var another = Session.begin(dataSource);
        sessions.add(another);
        return another;
    }

    private boolean giveBack(Session session) throws SQLException {
        session.rollBack();
        return idle.add(session);
    }

    /** Terminates a working session, which could otherwise still get the lock that it waits for. */
    private void tear(Session session) {
        try {
            if (session.isWorking()) aside.terminate(session);
            else giveBack(session);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void leave() throws SQLException {
        outside.settle();
        for (var session : sessions) session.end();
        sessions.clear();
        idle.clear();
    }

    @Override
    public void close() throws SQLException {
        try {
            leave();
            prepareInbox();
        } finally { // otherwise, the next schedule would see this one's data
            aside.execute(restoration.sql());
            aside.end();
        }
    }

    /**
     * Creates the inbox's missing partitions, because the restoration covers only rows. Otherwise the next service would
     * create them, and these further calls would change its schedule.
     */
    private void prepareInbox() throws SQLException {
        try {
            seen.parts().inbox().keep(Map.of(), KEEPS_ALL);
        } catch (SQLException | RuntimeException e) {
            log.debug("the inbox cannot be prepared, and the service will report why: {}", e.toString());
        }
        leave(); // the call has opened a session
    }
}
