package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.ProjectionSteps.TYPES;
import static dev.tidings.testkit.contract.store.ProjectionSteps.define;
import static dev.tidings.testkit.contract.store.ProjectionSteps.owner;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.eventstore.ParkedStream;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.eventstore.Projections.Differences;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.internal.store.ProjectionLog;
import dev.tidings.internal.store.ProjectionLog.Lease;
import dev.tidings.internal.store.ProjectionLog.Owner;
import dev.tidings.internal.store.ProjectionLog.Parked;
import dev.tidings.internal.store.ProjectionLog.Permit;
import dev.tidings.internal.store.ProjectionLog.Registration;
import dev.tidings.internal.store.ProjectionLog.Shard;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** One instance works on a shard of a projection, and one that was replaced changes nothing. */
interface ProjectionsContract {

    Shard ORDERS = new Shard("orders", 0, 1);
    Duration LONG = Duration.ofMinutes(10);
    Set<String> BOTH = Set.of("order.placed", "order.shipped");

    StoreFixture fixture();

    private ProjectionLog log() {
        return fixture().store().projectionLog();
    }

    private void register(String projection, String family, int shards) {
        define(fixture(), projection, TYPES);
        log().register(new Registration(projection, family, shards, projection.equals(family), false, Map.of()));
    }

    private Lease claim(String owner, Duration lease) {
        register("orders", "orders", 1);
        return requireNonNull(log().claim(ORDERS, owner(owner), lease), "somebody else has it");
    }

    /** A change in a transaction that holds the projection. */
    interface Change {
        void on(Connection connection) throws SQLException;
    }

    private @Nullable Permit change(Lease lease, Change change) throws SQLException {
        try (var connection = fixture().dataSource().getConnection()) {
            connection.setAutoCommit(false);
            var permit = log().hold(connection, lease);
            if (permit != null) change.on(connection);
            connection.commit();
            return permit;
        }
    }

    private ProjectionStatus status(String projection) {
        return fixture().store().projections().list().stream()
                .filter(each -> each.name().equals(projection))
                .findFirst()
                .orElseThrow();
    }

    @Test
    default void a_projection_has_one_owner() throws SQLException {
        var lease = claim("one", LONG);

        assertThat(log().claim(ORDERS, owner("other"), LONG)).isNull();

        assertThat(change(lease, connection -> log().advance(connection, ORDERS, 7)))
                .isNotNull();
        assertThat(claim("one", LONG))
                .isEqualTo(new Lease(ORDERS, "one", lease.epoch(), 7, LONG, false, lease.definition()));
    }

    @Test
    default void a_replaced_owner_changes_nothing() throws SQLException {
        var old = claim("one", Duration.ofMillis(1));
        var present = await().until(() -> log().claim(ORDERS, owner("other"), LONG), Objects::nonNull);

        assertThat(requireNonNull(present).epoch()).isGreaterThan(old.epoch());
        assertThat(change(old, connection -> log().advance(connection, ORDERS, 7)))
                .isNull();
        assertThat(status("orders").position()).isZero();
    }

    @Test
    default void a_claim_does_not_wait_for_a_batch() throws SQLException {
        var lease = claim("one", Duration.ofMillis(1));
        change(
                lease,
                connection ->
                        assertThat(log().claim(ORDERS, owner("other"), LONG)).isNull());
        await().until(() -> log().claim(ORDERS, owner("other"), LONG), Objects::nonNull);
    }

    private List<Integer> shardsOf(String owner, int count) {
        var held = new ArrayList<Integer>();
        for (int number = 0; number < count; number++)
            if (log().claim(new Shard("shared", number, count), owner(owner), LONG) != null) held.add(number);
        return held;
    }

