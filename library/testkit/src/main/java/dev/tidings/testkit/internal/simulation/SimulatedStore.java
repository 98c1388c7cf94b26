package dev.tidings.testkit.internal.simulation;

import dev.tidings.Pauses;
import dev.tidings.internal.broker.SideChannel;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.ArchiveRecords;
import dev.tidings.internal.store.ChangeRecords;
import dev.tidings.internal.store.DeduplicationResult;
import dev.tidings.internal.store.DueWork;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.FollowerRecords;
import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.Lanes;
import dev.tidings.internal.store.OrderRecords;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.Recurrences;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.store.Returns;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaWaits;
import dev.tidings.internal.store.Schedule;
import dev.tidings.internal.store.StoreParts;
import dev.tidings.internal.store.Unhandled;
import dev.tidings.internal.store.UnhandledMessages;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.Transactions;
import dev.tidings.testkit.internal.simulation.PortCalls.Call;
import dev.tidings.testkit.internal.simulation.PortCalls.Mishaps;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.Savepoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The store of a simulated process. Each call is a {@linkplain PortCalls port call}, and connections end with the
 * process. {@link Commits} hears of committed messages.
 */
public final class SimulatedStore extends ForwardingStore {

    private final SimulatedProcess process;
    private final Mishaps mishaps;
    private final DataSource dataSource;
    private final Commits commits;
    private final Wiring wiring;
    private final Set<Connection> open = new HashSet<>();
    private final OutboxParts outbox;
    private final Inbox inbox;
    private final Unhandled unhandled;
    private final Pauses pauses;
    private final Answers answers;
    private final SagaStore sagaStore;
    private final EventLog events;
    private final ProjectionLog projectionLog;

    /** A listener for commits that publish or handle messages. */
    @FunctionalInterface
    public interface Commits {

        void published(List<PendingMessage> messages);

        /** @param keys the new entries of the inbox */
        default void handled(List<InboxKey> keys) {}

        /** Hears each attempt to give a message to the broker. */
        default void sent(OutgoingMessage message) {}

        /** Returns whether the broker confirms this message, and then loses it. */
        default boolean loses(OutgoingMessage message) {
            return false;
        }

        /** Returns the side channel of an instance. */
        default SideChannel sideChannel(SideChannel sound) {
            return sound;
        }
    }

    SimulatedStore(
            StoreParts store,
            DataSource dataSource,
            SimulatedProcess process,
            Mishaps mishaps,
            Wiring wiring,
            Commits commits) {
        super(store);
        this.process = process;
        this.mishaps = mishaps;
        this.dataSource = dataSource;
        this.commits = commits;
        this.wiring = wiring;
        var parts = store.outbox();
        this.outbox = new OutboxParts(
                new NotedOutbox(port(Outbox.class, wiring.outbox(parts.outbox()))),
                port(Schedule.class, parts.schedule()),
                port(Lanes.class, wiring.lanes(parts.lanes())),
                new UncheckedCursors(port(OutboxRecords.class, wiring.records(parts.records()))),
                wiring.signal(parts.signal()));
        this.inbox = noting(port(Inbox.class, wiring.inbox(store.inbox())));
        this.unhandled = new Unhandled(
                port(UnhandledMessages.class, wiring.messages(store.unhandled().messages())),
                port(Returns.class, wiring.returns(store.unhandled().returns())));
        this.pauses = wiring.pauses(store.pauses());
        this.answers = port(Answers.class, wiring.answers(store.answers()));
        this.sagaStore = port(SagaStore.class, wiring.sagas(store.sagaStore()));
        this.events = port(EventLog.class, wiring.events(store.events()));
        this.projectionLog = port(ProjectionLog.class, wiring.projections(store.projectionLog()));
        process.atDeath(this::disconnect);
    }

    private <T> T port(Class<T> type, T delegate) {
        return PortCalls.of(type, delegate, process, mishaps);
    }

