package dev.tidings.testkit.internal.simulation;

import dev.tidings.Tidings;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.spi.MessageFormat;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One instance of a service. It can start again after its process has died. */
public final class Service {

    private final World world;
    private final String name;
    private final Function<SimulatedProcess, StoreFixture> database;
    private final Application application;
    private @Nullable SimulatedProcess process;
    private @Nullable Tidings tidings;

    /** @param database the database that all instances share */
    public Service(World world, String name, StoreFixture database, Application application) {
        this(world, name, process -> database, application);
    }

    /** @param database connects a process to the database */
    public Service(
            World world, String name, Function<SimulatedProcess, StoreFixture> database, Application application) {
        this.world = world;
        this.name = name;
        this.database = database;
        this.application = application;
    }

    /** The code of the service. */
    public interface Application {

        /** Adds published types and subscriptions. */
        void configure(Tidings.Builder builder, SimulatedProcess process);

        /** Returns the store as this instance uses it. */
        default StoreParts adapt(StoreParts store) {
            return store;
        }

        /** Called after the build, before the start. */
        default void built(Tidings tidings) {}

        /** Does the service's own work after the start. */
        default void run(Tidings tidings) {}
    }

    /** The shared environment of all instances, and their mishaps. */
    public record World(
            Simulation simulation,
            InMemoryBroker broker,
            MessageFormat format,
            PortCalls.Mishaps mishaps,
            SimulatedBroker.Network network,
            Wiring wiring,
            SimulatedStore.Commits commits) {}

    public void start() {
        var clockError = Duration.ofMillis(world.simulation().random().nextInt(-5_000, 5_000));
        var started = new SimulatedProcess(world.simulation(), name, clockError);
        var broker = new SimulatedBroker(
                world.broker().connect(), started, world.mishaps(), world.network(), world.wiring(), world.commits());
        var connected = database.apply(started);
        var builder = Tidings.builder()
                .source("urn:simulation:" + name.charAt(0))
                .owner("urn:simulation")
                .broker(broker)
                .format(world.format())
                .store(new SimulatedStore(
                        application.adapt(connected.store()),
                        connected.dataSource(),
                        started,
                        world.mishaps(),
                        world.wiring(),
                        world.commits()))
                .environment(started)
                .drainTimeout(Duration.ofSeconds(5));
        application.configure(builder, started);
        var built = builder.build();
        application.built(built);
        process = started;
        tidings = built;
        started.start("main", () -> {
            built.start();
            application.run(built);
        });
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    public boolean isPaused() {
        return process != null && process.isPaused();
    }

    public void kill() {
        if (process != null) process.kill();
    }

    /** Closes Tidings normally, and then ends the process. */
    public void close() {
        var closing = tidings;
        var ending = process;
        if (closing == null || ending == null || !ending.isAlive()) return;
        ending.start("shutdown", () -> {
            closing.close();
            ending.die();
        });
    }
}
