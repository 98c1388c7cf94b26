package dev.tidings.simulation;

import dev.tidings.eventstore.Projections;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.Lanes;
import dev.tidings.internal.store.OrderRecords;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.OutboxView;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.ProjectionLog.Lease;
import dev.tidings.internal.store.ProjectionLog.Owner;
import dev.tidings.internal.store.ProjectionLog.Shard;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.Schedule;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.store.Unhandled;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.spi.DatabaseOutage;
import dev.tidings.testkit.internal.simulation.ForwardingStore;
import dev.tidings.testkit.internal.simulation.StoreFixture;
import dev.tidings.testkit.internal.simulation.Wiring;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The ports that schedules use, on whichever server is the primary. They tell the engines of another server as the
 * PostgreSQL store does (ADR 27). Other ports stay on the first server.
 */
final class ServerPorts extends ForwardingStore implements StoreFixture {

    private static final List<Integer> ALL_LANES =
            IntStream.range(0, Lane.COUNT).boxed().toList();

    private final Servers servers;
    private final Wiring wiring;
    private final OutboxParts outbox;

    /** The server on which each reader has built its position. */
    private final Map<Object, Integer> known = new HashMap<>();

    private record Reader(Shard shard, String owner) {}

    /** The call as the servers answer it. */
    private interface Real {
        @Nullable
        Object call() throws Throwable;
    }

