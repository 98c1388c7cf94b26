package dev.tidings.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.internal.store.KeptProgress;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaWaits.Declared;
import dev.tidings.saga.SagaStatus;
import dev.tidings.testkit.contract.store.Claimant;
import dev.tidings.testkit.contract.store.StoreContract;
import dev.tidings.testkit.contract.store.StoreFixture;
import dev.tidings.testkit.contract.store.StoreSteps;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class InMemoryStoreTest implements StoreContract {

    private final InMemoryStore store = InMemoryStore.create();

    @Override
    public StoreFixture fixture() {
        return store;
    }

    @Test
    void without_a_transaction_each_write_commits_by_itself() throws Exception {
        try (var connection = store.dataSource().getConnection()) {
            StoreSteps.add(store, connection, "ada", "stored");

            assertThat(Claimant.ofAllLanes(store).all()).hasSize(1);
        }
    }

    @Test
    void a_closed_connection_rolls_back_and_refuses_writes() throws Exception {
        var connection = StoreSteps.begin(store);
        StoreSteps.add(store, connection, "ada", "given up");
        connection.close();
        connection.close();

        assertThat(connection.isClosed()).isTrue();
        assertThat(Claimant.ofAllLanes(store).all()).isEmpty();
        assertThatThrownBy(() -> StoreSteps.add(store, connection, "ada", "late"))
                .isInstanceOf(SQLException.class);
    }

    @Test
    void a_deadlock_is_reported_to_one_transaction() throws Exception {
        var keys = List.of(StoreSteps.key(), StoreSteps.key());
        try (var first = StoreSteps.begin(store);
                var second = StoreSteps.begin(store)) {
            store.inbox().add(first, List.of(keys.get(0)));
            store.inbox().add(second, List.of(keys.get(1)));
            var waiting = StoreSteps.meanwhile(() -> store.inbox().add(first, List.of(keys.get(1))));
            StoreSteps.forAWhile().until(() -> !waiting.isDone());

            assertThatThrownBy(() -> store.inbox().add(second, List.of(keys.get(0))))
                    .isInstanceOfSatisfying(
                            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40P01"));
            second.rollback();

            assertThat(waiting.join()).isTrue();
        }
    }

    @Test
    void a_silent_version_stays_in_use_for_a_minute_or_while_it_has_sagas() throws Exception {
        var now = new AtomicReference<>(Instant.EPOCH);
        var timed = InMemoryStore.create(now::get);
        var waits = timed.sagaWaits();
        for (int version : List.of(2, 3))
            waits.announce(List.of(new Declared("order", version, "review", List.of("approved"))));
        var saga = new KeptSaga(
                UUID.randomUUID(), "order", 2, "key", SagaStatus.RUNNING, "{}", KeptProgress.NONE, null, "c", 0);
        try (var connection = timed.dataSource().getConnection()) {
            timed.sagaStore().begin(connection, saga, null, null);

            now.set(Instant.ofEpochSecond(59));
            assertThat(waits.newestVersion("order")).isEqualTo(3);
            now.set(Instant.ofEpochSecond(60));
            assertThat(waits.newestVersion("order")).isEqualTo(2);
        }
    }

    @Test
    void a_connection_has_no_statements() throws Exception {
        try (var connection = store.dataSource().getConnection()) {
            assertThatThrownBy(() -> connection.prepareStatement("select 1"))
                    .isInstanceOf(SQLFeatureNotSupportedException.class);
        }
    }
}
