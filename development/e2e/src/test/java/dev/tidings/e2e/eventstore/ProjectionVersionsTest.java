package dev.tidings.e2e.eventstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.e2e.Applications;
import dev.tidings.e2e.PooledDatabase;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.Projections.Differences;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.eventstore.SwitchResult.Difference;
import dev.tidings.eventstore.SwitchResult.Different;
import dev.tidings.eventstore.SwitchResult.Switched;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A read model changes to another table while customers use it and new events arrive. Use
 * {@code -Dtests.jvm=-Dtidings.events=1000000} for a long history.
 */
@Tag("faults")
class ProjectionVersionsTest {

    private static final Logger log = LoggerFactory.getLogger(ProjectionVersionsTest.class);

    private static final int HISTORY = Integer.getInteger("tidings.events", 200);
    private static final int PAGE = 100;

    @RegisterExtension
    final Applications applications = new Applications();

    @TempDir
    Path directory;

    private final CopyOnWriteArrayList<String> greeted = new CopyOnWriteArrayList<>();
    private PooledDatabase database;
    private Tidings tidings;

    @EventType("wallet.opened")
    record Opened(@Subject String wallet, boolean isNew) {}

    @EventType("wallet.greeted")
    record Greeted(@Subject String wallet) {}

    // snippet: projection-versions
    static final Projection FIRST = Projection.named("wallets")
            .table("wallets", "wallets_v1")
            .on(Opened.class, (event, tx) -> {
                insert(tx, "insert into wallets_v1 (wallet) values (?)", event.data());
                if (event.data().isNew()) tx.publish(new Greeted(event.data().wallet()));
            });

    static final Projection SECOND = Projection.named("wallets")
            .version(2)
            .table("wallets", "wallets_v2")
            .on(Opened.class, (event, tx) -> {
                insert(tx, "insert into wallets_v2 (wallet, length) values (?, 3)", event.data());
                if (event.data().isNew()) tx.publish(new Greeted(event.data().wallet()));
            });
    // end

    private static void insert(Transaction tx, String sql, Opened opened) throws SQLException {
        try (var statement = tx.connection().prepareStatement(sql)) {
            statement.setString(1, opened.wallet());
            statement.executeUpdate();
        }
    }

    @BeforeEach
    void begin() throws SQLException {
        database = new PooledDatabase(directory);
        database.run(Migrations.script(PostgresStore.DEFAULT_SCHEMA));
        database.run("""
            create table wallets_v1 (wallet text primary key);
            create table wallets_v2 (wallet text primary key, length int not null);
            create view wallets as select * from wallets_v1;
            """);
        tidings = applications.start(application -> application
                .store(PostgresStore.of(database.pool()))
                .types(Opened.class, Greeted.class)
                .project(FIRST)
                .project(SECOND)
                .subscribe(Subscription.of("greetings.queue")
                        .on(Greeted.class, (message, tx) -> greeted.add(message.subject()))));
    }

    @AfterEach
    void end() {
        tidings.close();
        database.close();
    }

    private void append(String stream, List<Opened> events) {
        tidings.inTransaction(
                tx -> tidings.events().append(tx, StreamId.of("wallet", stream), ExpectedVersion.noStream(), events));
    }

    private void appendHistory() {
        for (int from = 0; from < HISTORY; from += PAGE)
            append(
                    "old-" + from,
                    IntStream.range(from, from + PAGE)
                            .mapToObj(number -> new Opened("old-" + number, false))
                            .toList());
    }

    private long count(String wallets) {
        try {
            return database.count("select count(*) from " + wallets);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** One customer reads all the time, and another one opens wallets. */
    private final class Customers implements AutoCloseable {

        private final AtomicBoolean isOver = new AtomicBoolean();
        private final AtomicInteger opened = new AtomicInteger();

        private final CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (!isOver.get()) {
                var wallet = "new-" + opened.incrementAndGet();
                append(wallet, List.of(new Opened(wallet, true)));
            }
        });

        private final CompletableFuture<Void> reader = CompletableFuture.runAsync(() -> {
            for (long seen = 0, now; !isOver.get(); seen = now) {
                now = count("wallets");
                assertThat(now).as("wallets that a reader sees").isGreaterThanOrEqualTo(seen);
            }
        });

        @Override
        public void close() {
            isOver.set(true);
            writer.join();
            reader.join();
        }
    }

    private SwitchResult switchTo(String projection) {
        var result = tidings.events().projections().switchTo(projection, Differences.REFUSED, Duration.ofMinutes(1));
        log.info("{}: {}", projection, result);
        return result;
    }

    @Test
    void readers_change_to_a_version_that_is_equal() {
        appendHistory();
        var customers = new Customers();
        try (customers) {
            await().atMost(Duration.ofMinutes(15)).until(() -> switchTo("wallets.v2") instanceof Switched);
            int opened = customers.opened.get();
            await().until(() -> customers.opened.get() > opened);
        }

        await().until(() -> greeted.size() >= customers.opened.get());
        assertThat(greeted)
                .as("messages of one version")
                .hasSize(customers.opened.get())
                .doesNotHaveDuplicates();
        await().until(() -> count("wallets where length = 3") == HISTORY + customers.opened.get());

        assertThat(switchTo("wallets")).isEqualTo(new Switched());
        assertThat(count("wallets where length is null")).isEqualTo(HISTORY + customers.opened.get());
    }

    @Test
    void a_different_row_prevents_the_switch() throws SQLException {
        appendHistory();
        await().atMost(Duration.ofMinutes(15))
                .until(() -> count("wallets_v1") == HISTORY && count("wallets_v2") == HISTORY);
        database.run("update wallets_v2 set wallet = 'other' where wallet = 'old-7'");

        assertThat(switchTo("wallets.v2")).isEqualTo(new Different(List.of(new Difference("public.wallets", 1, 1))));

        assertThat(count("wallets where wallet = 'old-7'")).isOne();
    }
}