    @Test
    default void instances_share_the_shards_of_a_projection() {
        register("shared", "shared", 4);
        assertThat(shardsOf("one", 4)).containsExactly(0, 1, 2, 3);

        shardsOf("two", 4);
        var ofOne = shardsOf("one", 4);
        var ofTwo = shardsOf("two", 4);

        assertThat(ofOne).hasSize(2);
        assertThat(ofTwo)
                .containsExactlyElementsOf(IntStream.range(0, 4)
                        .filter(number -> !ofOne.contains(number))
                        .boxed()
                        .toList());
    }

    @Test
    default void a_projection_keeps_its_number_of_shards() {
        register("shared", "shared", 4);
        assertThatThrownBy(() -> register("shared", "shared", 5))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("4 shards");
    }

    @Test
    default void a_parked_stream_is_listed_until_it_is_released() throws SQLException {
        var stream = StreamId.of("order", "4711");
        var parked = new ParkedStream(stream, 3, "no such customer", false);
        var lease = claim("one", LONG);
        change(lease, connection -> log().park(connection, ORDERS, parked, null));

        var projections = fixture().store().projections();
        assertThat(log().parked(ORDERS)).containsExactly(new Parked(parked, null, 0));
        assertThat(status("orders").parked()).containsExactly(parked);
        assertThat(projections.retry("orders", stream)).isTrue();
        assertThat(log().parked(ORDERS))
                .containsExactly(new Parked(new ParkedStream(stream, 3, "no such customer", true), null, 0));

        change(lease, connection -> log().release(connection, ORDERS, stream));
        assertThat(log().parked(ORDERS)).isEmpty();
        assertThat(projections.retry("orders", stream)).isFalse();
    }

    /** Both versions go on meanwhile, as far as they may. */
    private SwitchResult switchTo(String projection, Lease... running) throws SQLException {
        var projections = fixture().store().projections();
        var result = CompletableFuture.supplyAsync(
                () -> projections.switchTo(projection, Differences.REFUSED, Duration.ofMinutes(1)));
        while (!result.isDone()) for (var lease : running) goOn(lease);
        return result.join();
    }

    private void goOn(Lease lease) throws SQLException {
        long newest = status(lease.shard().projection()).newest();
        try (var connection = fixture().dataSource().getConnection()) {
            connection.setAutoCommit(false);
            var permit = log().hold(connection, lease);
            if (permit != null) // else the comparison has locked the projection
            log().advance(connection, lease.shard(), Math.min(newest, permit.upTo()));
            connection.commit();
        }
    }

    @Test
    default void one_version_of_a_projection_is_live() throws SQLException {
        var lease = claim("one", LONG);
        register("orders.v2", "orders", 1);
        var second = requireNonNull(log().claim(new Shard("orders.v2", 0, 1), owner("one"), LONG));
        assertThat(requireNonNull(change(lease, connection -> {})).isLive()).isTrue();
        assertThat(requireNonNull(change(second, connection -> {})).isLive()).isFalse();

        assertThat(switchTo("orders.v2", lease, second)).isEqualTo(new SwitchResult.Switched());
        assertThat(requireNonNull(change(lease, connection -> {})).isLive()).isFalse();
        assertThat(requireNonNull(change(second, connection -> {})).isLive()).isTrue();
    }

    @Test
    default void a_retired_projection_returns_where_it_was() throws SQLException {
        var lease = claim("one", LONG);
        change(lease, connection -> log().advance(connection, ORDERS, 7));
        var projections = fixture().store().projections();
        assertThat(projections.retire("orders")).isFalse();
        log().claim(ORDERS, owner("one"), Duration.ZERO);

        assertThat(projections.retire("orders")).isTrue();

        assertThat(projections.list()).isEmpty();
        assertThat(claim("two", LONG).position()).isEqualTo(7);
    }

    @Test
    default void a_new_definition_ends_the_batches_of_the_old() throws SQLException {
        var old = claim("one", LONG);
        define(fixture(), "orders", BOTH);

        assertThat(change(old, connection -> {})).isNull();
        var renewed = requireNonNull(log().claim(ORDERS, new Owner("one", BOTH), LONG));

        assertThat(renewed.definition().types()).isEqualTo(BOTH);
        assertThat(renewed.epoch()).isEqualTo(old.epoch());
        assertThat(change(renewed, connection -> {})).isNotNull();
    }

