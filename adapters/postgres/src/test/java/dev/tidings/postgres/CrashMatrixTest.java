package dev.tidings.postgres;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.crash.CrashMatrix;
import dev.tidings.testkit.crash.CrashSchedule;
import dev.tidings.testkit.crash.TidingsTest;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Handlers with SQL, through every crash. The test has its own database, because it changes the clock. */
@Tag("faults")
class CrashMatrixTest {

    private static final String QUEUE = "till.queue";

    @EventType("coin.inserted")
    record CoinInserted(@Subject String machine, int amount) {}

    @EventType("coin.kept")
    record CoinKept(@Subject String machine, int amount) {}

    @EventType("coins.counted")
    record CoinsCounted(@Subject String machine, int total) {}

    private static final HikariDataSource pool = new HikariDataSource();
    private static final PrintStream log = System.err;
    private static EmbeddedDatabase server;

    @RegisterExtension
    static final TidingsTest crashes = TidingsTest.on(pool, PostgresStore::of).lots(4);

    @BeforeAll
    static void start(@TempDir Path directory) throws SQLException {
        server = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        pool.setJdbcUrl(server.jdbcUrl());
        pool.setUsername(server.user());
        pool.setPassword(server.password());
        execute(Migrations.script("tidings"));
        // A path from a JDBC URL need not be valid SQL.
        execute("select set_config('search_path', 'tidings, my-app', true);"
                + "alter function tidings.outbox_remove set search_path from current");
        execute("create table till (machine text primary key, total int not null)");
        execute("insert into till values ('one', 0), ('two', 0)");
        // A wait for the log's lock would change a schedule. slf4j-simple cannot be turned off for one class of tests.
        System.setErr(new PrintStream(OutputStream.nullOutputStream()));
    }

    @AfterAll
    static void stop() {
        System.setErr(log);
        pool.close();
        server.close();
    }

    @CrashMatrix
    @Tag("release-large")
    void each_coin_is_counted_once(CrashSchedule schedule) {
        till(schedule).invariant("the till holds what was inserted", outcome -> {
            assertThat(total("one")).isEqualTo(3);
            assertThat(total("two")).isEqualTo(5);
            assertThat(outcome.published(CoinsCounted.class)).hasSize(3).contains(new CoinsCounted("one", 3));
        });
    }

    @Test
    void a_failed_attempt_leaves_nothing_in_the_database() throws Exception {
        for (long number = 0; number < 100; number += 10) crashes.replay(number, CrashMatrixTest::failsOnce);
    }

    @Test
    @Tag("release-large")
    void no_simulated_time_passes_while_a_session_outside_the_schedule_holds_a_lock() throws Exception {
        var waitsLong = "select from pg_locks where waitstart < clock_timestamp() - interval '300 ms'";
        crashes.replay(0, CrashMatrixTest::failsOnce); // prepares the tables
        try (var holder = pool.getConnection();
                var statement = holder.createStatement()) {
            statement.execute("select pg_advisory_lock(hashtext('tidings service'), hashtext('tidings'))");
            var released = CompletableFuture.runAsync(() -> await().until(() ->
                    statement.executeQuery(waitsLong).next() && statement.execute("select pg_advisory_unlock_all()")));

            crashes.replay(0, CrashMatrixTest::failsOnce);

            released.get();
        }
    }

    @Test
    @Tag("release-large")
    void a_failed_attempt_leaves_nothing_after_any_crash() throws Exception {
        crashes.check(CrashMatrixTest::failsOnce);
    }

    private static void failsOnce(CrashSchedule schedule) {
        Set<String> failed = new HashSet<>();
        schedule.service(tidings -> tidings.subscribe(Subscription.of(QUEUE)
                        .retry(Backoff.exponential(ofSeconds(1)).attempts(12))
                        .on(CoinInserted.class, (message, tx) -> {
                            add(tx.connection(), message.data());
                            if (failed.add(message.id())) throw new IllegalStateException("not yet");
                        })))
                .instances(2)
                .arrives(new CoinInserted("one", 1), new CoinInserted("one", 2))
                .invariant("counted once", outcome -> assertThat(total("one")).isEqualTo(3));
    }

