package dev.tidings.simulation;

import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.testkit.internal.simulation.PortCalls.Call;
import dev.tidings.testkit.internal.simulation.PortCalls.Mishaps;
import dev.tidings.testkit.internal.simulation.SimulatedProcess;
import dev.tidings.testkit.internal.simulation.Simulation;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import dev.tidings.testkit.internal.simulation.Wiring;
import dev.tidings.testkit.memory.InMemoryStore;
import java.sql.SQLException;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import javax.sql.DataSource;

/**
 * A database that goes back in time. Its standby stops following at a random port call, and is promoted at a later one.
 * All commits in between are lost, and their ids and positions are drawn again. Only open connections fail.
 */
final class ReplicatedStore implements StoreFixture {

    private static final int MOST_CALLS_IN_STEP = 150;
    private static final int MOST_CALLS_BEHIND = 100;

    private final Servers servers;
    private final StoreFixture connected;
    private final RandomGenerator random;
    private final BiConsumer<InMemoryStore, InMemoryStore> promoted;
    private int callsLeft;

    /**
     * @param failovers without any, this is a plain store in memory
     * @param promoted gets the former primary and the new one
     */
    ReplicatedStore(
            Simulation simulation,
            int failovers,
            RandomGenerator random,
            Wiring wiring,
            BiConsumer<InMemoryStore, InMemoryStore> promoted) {
        this.servers = new Servers(simulation, failovers);
        this.connected = failovers == 0 ? StoreFixture.of(servers.primary()) : new ServerPorts(servers, wiring);
        this.random = random;
        this.promoted = promoted;
        this.callsLeft = random.nextInt(MOST_CALLS_IN_STEP);
    }

    @Override
    public StoreParts store() {
        return connected.store();
    }

    @Override
    public DataSource dataSource() {
        return connected.dataSource();
    }

    /** Returns the current primary. Changes to it reach no standby. */
    InMemoryStore primary() {
        return servers.primary();
    }

    CursorRecords.Snapshot cursors() {
        try {
            return primary().parts().cursors().read();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the number of failovers so far. */
    int server() {
        return servers.number();
    }

    /** Returns whether a commit at this moment will be lost. */
    boolean isLosing() {
        return servers.isLagging();
    }

    /** Adds the failovers of this database to other mishaps. */
    Mishaps besides(Mishaps others) {
        if (!servers.hasStandby()) return others;
        return new Mishaps() {
            @Override
            public void before(SimulatedProcess process, Call call) throws Exception {
                others.before(process, call);
                count();
            }

            @Override
            public void after(SimulatedProcess process, Call call) throws Exception {
                others.after(process, call);
            }
        };
    }

    private void count() {
        if (!servers.hasStandby() || callsLeft-- > 0) return;
        if (servers.isLagging()) promote();
        else servers.lag();
        callsLeft = random.nextInt(servers.isLagging() ? MOST_CALLS_BEHIND : MOST_CALLS_IN_STEP);
    }

    private void promote() {
        var former = servers.primary();
        servers.promote();
        promoted.accept(former, servers.primary());
    }

    /** Completes a failover that has begun, and plans no other. */
    void end() {
        if (servers.isLagging()) promote();
        servers.dropStandbys();
    }
}
