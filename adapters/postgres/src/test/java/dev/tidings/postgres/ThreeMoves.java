package dev.tidings.postgres;

import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.eventstore.EventHandler;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.spi.store.EventLog;
import dev.tidings.spi.store.ProjectionLog;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.ForwardingStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three streams with one event each, and a projection of them. */
abstract class ThreeMoves {

    @RegisterExtension
    final World world = new World();

    void appendEvents(PostgresStore store) {
        var tidings = world.start(application -> application.store(store).types(Moved.class));
        for (var thing : List.of("chair", "piano", "table"))
            tidings.inTransaction(tx -> tidings.events()
                    .append(tx, StreamId.of("thing", thing), ExpectedVersion.any(), List.of(new Moved(thing, 1))));
        tidings.close();
    }

    static Projection moves(EventHandler<Moved> handler) {
        return Projection.named("moves").retry(Backoff.none()).on(Moved.class, handler);
    }

    boolean hasPassedAll() {
        return world.count("""
            select count(*) from {schema}.event_projection where position >= (select max(position) from {schema}.event)""") == 1;
    }

    void parkAllAndRetryPiano() {
        try (var first = world.start(application -> application.project(moves((event, tx) -> {
            throw new IllegalStateException("jammed");
        })))) {
            await().until(() -> first.events().projections().list().size() == 1 && hasPassedAll());
        }
        world.store().projections().retry("moves", StreamId.of("thing", "piano"));
    }

    interface AfterCall {
        void on(String method, @Nullable Object answer) throws SQLException;
    }

    Store storeWith(AfterCall after) {
        return new ForwardingStore(world.store()) {
            @Override
            public EventLog events() {
                return withDefaults(EventLog.class, super.events(), after);
            }

            @Override
            public ProjectionLog projectionLog() {
                return withDefaults(ProjectionLog.class, super.projectionLog(), after);
            }
        };
    }

    private static <T> T withDefaults(Class<T> port, T real, AfterCall after) {
        return port.cast(
                Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, (proxy, method, values) -> {
                    if (method.isDefault()) return InvocationHandler.invokeDefault(proxy, method, values);
                    var answer = method.invoke(real, values);
                    after.on(method.getName(), answer);
                    return answer;
                }));
    }
}