    private record NotedOutbox(Outbox outbox) implements Outbox {
        @Override
        public void add(Connection transaction, List<PendingMessage> messages) throws SQLException {
            outbox.add(transaction, messages);
            of(transaction).published.addAll(messages);
        }

        @Override
        public void reserve(Connection transaction, List<Reservation> messages) throws SQLException {
            outbox.reserve(transaction, messages);
            var stepping = of(transaction);
            for (var each : messages) stepping.published.add(each.message());
            stepping.reserved.addAll(messages);
        }

        @Override
        public Map<OutboxRecord.Key, Found> find(List<OutboxRecord.Key> rows) throws SQLException {
            return outbox.find(rows);
        }

        @Override
        public void settle(List<Reservation> confirmed, List<Reservation> released, List<Reservation> extended)
                throws SQLException {
            outbox.settle(confirmed, released, extended);
        }
    }

    private static Inbox noting(Inbox inbox) {
        return new Inbox() {
            @Override
            public List<DeduplicationResult> look(List<Sought> messages) throws SQLException {
                return inbox.look(messages);
            }

            @Override
            public boolean add(Connection transaction, List<InboxKey> keys, Map<String, Note> notes)
                    throws SQLException {
                boolean allNew = inbox.add(transaction, keys, notes);
                of(transaction).handled.addAll(keys);
                return allNew;
            }

            @Override
            public void addReceipts(Connection transaction, List<InboxKey> keys, Map<String, Note> notes)
                    throws SQLException {
                inbox.addReceipts(transaction, keys, notes);
            }

            @Override
            public List<Marked> markedWith(String consumer, Collection<String> origins) throws SQLException {
                return inbox.markedWith(consumer, origins);
            }

            @Override
            public boolean hasNamedRuns(String consumer) throws SQLException {
                return inbox.hasNamedRuns(consumer);
            }

            @Override
            public List<Long> contentsOf(InboxKey key) throws SQLException {
                return inbox.contentsOf(key);
            }

            @Override
            public void keep(Map<String, Instant> progress, Duration retention) throws SQLException {
                inbox.keep(progress, retention);
            }
        };
    }

    /** Returns an object that is the same for all views of one transaction. */
    public static Object transactionOf(Connection connection) throws SQLException {
        return of(connection);
    }

    /** Lets the commit first undo all writes from now on, as a wrapper with a savepoint may. Tidings does not see it. */
    public static void undoAtCommit(Connection transaction) throws SQLException {
        var stepping = of(transaction);
        stepping.undoneAtCommit = stepping.setSavepoint();
    }

    private static Stepping of(Connection transaction) throws SQLException {
        return transaction.unwrap(Stepping.class);
    }

