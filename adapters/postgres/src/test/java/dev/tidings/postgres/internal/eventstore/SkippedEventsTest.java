package dev.tidings.postgres.internal.eventstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.internal.store.EventLog;
import dev.tidings.internal.store.EventLog.Append;
import dev.tidings.internal.store.EventLog.EventContent;
import dev.tidings.internal.store.EventLog.EventRecord;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedDatabase;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Many writers append at the same time. Some roll back, and some commit late. A writer in another database stays idle
 * in its transaction all the time (H40).
 *
 * <p>For the record with a million events and 64 writers:
 * {@code -Dtests.jvm="-Dtidings.events=1000000 -Dtidings.writers=64 -Dtidings.slowest=120000"}.
 */
@Tag("faults")
class SkippedEventsTest {

    private static final int EVENTS = Integer.getInteger("tidings.events", 10_000);
    private static final int WRITERS = Integer.getInteger("tidings.writers", 8);

    /** The longest time between an append and its commit, in milliseconds. */
    private static final int SLOWEST = Integer.getInteger("tidings.slowest", 200);

    private static final int STREAMS = 500;
    private static final Set<String> TYPES = Set.of("thing.moved");

    private HikariDataSource pool;
    private OwnSchema schema;
    private EventLog events;

    private final Set<String> committed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger begun = new AtomicInteger();

    @BeforeEach
    void makeTables() throws SQLException {
        pool = SharedDatabase.pool();
        pool.setMaximumPoolSize(WRITERS + 5);
        schema = OwnSchema.in(pool);
        events = schema.store().events();
    }

    @AfterEach
    void dropTables() throws SQLException {
        schema.close();
        pool.close();
    }

    private static EventContent event() {
        return new EventContent(
                UUID.randomUUID().toString(), "urn:test", "thing.moved", "x:1.0.0", Instant.EPOCH, "story", null, "{}");
    }

    /** One transaction in a thousand is slow, and one in ten rolls back. */
    private void write(Random random) throws SQLException {
        try (var connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            var mine = new ArrayList<String>();
            for (int i = random.nextInt(3); i >= 0; i--) mine.addAll(append(connection, random));
            if (random.nextInt(1000) == 0) stayOpen(connection, random.nextInt(SLOWEST));
            if (random.nextInt(10) == 0) {
                connection.rollback();
            } else {
                connection.commit();
                committed.addAll(mine);
            }
            connection.setAutoCommit(true);
        }
    }

    /** Keeps the transaction busy on the server, as a slow statement does. */
    private static void stayOpen(Connection connection, int millis) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("select pg_sleep(" + millis / 1e3 + ")");
        }
    }

    private List<String> append(Connection connection, Random random) throws SQLException {
        var event = event();
        begun.incrementAndGet();
        // Each writer has its own streams, so transactions do not deadlock.
        var stream = StreamId.of("thing", Thread.currentThread().getName() + random.nextInt(STREAMS / WRITERS + 1));
        events.append(connection, new Append(null, stream, ExpectedVersion.any(), List.of(event)));
        return List.of(event.id());
    }

    private static Connection idleWriterElsewhere() throws SQLException {
        var server = SharedDatabase.server();
        var connection = DriverManager.getConnection(
                server.jdbcUrl().replaceFirst("[^/]+$", "postgres"), server.user(), server.password());
        connection.setAutoCommit(false);
        SqlTexts.strings(connection, "select pg_current_xact_id()");
        return connection;
    }

    /** @param log gives the log for each page */
    private static List<EventRecord> readUntil(AtomicBoolean ended, Supplier<EventLog> log) {
        var seen = new ArrayList<EventRecord>();
        long after = 0;
        while (true) { // without a pause, to meet appends between any two of their steps
            boolean isLastLook = ended.get();
            var page = log.get().next(after, TYPES, 1000);
            seen.addAll(page.events());
            after = page.upTo();
            if (isLastLook && page.events().isEmpty()) return seen;
        }
    }

    private void assertAll(List<EventRecord> seen) {
        assertThat(seen.stream().map(event -> event.content().id()).toList()).doesNotHaveDuplicates();
        assertThat(seen.stream().map(event -> event.content().id()).collect(Collectors.toSet()))
                .isEqualTo(committed);
        var versions = new HashMap<StreamId, Long>();
        for (var event : seen)
            assertThat(event.version())
                    .as("the next version of %s", event.stream())
                    .isEqualTo(versions.merge(event.stream(), 1L, Long::sum));
    }

    @Test
    void readers_see_each_committed_event_once_in_its_order() throws Exception {
        var ended = new AtomicBoolean();
        try (var threads = Executors.newCachedThreadPool();
                var idle = idleWriterElsewhere()) {
            var live = threads.submit(() -> readUntil(ended, () -> events));
            // A new store for each page: this reader keeps nothing but its position.
            var restarted =
                    threads.submit(() -> readUntil(ended, () -> schema.store().events()));
            var writers = new ArrayList<Callable<Void>>();
            for (int writer = 0; writer < WRITERS; writer++) {
                var random = new Random(writer);
                writers.add(() -> {
                    while (begun.get() < EVENTS) write(random);
                    return null;
                });
            }
            var written = threads.invokeAll(writers);
            ended.set(true);
            for (var writer : written) writer.get();

            assertAll(live.get());
            assertAll(restarted.get());
            assertAll(readUntil(ended, () -> events));
            idle.rollback();
        }
    }
}