    ServerPorts(Servers servers, Wiring wiring) {
        super(servers.primary());
        this.servers = servers;
        this.wiring = wiring;
        this.outbox = new OutboxParts(
                port(Outbox.class, server -> server.outbox().outbox()),
                port(Schedule.class, server -> server.outbox().schedule()),
                port(Lanes.class, server -> server.outbox().lanes()),
                port(OutboxRecords.class, server -> server.outbox().records()),
                servers.primary().parts().outbox().signal());
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private <T> T port(Class<T> type, Function<StoreParts, T> of) {
        return proxy(type, (proxy, method, arguments) -> {
            var call = type.getSimpleName() + "." + method.getName();
            if (call.equals("OrderRecords.server")) return servers.number() + 1L;
            Real real = () -> servers.call(server -> of.apply(server.parts()), method, arguments);
            if (call.equals("OrderRecords.requireServer")) return requireServer(call, (Long) arguments[1]);
            try {
                return arguments != null && wiring.checksServer(call) ? checked(call, arguments, real) : real.call();
            } catch (SQLException e) {
                if (method.getExceptionTypes().length > 0) throw e;
                return DatabaseOutage.ask(() -> {
                    throw e;
                });
            }
        });
    }

    private @Nullable Object checked(String call, Object[] arguments, Real real) throws Throwable {
        return switch (call) {
            case "OutboxRecords.claim", "OutboxRecords.takeFloors" -> claimRows((String) arguments[0], real);
            case "OutboxRecords.remove" -> isAnother(arguments[0]) ? Integer.valueOf(0) : real.call();
            case "OutboxRecords.hold", "OutboxRecords.storeFloors" -> isAnother(arguments[0]) ? null : real.call();
            case "ProjectionLog.claim" -> askFor(new Reader((Shard) arguments[0], ((Owner) arguments[1]).name()), real);
            case "ProjectionLog.hold" -> {
                var lease = (Lease) arguments[1];
                yield askFor(new Reader(lease.shard(), lease.owner()), real);
            }
            default -> real.call();
        };
    }

    private @Nullable Object requireServer(String call, long server) throws SQLException {
        if (wiring.checksServer(call) && server != servers.number() + 1L) throw anotherServer();
        return null;
    }

    private static SQLException anotherServer() {
        return new SQLRecoverableException("the database is another server now", "08006");
    }

    /** On another server, the relay loses its lanes, so that it forgets its positions. */
    private @Nullable Object claimRows(String owner, Real real) throws Throwable {
        if (isAnother(owner)) outbox.lanes().release(owner, ALL_LANES);
        arrive(owner);
        return real.call();
    }

    /** PostgreSQL finds no row of a projection that it has not heard of, and reports no error. */
    private @Nullable Object askFor(Reader reader, Real real) throws Throwable {
        boolean isRegistered = servers.primary().parts().projections().list().stream()
                .anyMatch(each -> each.name().equals(reader.shard().projection()));
        var answer = isRegistered ? real.call() : null;
        arrive(reader);
        return answer;
    }

    private boolean isAnother(Object reader) {
        return known.getOrDefault(reader, servers.number()) != servers.number();
    }

    /** @throws SQLException once for each change of the server */
    private void arrive(Object reader) throws SQLException {
        boolean isAnother = isAnother(reader);
        known.put(reader, servers.number());
        if (isAnother) throw anotherServer();
    }

    @Override
    public StoreParts store() {
        return this;
    }

    @Override
    public DataSource dataSource() {
        return proxy(DataSource.class, (proxy, method, arguments) -> {
            if (method.getName().equals("getConnection")) return servers.connect();
            throw new UnsupportedOperationException("not simulated: " + method.getName());
        });
    }

    @Override
    public OutboxParts outbox() {
        return outbox;
    }

    @Override
    public OutboxView outboxView() {
        return port(OutboxView.class, StoreParts::outboxView);
    }

    @Override
    public Inbox inbox() {
        return port(Inbox.class, StoreParts::inbox);
    }

    @Override
    public Unhandled unhandled() {
        return new Unhandled(
                port(UnhandledMessages.class, server -> server.unhandled().messages()),
                port(Returns.class, server -> server.unhandled().returns()));
    }

    @Override
    public FollowerRecords followers() {
        return port(FollowerRecords.class, StoreParts::followers);
    }

    @Override
    public OrderRecords order() {
        return port(OrderRecords.class, StoreParts::order);
    }

    @Override
    public ArchiveRecords archive() {
        return port(ArchiveRecords.class, StoreParts::archive);
    }

    /** All servers in memory have one name, so this adds the number of the primary. */
    @Override
    public CursorRecords cursors() {
        var cursors = port(CursorRecords.class, StoreParts::cursors);
        return new CursorRecords() {
            @Override
            public Snapshot report(String instance, List<Progress> queues) throws SQLException {
                return numbered(cursors.report(instance, queues));
            }

            @Override
            public Snapshot read() throws SQLException {
                return numbered(cursors.read());
            }

            private Snapshot numbered(Snapshot read) {
                return new Snapshot(read.now(), servers.number() + read.server(), read.queues(), read.reports());
            }

            @Override
            public boolean write(Stored next, long revision, String server) throws SQLException {
                boolean isSame = server.startsWith(String.valueOf(servers.number()));
                return (isSame || !wiring.checksServer("CursorRecords.write"))
                        && cursors.write(next, revision, server.substring(1));
            }
        };
    }

    @Override
    public SagaStore sagaStore() {
        return port(SagaStore.class, StoreParts::sagaStore);
    }

    @Override
    public SagaWaits sagaWaits() {
        return port(SagaWaits.class, StoreParts::sagaWaits);
    }

    @Override
    public EventLog events() {
        return port(EventLog.class, StoreParts::events);
    }

    @Override
    public ProjectionLog projectionLog() {
        return port(ProjectionLog.class, StoreParts::projectionLog);
    }

    @Override
    public Projections projections() {
        return port(Projections.class, StoreParts::projections);
    }

    @Override
    public Recurrences recurrences() {
        return port(Recurrences.class, StoreParts::recurrences);
    }

    @Override
    public ChangeRecords changes() {
        return port(ChangeRecords.class, StoreParts::changes);
    }

    @Override
    public DueWork dueWork() {
        return port(DueWork.class, StoreParts::dueWork);
    }
}