    /** Closes all connections, so that the database rolls back their transactions. */
    private void disconnect() {
        for (var connection : List.copyOf(open))
            try {
                connection.close();
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        open.clear();
    }

    @Override
    public Recurrences recurrences() {
        return port(Recurrences.class, super.recurrences());
    }

    @Override
    public FollowerRecords followers() {
        return port(FollowerRecords.class, wiring.followers(super.followers()));
    }

    @Override
    public OrderRecords order() {
        return port(OrderRecords.class, super.order());
    }

    @Override
    public ChangeRecords changes() {
        return port(ChangeRecords.class, super.changes());
    }

    @Override
    public CursorRecords cursors() {
        return port(CursorRecords.class, wiring.cursors(super.cursors()));
    }

    @Override
    public ArchiveRecords archive() {
        return port(ArchiveRecords.class, super.archive());
    }

    /** Does nothing, because the underlying store is already verified. */
    @Override
    public void verify() {}

    @Override
    public Transactions transactions() {
        return wiring.transactions(Transactions.jdbc((DataSource) Proxy.newProxyInstance(
                DataSource.class.getClassLoader(), new Class<?>[] {DataSource.class}, this::onDataSource)));
    }

    private Object onDataSource(Object proxy, Method method, Object @Nullable [] arguments) throws Exception {
        if (!method.getName().equals("getConnection"))
            throw new UnsupportedOperationException("not simulated: " + method.getName());
        var call = new Call("DataSource", "getConnection", true);
        PortCalls.around(process, mishaps, call, true);
        var connection = dataSource.getConnection();
        open.add(connection);
        return Proxy.newProxyInstance(
                Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, new Stepping(connection));
    }

    /** The work of a transaction up to a savepoint. */
    private record Done(int published, int handled) {

        static final Done NOTHING = new Done(0, 0);
    }

    /** A connection that records the messages that its transaction publishes and handles. */
    private final class Stepping implements InvocationHandler {

        private final Connection connection;
        private final List<PendingMessage> published = new ArrayList<>();
        private final List<InboxKey> handled = new ArrayList<>();
        private final Map<Object, Done> savepoints = new HashMap<>();
        private final List<Reservation> reserved = new ArrayList<>(); // since the last rollback of any kind
        private @Nullable Savepoint undoneAtCommit;

        private Stepping(Connection connection) {
            this.connection = connection;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            return switch (method.getName()) {
                case "commit" -> commit();
                case "rollback" -> rollBack(method, arguments);
                case "close" -> close();
                case "setSavepoint" -> setSavepoint();
                case "unwrap" -> arguments != null && arguments[0] == Stepping.class ? this : call(method, arguments);
                default -> call(method, arguments);
            };
        }

        private Savepoint setSavepoint() throws SQLException {
            var savepoint = connection.setSavepoint();
            savepoints.put(savepoint, new Done(published.size(), handled.size()));
            return savepoint;
        }

        private @Nullable Object commit() throws Exception {
            var call = new Call("Connection", "commit", true);
            PortCalls.around(process, mishaps, call, true);
            if (undoneAtCommit != null) {
                connection.rollback(undoneAtCommit);
                goBackTo(savepoints.getOrDefault(undoneAtCommit, Done.NOTHING));
            }
            var rows = List.copyOf(reserved);
            if (connection instanceof NotedCommit noted) {
                noted.commit(this::note);
            } else {
                connection.commit();
                note();
            }
            PortCalls.around(process, mishaps, call, false);
            if (!rows.isEmpty() && wiring.witnessesCommit(process.random())) rows.forEach(Reservation::committed);
            return null;
        }

        private void note() {
            if (!published.isEmpty()) commits.published(List.copyOf(published));
            if (!handled.isEmpty()) commits.handled(List.copyOf(handled));
            goBackTo(Done.NOTHING);
        }

        private @Nullable Object rollBack(Method method, Object @Nullable [] arguments) throws Throwable {
            goBackTo(
                    arguments == null ? Done.NOTHING : savepoints.getOrDefault((Savepoint) arguments[0], Done.NOTHING));
            return call(method, arguments);
        }

        private void goBackTo(Done done) {
            reserved.clear();
            published.subList(done.published(), published.size()).clear();
            handled.subList(done.handled(), handled.size()).clear();
        }

        private @Nullable Object close() throws SQLException {
            open.remove(connection);
            connection.close();
            return null;
        }

        private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
            if (!process.isAlive()) throw new SQLNonTransientConnectionException("its process has died", "08003");
            try {
                return method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }

    @Override
    public OutboxParts outbox() {
        return outbox;
    }

    @Override
    public Inbox inbox() {
        return inbox;
    }

    @Override
    public Pauses pauses() {
        return pauses;
    }

    @Override
    public Unhandled unhandled() {
        return unhandled;
    }

    @Override
    public Answers answers() {
        return answers;
    }

    @Override
    public SagaStore sagaStore() {
        return sagaStore;
    }

    @Override
    public SagaWaits sagaWaits() {
        return port(SagaWaits.class, wiring.waits(super.sagaWaits()));
    }

    @Override
    public EventLog events() {
        return events;
    }

    @Override
    public ProjectionLog projectionLog() {
        return projectionLog;
    }

    @Override
    public DueWork dueWork() {
        return port(DueWork.class, super.dueWork());
    }
}