    /** Otherwise a restart of an old instance would let it skip the new events (H46). */
    @Test
    default void an_old_definition_does_not_return() {
        claim("one", LONG);
        define(fixture(), "orders", BOTH);
        define(fixture(), "orders", TYPES);

        assertThat(claim("one", LONG).definition().types()).isEqualTo(BOTH);
    }

    @Test
    default void instances_of_the_newest_version_go_first() {
        claim("old", LONG);
        define(fixture(), "orders", BOTH);
        var newer = new Owner("new", BOTH);
        assertThat(log().claim(ORDERS, newer, LONG)).isNull();

        assertThat(log().claim(ORDERS, owner("old"), LONG)).isNull();
        assertThat(log().claim(ORDERS, newer, LONG)).isNotNull();

        log().claim(ORDERS, newer, Duration.ZERO);
        assertThat(log().claim(ORDERS, owner("old"), LONG)).isNotNull();
    }

    @Test
    default void a_new_owner_learns_of_a_death() {
        claim("one", Duration.ofMillis(1));
        var second = await().until(() -> log().claim(ORDERS, owner("other"), LONG), Objects::nonNull);
        log().claim(ORDERS, owner("other"), Duration.ZERO);
        var third = claim("third", LONG);

        assertThat(requireNonNull(second).hasOwnerDied()).isTrue();
        assertThat(third.hasOwnerDied()).isFalse();
    }

    @Test
    default void attempts_at_an_event_are_counted_for_all_owners() {
        var first = claim("one", LONG);
        assertThat(log().beginAttempt(first, 7)).isEqualTo(1);
        log().claim(ORDERS, owner("one"), Duration.ZERO);
        var second = claim("other", LONG);

        assertThat(log().beginAttempt(second, 7)).isEqualTo(2);
        assertThat(log().beginAttempt(second, 8)).isEqualTo(1);
        assertThat(log().beginAttempt(first, 8)).isZero();
    }

    @Test
    default void an_attempt_that_its_process_survives_does_not_count() {
        var lease = claim("one", LONG);
        log().beginAttempt(lease, 7);
        log().endAttempt(lease, 7);

        assertThat(log().beginAttempt(lease, 7)).isEqualTo(1);
    }

    @Test
    default void asking_for_the_open_attempts_counts_none() {
        var first = claim("one", LONG);
        log().beginAttempt(first, 7);
        log().claim(ORDERS, owner("one"), Duration.ZERO);
        var second = claim("other", LONG);

        assertThat(log().openAttempts(first, 7)).isZero();
        assertThat(log().openAttempts(second, 7)).isEqualTo(1);
        assertThat(log().beginAttempt(second, 7)).isEqualTo(2);
        assertThat(log().openAttempts(second, 8)).isZero();
    }

    @Test
    default void a_definition_that_returns_is_the_newest() {
        claim("one", LONG);
        define(fixture(), "orders", BOTH);
        define(fixture(), "orders", Set.of("order.shipped"));

        define(fixture(), "orders", BOTH);

        assertThat(claim("one", LONG).definition().types()).isEqualTo(BOTH);
    }

    @Test
    default void retries_of_a_parked_stream_are_counted_until_a_request() throws SQLException {
        var stream = StreamId.of("order", "4711");
        var parked = new ParkedStream(stream, 3, "no handler", false);
        var lease = claim("one", LONG);
        change(lease, connection -> log().park(connection, ORDERS, parked, "order.shipped"));
        change(lease, connection -> log().beginRetry(connection, ORDERS, stream));
        assertThat(log().parked(ORDERS)).containsExactly(new Parked(parked, "order.shipped", 1));

        fixture().store().projections().retry("orders", stream);

        assertThat(log().parked(ORDERS))
                .containsExactly(new Parked(new ParkedStream(stream, 3, "no handler", true), "order.shipped", 0));
    }
}
