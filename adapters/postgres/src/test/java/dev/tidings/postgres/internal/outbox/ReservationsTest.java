package dev.tidings.postgres.internal.outbox;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.MessageProperties;
import dev.tidings.internal.store.Lane;
import dev.tidings.internal.store.Outbox;
import dev.tidings.internal.store.Outbox.Found;
import dev.tidings.internal.store.Outbox.State;
import dev.tidings.internal.store.OutboxParts;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.Reservation;
import dev.tidings.internal.text.OrderKey;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.World;
import dev.tidings.postgres.internal.jdbc.KnownServers;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import dev.tidings.spi.OutgoingMessage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A row is reserved only if no other instance can have an earlier one of its subject. */
class ReservationsTest {

    private static final int LANE = Lane.of("chair", "");
    private static final String SEQUENCE = "{schema}.outbox_id_" + LANE;
    private static final List<Reservation> NONE = List.of();

    @RegisterExtension
    final World world = new World();

    private @Nullable OutboxParts parts;

    @BeforeEach
    void renew() throws SQLException {
        parts = world.store().outbox();
        parts.lanes().renew("relay", Duration.ofMinutes(10), true);
    }

    @Test
    void a_row_is_reserved_only_behind_earlier_reservations_of_its_sender() throws SQLException {
        var first = reserve("chair", 10, 11);
        assertThat(first.isGranted()).isTrue();

        assertThat(wouldGrant("chair", 10, 12)).isTrue();
        assertThat(wouldGrant("chair", 10, 10)).as("it would leave first").isFalse();
        assertThat(wouldGrant("chair", 20, 20)).as("another sender").isFalse();

        outbox().settle(NONE, List.of(first), NONE);
        assertThat(wouldGrant("chair", 10, 12)).as("released").isFalse();

        outbox().settle(List.of(first), NONE, NONE);
        assertThat(wouldGrant("chair", 20, 20)).isTrue();
    }

    @Test
    void each_message_of_a_transaction_gets_its_own_answer_and_followers_wait_for_a_leader_without_a_subject()
            throws SQLException {
        var all = List.of(wanted("chair", 1, 1), wanted(OrderKey.asSubject("m7"), 2, 2), wanted("chair", 1, 3));

        try (var connection = world.dataSource().getConnection()) {
            outbox().add(connection, List.of(wanted(null, 7, 7).message()));
            outbox().reserve(connection, all);
        }

        assertThat(all).extracting(Reservation::isGranted).containsExactly(true, false, true);
        assertThat(all).noneMatch(Reservation::isCommitted);
        assertThat(all.getLast().key().id()).isEqualTo(world.count("select id from {schema}.outbox where ticket = 3"));
    }

    @Test
    void a_snapshot_that_hides_the_predecessor_gets_no_reservation() throws SQLException {
        var late = wanted("chair", 20, 20);
        try (var connection = world.dataSource().getConnection()) {
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            SqlTexts.strings(connection, "select 'the snapshot'");
            reserve("chair", 10, 10);

            outbox().reserve(connection, List.of(late));
        }

        assertThat(late.isGranted()).isFalse();
    }

    @Test
    void a_role_that_may_only_insert_leaves_its_row_to_the_relay() throws SQLException {
        world.execute("revoke select on {schema}.outbox, {schema}.outbox_floor from current_user");

        assertThat(reserve("chair", 1, 1).isGranted()).isFalse();
    }

    @Test
    void a_settlement_changes_neither_a_row_that_has_got_the_id_again_nor_a_held_one() throws SQLException {
        var lost = reserve("chair", 10, 10);
        world.execute("delete from {schema}.outbox; alter sequence " + SEQUENCE + " restart");
        assertThat(reserve("chair", 20, 20).key()).isEqualTo(lost.key());
        var held = reserve("table", 30, 30);
        world.execute("update {schema}.outbox set held_until = 'infinity' where ticket = 30");

        outbox().settle(List.of(lost, held), NONE, NONE);

        assertThat(world.outboxDepth()).isEqualTo(2);
    }

    @Test
    void a_reservation_is_extended_only_until_it_has_expired() throws SQLException {
        var all = List.of(reserve("a", 1, 1), reserve("b", 2, 2), reserve("c", 3, 3), reserve("d", 4, 4));
        world.execute(
                "update {schema}.outbox set reserved_until = case when ticket = 4 then now() else 'infinity' end");
        var before = world.time("select now()");
        assertThat(outbox().find(List.of(all.getFirst().key()))).containsValue(new Found(1, State.RESERVED));

        outbox().settle(all.subList(0, 1), all.subList(1, 2), all.subList(2, 4));

        assertThat(world.time("select reserved_until from {schema}.outbox where ticket = 3"))
                .isBetween(
                        before.plus(Outbox.EXTENSION),
                        world.time("select now()").plus(Outbox.EXTENSION));
        assertThat(outbox().find(all.stream().map(Reservation::key).toList()))
                .hasSize(3)
                .containsEntry(all.get(1).key(), new Found(2, State.FREE))
                .containsEntry(all.get(3).key(), new Found(4, State.EXPIRED));
    }

