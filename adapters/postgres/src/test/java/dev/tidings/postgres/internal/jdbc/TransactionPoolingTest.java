package dev.tidings.postgres.internal.jdbc;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.Orders;
import dev.tidings.postgres.fixtures.Orders.Charge;
import dev.tidings.postgres.fixtures.Orders.Confirmed;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.Orders.ReserveGoods;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.PrivatePgBouncer;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.spi.store.Store;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's PgBouncer in transaction mode, with a database whose default isolation level is SERIALIZABLE. */
@Tag("faults")
class TransactionPoolingTest {

    private static final String DATABASE = "pooled";
    private static final String SCHEMA = "tidings";

    /** Fewer than clients, so that they always share sessions. */
    private static final int SESSIONS = 3;

    @TempDir
    static Path directory;

    private static @Nullable PrivatePgBouncer pooler;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final InMemoryBroker broker = InMemoryBroker.create();
    private HikariDataSource pool;
    private HikariDataSource direct;

    @BeforeAll
    static void startPooler() throws IOException {
        assumeTrue(PrivatePgBouncer.isInstalled(), PrivatePgBouncer.MISSING);
        pooler = PrivatePgBouncer.start(directory, SESSIONS);
    }

    @AfterAll
    static void endPooler() {
        if (pooler != null) pooler.close();
    }

    @BeforeEach
    void makeDatabase() throws SQLException {
        var server = SharedDatabase.server();
        inSharedDatabase("create database " + DATABASE);
        inSharedDatabase("alter database " + DATABASE + " set default_transaction_isolation = 'serializable'");
        direct = pool(server.jdbcUrl().replaceFirst("/[^/]*$", "/" + DATABASE), server.password());
        pool = pool(requireNonNull(pooler).jdbcUrl(DATABASE), "");
        execute(direct, Migrations.script(SCHEMA));
        execute(direct, "create table effect (id text not null)");
    }

    @AfterEach
    void dropDatabase() throws Exception {
        for (var each : open.reversed()) each.close();
        inSharedDatabase("drop database " + DATABASE + " with (force)");
    }

    @Test
    void tidings_does_not_change_sessions_of_other_clients() throws Exception {
        Set<String> levels = ConcurrentHashMap.newKeySet();
        var others = new Others(levels);
        var ends = new ConcurrentLinkedQueue<Confirmed>();
        Set<String> tried = ConcurrentHashMap.newKeySet();
        var tidings = start(
                PostgresStore.of(pool),
                application -> application
                        .saga(Orders.saga(1))
                        .subscribe(Subscription.of("goods.queue")
                                .answer(ReserveGoods.class, (message, tx) -> new ReserveGoods.Reserved()))
                        .subscribe(Subscription.of("money.queue").answer(Charge.class, (message, tx) -> {
                            effect(
                                    tx.connection(),
                                    "charge of " + message.data().order());
                            return new Charge.Charged("a");
                        }))
                        .subscribe(Subscription.of("ends.queue")
                                .on(Confirmed.class, (message, tx) -> ends.add(message.data())))
                        .subscribe(Subscription.of("moves.queue")
                                .ordered()
                                .retry(Backoff.fixed(Duration.ofMillis(20)).attempts(5))
                                .on(Moved.class, (message, tx) -> {
                                    if (tried.add(message.data().thing())) throw new IllegalStateException("not yet");
                                    effect(tx.connection(), message.data().thing());
                                })));

        for (int i = 0; i < 100; i++) {
            var thing = "thing " + i;
            tidings.inTransaction(tx -> tx.publish(new Moved(thing, 1)));
            if (i % 10 == 0) tidings.inTransaction(tx -> tx.publish(new Placed(thing, 1, false)));
        }

        await().until(() -> ends.size() == 10 && effects() == 110);
        others.end();
        assertThat(levels).as("of other clients' transactions").containsExactly("serializable");
    }

    @Test
    void no_shared_session_listens_for_a_client() throws Exception {
        var tidings = start(PostgresStore.of(pool), application -> application.types(Moved.class));
        tidings.inTransaction(tx -> tx.publish(new Moved("chair", 1)));
        await().until(() -> count("select count(*) from tidings.outbox") == 0);
        tidings.close();

        try (var first = listening();
                var second = listening();
                var third = listening()) { // three open transactions use all sessions
            assertThat(List.of(first.channels(), second.channels(), third.channels()))
                    .containsOnly(0L);
        }
    }

    @Test
    void an_instance_that_cannot_listen_still_signals_to_others() throws Exception {
        var heard = new AtomicInteger();
        var pooled = PostgresStore.of(pool).parts().outbox().signal();
        var listening =
                PostgresStore.of(direct).listeningOn(direct).parts().outbox().signal();

        var here = listening.listen(named -> heard.incrementAndGet());
        var there = pooled.listen(named -> {});
        try {
            await().until(() -> {
                pooled.send(-1);
                return heard.get() > 10;
            });
        } finally {
            there.close();
            here.close();
        }
    }

    private Held listening() throws SQLException {
        var connection = pool.getConnection();
        connection.setAutoCommit(false);
        return new Held(connection, count(connection, "select count(*) from pg_listening_channels()"));
    }

    private record Held(Connection connection, long channels) implements AutoCloseable {
        @Override
        public void close() throws SQLException {
            connection.rollback();
            connection.setAutoCommit(true);
            connection.close();
        }
    }

    /** Other clients of the pooler, which use the database's default isolation level. */
    private final class Others {

        private final AtomicBoolean more = new AtomicBoolean(true);
        private final List<Thread> threads = new ArrayList<>();

        Others(Set<String> levels) {
            for (int i = 0; i < SESSIONS; i++)
                threads.add(Thread.ofVirtual().start(() -> {
                    while (more.get()) levels.add(level());
                }));
        }

        private String level() {
            try (var connection = pool.getConnection();
                    var statement = connection.createStatement();
                    var row = statement.executeQuery("select current_setting('transaction_isolation')")) {
                row.next();
                return row.getString(1);
            } catch (SQLException e) {
                return e.toString();
            }
        }

        void end() throws InterruptedException {
            more.set(false);
            for (var thread : threads) thread.join();
        }
    }

    private Tidings start(Store store, UnaryOperator<Tidings.Builder> application) {
        var tidings = application
                .apply(Tidings.builder()
                        .source("urn:tidings:test")
                        .broker(broker.connect())
                        .format(CloudEventsJson.format())
                        .store(store)
                        .relay(World.BRISK))
                .build();
        open.add(tidings);
        tidings.start();
        return tidings;
    }

    private HikariDataSource pool(String url, String password) {
        var opened = OwnSchema.pool(url, SharedDatabase.server().user(), password);
        open.add(opened);
        return opened;
    }

    private static void effect(Connection connection, String id) throws SQLException {
        try (var statement = connection.prepareStatement("insert into effect (id) values (?)")) {
            statement.setString(1, id);
            statement.executeUpdate();
        }
    }

    private long effects() throws SQLException {
        return count("select count(*) from effect");
    }

    private long count(String sql) throws SQLException {
        try (var connection = direct.getConnection()) {
            return count(connection, sql);
        }
    }

    private static long count(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement();
                var row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    private static void inSharedDatabase(String sql) throws SQLException {
        var server = SharedDatabase.server();
        try (var own = OwnSchema.pool(server.jdbcUrl(), server.user(), server.password())) {
            execute(own, sql);
        }
    }

    private static void execute(HikariDataSource pool, String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
