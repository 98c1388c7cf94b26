package dev.tidings.postgres;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.internal.store.Claimed;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.OutboxRecords.Place;
import dev.tidings.internal.store.OutboxRecords.Settled;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.ProjectionLog.Owner;
import dev.tidings.internal.store.ProjectionLog.Registration;
import dev.tidings.internal.store.ProjectionLog.Shard;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.spi.OutgoingMessage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Rows that another transaction is changing. Optional work skips them, and other work waits for the end of that
 * transaction.
 */
@Tag("faults")
class LockedRowsTest {

    private static final String QUEUE = "moves.queue";
    private static final Duration LONG = Duration.ofMinutes(10);

    @RegisterExtension
    final World world = new World();

    private final ExecutorService meanwhile = Executors.newVirtualThreadPerTaskExecutor();

    @AfterEach
    void end() {
        meanwhile.shutdownNow();
    }

    @Test
    void a_claim_skips_rows_of_another_claim() throws Exception {
        kept("RETRY", "m1");
        kept("RETRY", "m2");

        var claims = whileLocked(
                "select id from {schema}.unhandled where message_id = 'm1' for update",
                () -> world.store()
                        .unhandled()
                        .returns()
                        .claim(QUEUE, 10, 1, LONG)
                        .claims());

        assertThat(claims).hasSize(1);
    }

    @Test
    void a_retry_that_takes_effect_is_not_changed() throws Exception {
        kept("RETRY", "m1");
        world.execute("update {schema}.unhandled set due_at = now() + interval '1 hour'");
        var settles = "select {schema}.unhandled_settle(id, claim) from {schema}.unhandled";

        assertThat(whileLocked(settles, () -> world.store().retries().retryNow(ALL)))
                .isZero();
        assertThat(whileLocked(
                        settles, () -> world.store().unhandled().returns().retryNow(QUEUE, LONG)))
                .isZero();
        assertThat(whileLocked(settles, () -> world.store().retries().cancel(ALL, "no")))
                .isZero();
    }

    @Test
    void a_replay_skips_a_letter_that_is_being_discarded() throws Exception {
        kept("DEAD", "m1");

        var replayed = whileLocked(
                "select {schema}.unhandled_discard(id, 'by hand') from {schema}.unhandled",
                () -> world.store().deadLetters().replay(ALL, ReplayPace.DEFAULT));

        assertThat(replayed.count()).isZero();
    }

    /** A single thread advances all due sagas, so it must not wait. */
    @Test
    void postponing_a_saga_does_not_wait_for_its_lock() throws Exception {
        world.execute(
                "insert into {schema}.saga (id, name, version, key, status, state, progress, due_at, correlation_id)"
                        + " values (gen_random_uuid(), 'order', 1, 'k', 'RUNNING', '{}', '{}', now(), 'c')");
        var id = UUID.fromString(world.text("select id::text from {schema}.saga"));

        var isDue = whileLocked("select from {schema}.saga for update", () -> {
            world.store().sagaStore().putOff(id, LONG, "no stock");
            return world.count("select count(*) from {schema}.saga where due_at <= now()");
        });

        assertThat(isDue).isEqualTo(1);
    }

    /** A single thread publishes all messages, so it must not wait. */
    @Test
    void the_relay_skips_held_rows_that_are_locked() throws Exception {
        world.store().outbox().lanes().take("me", Lane.COUNT, LONG);
        var records = world.store().outbox().records();
        var row = published();
        var held = List.of(new OutboxRecord.Held(row.key(), new OutboxRecord.Wait.For(LONG), "too large"));
        records.hold("me", held);

        var depth = whileLocked("delete from {schema}.outbox", () -> {
            records.hold("me", held);
            records.freeStranded("me", Place.FIRST);
            return world.outboxDepth();
        });

        assertThat(depth).isEqualTo(1);
    }

    @Test
    void an_instance_skips_lanes_that_another_takes() throws Exception {
        var taken = whileLocked(
                "update {schema}.outbox_lane set owner = 'other' where lane < 10",
                () -> world.store().outbox().lanes().take("me", Lane.COUNT, LONG));

        assertThat(taken).hasSize(Lane.COUNT - 10);
    }

    @Test
    void a_relay_that_loses_a_lane_removes_nothing() throws Exception {
        var outbox = world.store().outbox();
        var lanes = outbox.lanes().take("me", Lane.COUNT, LONG);
        var row = published();
        var settled = new Settled(row, requireNonNull(lanes.get(row.lane())));

        try (var other = begin("update {schema}.outbox_lane set epoch = epoch + 1, owner = 'other'")) {
            var removed = meanwhile.submit(() -> outbox.records().remove("me", List.of(settled)));
            awaitWaiting("outbox_remove");
            other.commit();

            assertThat(removed.get()).isZero();
        }
        assertThat(world.outboxDepth()).isEqualTo(1);
    }