    @Test
    void a_floor_of_another_server_or_above_the_sequence_hides_no_predecessor() throws SQLException {
        reserve("chair", 10, 10);
        storeFloor(50);
        assertThat(wouldGrant("chair", 20, 20)).isFalse();

        world.execute("select setval('" + SEQUENCE + "', 60)");
        assertThat(wouldGrant("chair", 20, 20)).as("a row far below the floor").isFalse();

        world.execute("update {schema}.outbox_floor set origin = {schema}.outbox_origin(1, lane)");
        assertThat(wouldGrant("chair", 20, 20)).isFalse();
    }

    @Test
    void a_sequence_that_was_set_back_and_has_passed_its_floor_again_hides_no_predecessor() throws SQLException {
        storeFloor(50);
        reserve("chair", 10, 10);
        world.execute("select setval('" + SEQUENCE + "', 48)");
        for (int ticket = 11; ticket < 13; ticket++) reserve("chair", 10, ticket);

        assertThat(wouldGrant("chair", 20, 20)).isFalse();
    }

    @Test
    void a_lane_far_above_its_floor_goes_to_the_relay_which_raises_the_floor() throws SQLException {
        requireNonNull(parts).lanes().leave("relay");
        world.execute("select setval('" + SEQUENCE + "', 5000)");
        assertThat(wouldGrant("chair", 1, 1)).isFalse();

        world.start(each -> each.types(Moved.class)).inTransaction(tx -> tx.publish(new Moved("chair", 1)));

        await().until(() -> wouldGrant("chair", 1, 1));
    }

    /** A reader of a row relies on it: each transaction that may add a lower id already has its own id (H21). */
    @Test
    void a_transaction_gets_its_id_before_its_reserved_row() throws Exception {
        assertThat(wouldGrant("chair", 1, 1)).isTrue();
        var waiting =
                "select count(*) from pg_stat_activity where wait_event_type = 'Lock' and query like '%insert into {schema}.outbox%'";
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var other = world.dataSource().getConnection();
                var statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("alter sequence " + SEQUENCE.replace("{schema}", world.schema()) + " increment 1");

            var row = threads.submit(() -> reserve("chair", 1, 1));

            await().until(() -> world.count(waiting) == 1);
            assertThat(world.count(waiting + " and backend_xid is not null")).isOne();
            other.rollback();
            assertThat(row.get().isGranted()).isTrue();
        }
    }

    @Test
    void a_sequence_that_passes_its_floor_again_by_rollbacks_hides_no_predecessor() throws SQLException {
        storeFloor(50);
        world.execute("select setval('" + SEQUENCE + "', 20)");
        reserve("chair", 10, 10);

        for (int rollbacks = 0; rollbacks < 40; rollbacks++)
            assertThat(wouldGrant("chair", 20, 20)).isFalse();
    }

    private void storeFloor(long id) throws SQLException {
        world.execute(KnownServers.in(
                "insert into {schema}.outbox_floor select %1$d, %2$d, 1, {schema}.outbox_origin({server}, %1$d::smallint)"
                        .formatted(LANE, id)));
    }

    private Outbox outbox() {
        return requireNonNull(parts).outbox();
    }

    private static Reservation wanted(@Nullable String subject, long first, long ticket) {
        var properties = new MessageProperties(
                "text/plain", null, "m" + ticket, "c", null, "moved", "urn:test", Instant.now(), Map.of());
        var message = new OutgoingMessage("things", "moved", properties, new byte[0]);
        return new Reservation(new PendingMessage(message, subject, false), first, ticket);
    }

    private Reservation reserve(String subject, long first, long ticket) throws SQLException {
        var wanted = wanted(subject, first, ticket);
        try (var connection = world.dataSource().getConnection()) {
            outbox().reserve(connection, List.of(wanted));
        }
        return wanted;
    }

    private boolean wouldGrant(@Nullable String subject, long first, long ticket) throws SQLException {
        var wanted = wanted(subject, first, ticket);
        try (var connection = world.dataSource().getConnection()) {
            connection.setAutoCommit(false);
            outbox().reserve(connection, List.of(wanted));
            connection.rollback();
        }
        return wanted.isGranted();
    }
}
