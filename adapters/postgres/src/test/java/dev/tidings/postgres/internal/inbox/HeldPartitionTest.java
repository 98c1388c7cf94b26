package dev.tidings.postgres.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.internal.store.Inbox;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.postgres.fixtures.World;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The effect of a long transaction that reads the inbox, such as a backup (H35). */
@Tag("faults")
class HeldPartitionTest {

    private static final Duration WEEK = Duration.ofDays(7);

    @RegisterExtension
    final World world = new World();

    private final ExecutorService meanwhile = Executors.newVirtualThreadPerTaskExecutor();

    @AfterEach
    void end() {
        meanwhile.shutdownNow();
    }

    @Test
    void h35_a_backup_delays_the_drop_of_a_day() throws Exception {
        var inbox = world.store().inbox();
        inbox.keep(Map.of(), WEEK);
        world.execute("select {schema}.inbox_add_day(current_date - 30)");

        try (var backup = reads("inbox_" + day(-30))) {
            inbox.keep(Map.of("any", Instant.now()), WEEK);

            assertThat(exists(day(-30))).isTrue();
            assertNobodyWaits(inbox);
            backup.rollback();
        }

        // Another instance, because this one pauses after its timeout.
        await().pollInterval(Duration.ofMillis(500)).until(() -> {
            world.store().inbox().keep(Map.of("any", Instant.now()), WEEK);
            return !exists(day(-30));
        });
    }

    @Test
    void h35_a_backup_delays_the_creation_of_a_day() throws Exception {
        var inbox = world.store().inbox();

        try (var backup = reads("inbox_rest")) {
            inbox.keep(Map.of(), WEEK);

            assertThat(exists(day(0))).isFalse();
            assertNobodyWaits(inbox);
            backup.rollback();
        }

        // Another instance, because this one pauses after its timeout.
        await().pollInterval(Duration.ofMillis(500)).until(() -> {
            world.store().inbox().keep(Map.of(), WEEK);
            return exists(day(3));
        });
    }

    /** The function polls for the day's lock, and leaves the inbox itself unlocked. */
    @Test
    void h35_lookups_and_inserts_continue_while_a_drop_waits() throws Exception {
        var inbox = world.store().inbox();
        inbox.keep(Map.of(), WEEK);
        world.execute("select {schema}.inbox_add_day(current_date - 30)");

        try (var backup = reads("inbox_" + day(-30))) {
            var drop = meanwhile.submit(
                    () -> world.text("select {schema}.inbox_drop_day('inbox_" + day(-30) + "', 600000)::text"));
            await().until(() -> running("inbox_drop_day") == 1);

            assertNobodyWaits(inbox);
            backup.rollback();
            assertThat(drop.get()).isEqualTo("true");
        }
    }

    @Test
    void a_backup_does_not_stop_other_maintenance() throws Exception {
        var inbox = world.store().inbox();
        inbox.keep(Map.of(), WEEK);
        world.execute("select {schema}.inbox_add_day(current_date - 30)");
        world.kept("moves.queue", "DISCARDED", "m1", "chair", false, "now()");
        world.execute(
                "update {schema}.unhandled set discarded_at = now() - interval '30 days', time = now() - interval '40 days'");

        try (var backup = reads("inbox_" + day(-30))) {
            inbox.keep(Map.of("any", Instant.now()), WEEK);

            assertThat(world.count("select count(*) from {schema}.unhandled")).isZero();
            backup.rollback();
        }
    }

    @Test
    void h35_an_instance_pauses_after_a_lock_timeout() throws Exception {
        var inbox = world.store().inbox();
        try (var backup = reads("inbox_rest")) {
            inbox.keep(Map.of(), WEEK);
            backup.rollback();
        }

        inbox.keep(Map.of(), WEEK);

        assertThat(exists(day(0))).isFalse();
    }

    @Test
    void a_partition_attached_by_hand_asks_for_a_retry() throws Exception {
        world.execute("create table {schema}.by_hand (like {schema}.inbox including all)");
        var key = new InboxKey("any", URI.create("/test"), "m1", Instant.parse("2100-01-15T00:00:00Z"));
        try (var person = reads("inbox_rest");
                var statement = person.createStatement();
                var handler = world.dataSource().getConnection()) {
            statement.execute(
                    "alter table %1$s.inbox attach partition %1$s.by_hand for values from ('2100-01-01') to ('2100-02-01')"
                            .formatted(world.schema()));
            var added = meanwhile.submit(() -> world.store().inbox().add(handler, List.of(key), Map.of()));
            await().until(() -> world.count(
                            "select count(*) from pg_locks where not granted and relation = '{schema}.inbox_rest'::regclass")
                    == 1);

            person.commit();

            assertThatThrownBy(added::get).hasCauseInstanceOf(SQLTransactionRollbackException.class);
        }
    }

    /** Locks the partition and its parent table, as pg_dump does. */
    private Connection reads(String partition) throws SQLException {
        var connection = world.dataSource().getConnection();
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute("lock table only {schema}.inbox, {schema}.".replace("{schema}", world.schema())
                    + partition + " in access share mode");
        }
        return connection;
    }

    private void assertNobodyWaits(Inbox inbox) throws Exception {
        var key = new InboxKey(
                "moves.queue",
                URI.create("urn:test"),
                "m" + System.nanoTime(),
                Instant.now().truncatedTo(ChronoUnit.MICROS));
        var used = CompletableFuture.runAsync(
                () -> {
                    try (var connection = world.dataSource().getConnection()) {
                        try (var statement = connection.createStatement()) {
                            statement.execute("set lock_timeout = '10s'");
                        }
                        assertThat(inbox.add(connection, List.of(key), Map.of()))
                                .isTrue();
                        lookOften(connection);
                        try (var statement = connection.createStatement()) {
                            statement.execute("reset lock_timeout");
                        }
                    } catch (SQLException e) {
                        throw new IllegalStateException(e);
                    }
                },
                meanwhile);
        used.get();
    }

    /** After five executions, a session uses a generic plan, which locks all days. */
    private void lookOften(Connection connection) throws SQLException {
        try (var statement = connection.prepareStatement(
                "select " + world.schema() + ".inbox_lookup('moves.queue', 'urn:test', 'm', now())")) {
            for (int time = 0; time < 10; time++) statement.execute();
        }
    }

    private long running(String query) {
        return world.count("select count(*) from pg_stat_activity where state = 'active' and query like '%" + query
                + "%' and query like '%" + world.schema() + ".%' and pid <> pg_backend_pid()");
    }

    private boolean exists(String day) {
        return world.count("select count(*) from pg_tables where schemaname = '" + world.schema()
                        + "' and tablename = 'inbox_" + day + "'")
                == 1;
    }

    private static String day(int ahead) {
        return LocalDate.now(ZoneOffset.UTC).plusDays(ahead).toString().replace("-", "");
    }
}