    @Test
    void a_handler_that_loses_its_claim_settles_nothing() throws Exception {
        kept("RETRY", "m1");
        var returns = world.store().unhandled().returns();
        var claim = returns.claim(QUEUE, 1, 0, LONG).claims().getFirst();

        try (var other = begin("update {schema}.unhandled set claim = claim + 1")) {
            var settled = meanwhile.submit(() -> settle(claim));
            awaitWaiting("unhandled_settle");
            other.commit();

            assertThat(settled.get()).isFalse();
        }
    }

    @Test
    void a_discard_ignores_a_letter_that_is_being_replayed() throws Exception {
        for (var blocks : List.of(true, false)) {
            world.execute("delete from {schema}.unhandled");
            kept("DEAD", "m1", blocks);

            try (var other = begin("update {schema}.unhandled set state = 'RETRY', due_at = now()")) {
                var given = meanwhile.submit(() -> world.store().deadLetters().discard(ALL, "no"));
                awaitWaiting(blocks ? "unhandled_discard" : "set state = ''DISCARDED''");
                other.commit();

                assertThat(given.get()).isZero();
            }
            assertThat(world.text("select state from {schema}.unhandled")).isEqualTo("RETRY");
        }
    }

    /** Otherwise, messages could wait forever for a discarded one. */
    @Test
    void a_discard_waits_for_the_lock_of_its_subject() throws Exception {
        kept("DEAD", "m1", true);

        try (var other = begin("select {schema}.lock_subject('%s', 'chair')".formatted(QUEUE))) {
            var given = meanwhile.submit(() -> world.store().deadLetters().discard(ALL, "no"));
            awaitWaiting("unhandled_discard");
            other.commit();

            assertThat(given.get()).isEqualTo(1);
        }
    }

    /** So a reader of the row knows that each transaction that may add a lower id already has its own id (H21). */
    @Test
    void a_transaction_gets_its_id_before_its_row() throws Exception {
        var message = pending();
        int lane = Lane.of(message.subject(), "m1");

        try (var other = begin("alter sequence {schema}.outbox_id_" + lane + " increment 1")) {
            var stored = meanwhile.submit(() -> {
                try (var connection = world.dataSource().getConnection()) {
                    world.store().outbox().outbox().add(connection, List.of(message));
                }
                return true;
            });
            awaitWaiting("insert into " + world.schema() + ".outbox");
            assertThat(world.count(
                            waiting("insert into " + world.schema() + ".outbox") + " and backend_xid is not null"))
                    .isEqualTo(1);
            other.commit();
            stored.get();
        }
    }

    @Test
    void a_silent_batch_keeps_its_projection_for_six_leases() throws Exception {
        var log = world.store().projectionLog();
        try (var batch = begin("select 1")) {
            log.define(batch, "orders", Set.of("order.placed"));
            batch.commit();
            log.register(new Registration("orders", "orders", 1, true, false, Map.of()));
            var lease = log.claim(
                    new Shard("orders", 0, 1), new Owner("one", Set.of("order.placed")), Duration.ofMinutes(1));

            log.hold(batch, Objects.requireNonNull(lease));

            assertThat(SqlTexts.strings(batch, "show idle_in_transaction_session_timeout"))
                    .containsExactly("6min");
        }
    }

    private OutboxRecord published() throws SQLException {
        try (var connection = world.dataSource().getConnection()) {
            world.store().outbox().outbox().add(connection, List.of(pending()));
        }
        return new OutboxRecord(
                Math.toIntExact(world.count("select lane::bigint from {schema}.outbox")),
                world.count("select id from {schema}.outbox"),
                pending(),
                null,
                false,
                0,
                Duration.ZERO);
    }

    private static PendingMessage pending() {
        var properties = new MessageProperties(
                "text/plain", null, "m1", "c1", null, "thing.moved", "urn:tidings:test", Instant.EPOCH, Map.of());
        return new PendingMessage(new OutgoingMessage("things", "moved", properties, new byte[0]), "chair", false);
    }

    private void kept(String state, String id) throws SQLException {
        kept(state, id, false);
    }

    private void kept(String state, String id, boolean blocks) throws SQLException {
        world.kept(QUEUE, state, id, "chair", blocks, "now()");
    }

    private boolean settle(Claimed claim) throws SQLException {
        try (var connection = world.dataSource().getConnection()) {
            return world.store().unhandled().returns().settle(connection, claim);
        }
    }

    /** Returns the result of the work while another transaction with this change is open. */
    private <R> R whileLocked(String sql, Callable<R> work) throws Exception {
        try (var other = begin(sql)) {
            var result = meanwhile.submit(work).get();
            other.rollback();
            return result;
        }
    }

    private Connection begin(String sql) throws SQLException {
        var connection = world.dataSource().getConnection();
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement()) {
            statement.execute(sql.replace("{schema}", world.schema()));
        }
        return connection;
    }

    private void awaitWaiting(String statement) {
        await().until(() -> world.count(waiting(statement)) == 1);
    }

    /** Counts such statements that wait for a lock. */
    private static String waiting(String statement) {
        return "select count(*) from pg_stat_activity where wait_event_type = 'Lock' and position('" + statement
                + "' in query) > 0";
    }
}