    @Test
    void a_projection_with_sql_counts_each_event_once() throws Exception {
        var tills = Projection.named("tills").on(CoinKept.class, (event, tx) -> {
            var coin = event.data();
            add(tx.connection(), new CoinInserted(coin.machine(), coin.amount()));
        });

        TidingsTest.Scenario counting = schedule -> schedule.service((tidings, events) -> tidings.types(CoinKept.class)
                        .subscribe(Subscription.of(QUEUE).on(CoinInserted.class, (message, tx) -> {
                            var coin = message.data();
                            var stream = StreamId.of("till", coin.machine());
                            var kept = new CoinKept(coin.machine(), coin.amount());
                            events.get().append(tx, stream, ExpectedVersion.any(), List.of(kept));
                        }))
                        .project(tills))
                .arrives(new CoinInserted("one", 1), new CoinInserted("one", 2))
                .invariant("counted once", outcome -> {
                    assertThat(outcome.appended()).hasSize(2);
                    assertThat(total("one")).isEqualTo(3);
                });

        // Only some of the crashes, because all of them take a minute.
        for (long number = 0; number < 100; number += 20) crashes.replay(number, counting);
    }

    /** In these schedules, a process dies several times. The error lists the points, and so shows a difference. */
    @ParameterizedTest
    @ValueSource(longs = {901_017, 901_020})
    @Tag("release-large")
    void a_schedule_that_runs_first_in_a_database_is_the_same_as_later(long number) throws Exception {
        var idle = Subscription.of(QUEUE).on(CoinInserted.class, (message, tx) -> {});
        TidingsTest.Scenario failing = schedule -> schedule.service(tidings -> tidings.subscribe(idle))
                .arrives(new CoinInserted("one", 1))
                .invariant("nothing", outcome -> fail("never"));
        execute("""
            do $$ declare day regclass; begin
                for day in select oid from pg_class where relname ~ '^inbox_[0-9]{8}$' loop
                    execute format('drop table %s', day);
                end loop;
            end $$""");
        var matrix = TidingsTest.on(pool, PostgresStore::of);

        var first = found(() -> matrix.replay(number, failing));
        var later = found(() -> matrix.replay(number, failing));

        assertThat(first).contains("dies several times").isEqualTo(later);
    }

    @Test
    @Tag("release-planted")
    void a_handler_that_commits_by_itself_is_found() {
        var error = found(() -> crashes.check(CrashMatrixTest::commitsByItself));

        var number = Long.parseLong(error.substring(error.indexOf('#') + 1, error.indexOf(',', error.indexOf('#'))));
        assertThat(error).contains("'counted once' does not hold in schedule #").contains("dies ");
        assertThat(found(() -> crashes.replay(number, CrashMatrixTest::commitsByItself)))
                .isEqualTo(error);
    }

    private static void commitsByItself(CrashSchedule schedule) {
        schedule.service(tidings -> tidings.subscribe(Subscription.of(QUEUE).on(CoinInserted.class, (message, tx) -> {
                    add(tx.connection(), message.data());
                    try (var statement = tx.connection().createStatement()) {
                        statement.execute("commit"); // the handler's connection refuses commit()
                    }
                })))
                .arrives(new CoinInserted("one", 1))
                .invariant("counted once", outcome -> assertThat(total("one")).isEqualTo(1));
    }

    private interface Check {
        void run() throws Exception;
    }

    private static String found(Check check) {
        try {
            check.run();
        } catch (Exception | AssertionError e) {
            return String.valueOf(e.getMessage());
        }
        throw new AssertionError("it was not found");
    }

    private static CrashSchedule till(CrashSchedule schedule) {
        return schedule.service(tidings -> tidings.types(CoinsCounted.class)
                        .subscribe(Subscription.of(QUEUE).on(CoinInserted.class, (message, tx) -> {
                            int total = add(tx.connection(), message.data());
                            tx.publish(new CoinsCounted(message.data().machine(), total));
                        })))
                .arrives(new CoinInserted("one", 1), new CoinInserted("two", 5), new CoinInserted("one", 2));
    }

    private static int add(Connection connection, CoinInserted coin) throws SQLException {
        try (var update =
                connection.prepareStatement("update till set total = total + ? where machine = ? returning total")) {
            update.setInt(1, coin.amount());
            update.setString(2, coin.machine());
            try (var row = update.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        }
    }

    private static int total(String machine) throws SQLException {
        try (var connection = pool.getConnection();
                var query = connection.prepareStatement("select total from till where machine = ?")) {
            query.setString(1, machine);
            try (var row = query.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        }
    }

    private static void execute(String sql) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
