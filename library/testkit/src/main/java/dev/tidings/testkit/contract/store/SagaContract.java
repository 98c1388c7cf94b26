package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.begin;
import static dev.tidings.testkit.contract.store.StoreSteps.eventually;
import static dev.tidings.testkit.contract.store.StoreSteps.forAWhile;
import static dev.tidings.testkit.contract.store.StoreSteps.meanwhile;
import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tidings.internal.store.KeptProgress;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaStore.Definition;
import dev.tidings.internal.store.SagaStore.Entry;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import dev.tidings.saga.Sagas.SagaFilter;
import dev.tidings.saga.Sagas.SagaTransition;
import dev.tidings.saga.Sagas.SagaView;
import dev.tidings.saga.Sagas.StepView;
import dev.tidings.saga.StepPhase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rules for sagas: one instance per key, and one transaction at a time. */
interface SagaContract {

    /** A progress with every component set. */
    KeptProgress PROGRESS = new KeptProgress(
            true,
            Instant.parse("2026-12-24T12:00:00.123456Z"),
            "declined",
            "the bank keeps the money",
            List.of(
                    new KeptProgress.Step("goods", "DONE", 1, 0, 0, false, true, null, null, null, false),
                    new KeptProgress.Step(
                            "money",
                            "COMPENSATING",
                            3,
                            2,
                            1,
                            true,
                            true,
                            Instant.parse("2026-12-23T12:00:00Z"),
                            "REPLY",
                            Instant.parse("2026-12-23T12:00:10Z"),
                            true)));

    List<Definition> CONTRACT = List.of(new Definition("contract", 1));

    StoreFixture fixture();

    @Test
    default void a_key_has_one_instance() throws Exception {
        var first = fresh("key");
        var second = fresh("key");

        assertThat(begun(first)).isTrue();
        assertThat(begun(second)).as("of the same key").isFalse();

        assertThat(requireNonNull(fixture().store().sagas().find("contract", "key"))
                        .id())
                .isEqualTo(first.id());
        assertThat(fixture().store().sagas().find(second.id())).isNull();
    }

    @Test
    default void a_start_waits_for_another_with_its_key() throws Exception {
        try (var connection = begin(fixture())) {
            assertThat(beginning(connection, fresh("key"))).isTrue();
            var other = meanwhile(() -> begun(fresh("key")));
            forAWhile().until(() -> !other.isDone());

            connection.commit();

            assertThat(other.join()).isFalse();
        }
    }

    @Test
    default void a_rolled_back_saga_does_not_exist() throws Exception {
        try (var connection = begin(fixture())) {
            beginning(connection, fresh("key"));
            connection.rollback();
        }

        assertThat(fixture().store().sagas().find("contract", "key")).isNull();
        assertThat(begun(fresh("key"))).isTrue();
    }

    @Test
    default void a_saga_can_begin_and_end_in_one_transaction() throws Exception {
        var saga = fresh("key");
        transact(fixture(), connection -> {
            store().begin(connection, saga, null, null);
            return store().change(connection, completed(saga), new Entry("begun", null, null, "all at once"));
        });

        assertThat(locked(saga.id()).saga().status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(fixture().store().sagas().log(saga.id())).singleElement().satisfies(only -> {
            assertThat(only.from()).isNull();
            assertThat(only.steps()).isEqualTo("all at once");
        });
    }

    @Test
    default void a_stored_saga_comes_back_unchanged() throws Exception {
        var due = Instant.now().plusSeconds(100).truncatedTo(ChronoUnit.MICROS);
        var saga = kept(UUID.randomUUID(), "key", SagaStatus.STUCK, "no reason", due);
        begun(saga);

        var locked = locked(saga.id());

        assertThat(locked.saga()).isEqualTo(saga);
        assertThat(locked.asked()).isNull();
        var view = requireNonNull(fixture().store().sagas().find(saga.id()));
        assertThat(view.status()).isEqualTo(SagaStatus.STUCK);
        assertThat(view.reason()).isEqualTo("no reason");
        assertThat(view.due()).isEqualTo(due);
        assertThat(view.steps()).isEmpty();
    }

    @Test
    default void a_change_affects_only_its_own_saga() throws Exception {
        var saga = fresh("key");
        var other = fresh("other");
        begun(saga);
        begun(other);
        var due = Instant.now().plusSeconds(100).truncatedTo(ChronoUnit.MICROS);
        var after = new KeptSaga(
                saga.id(), "contract", 1, "key", SagaStatus.STUCK, "{\"b\": 2}", PROGRESS, due, "correlation", 0);

        changed(after, entry("stuck"));

        assertThat(locked(saga.id()).saga()).isEqualTo(after.revised());
        var sagas = fixture().store().sagas();
        assertThat(sagas.log(saga.id()).getLast().changed()).contains("b");
        var view = requireNonNull(sagas.find(saga.id()));
        assertThat(view.reason()).isEqualTo("declined; the bank keeps the money");
        assertThat(view.steps())
                .extracting(StepView::name, StepView::phase, StepView::attempt)
                .containsExactly(tuple("goods", StepPhase.DONE, 1), tuple("money", StepPhase.COMPENSATING, 3));
        assertThat(view.changed())
                .isAfterOrEqualTo(sagas.log(saga.id()).getFirst().at())
                .isAfter(view.begun());
        assertThat(locked(other.id()).saga()).isEqualTo(other);
        assertThat(sagas.log(other.id())).extracting(SagaTransition::cause).containsExactly("begun");
    }

    @Test
    default void a_missing_saga_cannot_be_locked() throws Exception {
        boolean there = transact(fixture(), connection -> store().lock(connection, UUID.randomUUID()) != null);

        assertThat(there).isFalse();
    }

    @Test
    default void a_lock_waits_and_sees_the_previous_change() throws Exception {
        var saga = fresh("key");
        begun(saga);
        try (var connection = begin(fixture())) {
            store().lock(connection, saga.id());
            var other = meanwhile(() -> locked(saga.id()));
            forAWhile().until(() -> !other.isDone());

            assertThat(store().change(connection, completed(saga), entry("done")))
                    .isTrue();
            connection.commit();

            assertThat(other.join().saga().status()).isEqualTo(SagaStatus.COMPLETED);
            assertThat(other.join().saga().revision()).isEqualTo(1);
        }
    }

    @Test
    default void a_rolled_back_change_has_no_effect() throws Exception {
        var saga = fresh("key");
        begun(saga);
        try (var connection = begin(fixture())) {
            store().lock(connection, saga.id());
            store().change(connection, completed(saga), entry("done"));
            connection.rollback();
        }

        assertThat(locked(saga.id()).saga()).isEqualTo(saga);
        assertThat(fixture().store().sagas().log(saga.id())).hasSize(1);
    }

    @Test
    default void an_outdated_revision_is_not_written() throws Exception {
        var saga = fresh("key");
        begun(saga);
        changed(saga, entry("first"));

        assertThat(changed(saga, entry("second"))).isFalse();

        assertThat(fixture().store().sagas().log(saga.id()))
                .extracting(SagaTransition::cause)
                .containsExactly("begun", "first");
    }

    @Test
    default void the_log_contains_each_transition_in_order() throws Exception {
        var saga = fresh("key");
        begun(saga);
        changed(completed(saga), new Entry("reply", "id-7", SagaStatus.RUNNING, "step: RUNNING → DONE"));

        var log = fixture().store().sagas().log(saga.id());

        assertThat(log).extracting(SagaTransition::cause).containsExactly("begun", "reply");
        assertThat(log.getFirst().from()).isNull();
        var last = log.getLast();
        assertThat(last.causeId()).isEqualTo("id-7");
        assertThat(last.from()).isEqualTo(SagaStatus.RUNNING);
        assertThat(last.to()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(last.steps()).isEqualTo("step: RUNNING → DONE");
        assertThat(last.changed()).as("the state did not change").isNull();
        assertThat(last.at()).isAfterOrEqualTo(log.getFirst().at());
    }

    @Test
    default void a_change_without_an_entry_is_not_logged() throws Exception {
        var saga = fresh("key");
        begun(saga);

        assertThat(changed(saga, null)).isTrue();

        assertThat(fixture().store().sagas().log(saga.id())).hasSize(1);
    }

    @Test
    default void due_sagas_are_listed_by_name_and_age() throws Exception {
        var now = Instant.now();
        var late = due("late", now.minusSeconds(60));
        var later = due("later", now.minusSeconds(90));
        due("next", now.plus(Duration.ofHours(1)));

        var due = store().due(CONTRACT, 10);

        assertThat(due.ids()).containsExactly(later, late);
        assertThat(due.now()).isBetween(now.minusSeconds(60), now.plusSeconds(60));
        assertThat(due.untilNext()).isBetween(Duration.ofMinutes(58), Duration.ofMinutes(62));
        assertThat(store().due(CONTRACT, 1).ids()).containsExactly(later);
        assertThat(store().due(List.of(new Definition("contract", 2), new Definition("another", 1)), 10)
                        .ids())
                .isEmpty();
    }

    @Test
    default void a_changed_saga_is_due_by_its_new_time() throws Exception {
        var id = due("key", Instant.now().plusSeconds(100));
        changed(dueThen(id, Instant.now().minusSeconds(1)), null);
        assertThat(store().due(CONTRACT, 10).ids()).containsExactly(id);

        changed(dueThen(id, Instant.now().plusSeconds(100)), null);

        assertThat(store().due(CONTRACT, 10).ids()).isEmpty();
        assertThat(store().due(CONTRACT, 10).untilNext()).isLessThanOrEqualTo(Duration.ofSeconds(100));
    }

    @Test
    default void a_postponed_saga_is_due_later() throws Exception {
        var id = due("key", Instant.now().minusSeconds(60));

        store().putOff(id, StoreSteps.LONG, "no");

        assertThat(store().due(CONTRACT, 10).ids()).isEmpty();
        store().putOff(id, StoreSteps.SHORT, "no");
        eventually().until(() -> store().due(CONTRACT, 10).ids().contains(id));
    }

    @Test
    default void repeated_failures_postpone_a_saga_for_longer() throws Exception {
        var id = due("key", Instant.now().minusSeconds(60));
        for (int time = 0; time < 8; time++) store().putOff(id, Duration.ofMinutes(1), "no " + time);

        var failing = requireNonNull(view(id).failing());

        assertThat(failing.times()).isEqualTo(8);
        assertThat(failing.why()).isEqualTo("no 7");
        assertThat(view(id).due())
                .isBetween(
                        failing.last().plus(Duration.ofMinutes(63)),
                        failing.last().plus(Duration.ofMinutes(65)));

        changed(locked(id).saga(), null);

        assertThat(view(id).failing()).isNull();
    }

    @Test
    default void due_work_names_a_saga_that_is_due_soon() throws Exception {
        var unused = due("soon", Instant.now().plusSeconds(600));

        assertThat(fixture()
                        .store()
                        .dueWork()
                        .find(Set.of(), Set.copyOf(CONTRACT), Duration.ofHours(1))
                        .sagas())
                .isTrue();
    }

    private SagaView view(UUID id) throws SQLException {
        return requireNonNull(fixture().store().sagas().find(id));
    }

    @Test
    default void an_ended_saga_is_not_postponed() throws Exception {
        var ended = kept(UUID.randomUUID(), "key", SagaStatus.COMPLETED, null, null);
        begun(ended);

        store().putOff(ended.id(), Duration.ZERO, "no");

        assertThat(store().due(CONTRACT, 10).ids()).isEmpty();
    }

    @Test
    default void an_ended_saga_with_a_request_is_postponed() throws Exception {
        var saga = fresh("key");
        begun(saga);
        assertThat(fixture().store().sagas().request(saga.id(), SagaRequest.CANCEL, "too late"))
                .isTrue();
        changed(completed(saga), entry("done"));
        assertThat(store().due(CONTRACT, 10).ids()).containsExactly(saga.id());

        store().putOff(saga.id(), Duration.ofHours(1), "no");

        assertThat(store().due(CONTRACT, 10).ids()).isEmpty();
        assertThat(locked(saga.id()).asked()).isNotNull();
    }

    @Test
    default void a_request_makes_a_saga_due_until_applied() throws Exception {
        var saga = kept(UUID.randomUUID(), "key", SagaStatus.RUNNING, null, null);
        begun(saga);

        assertThat(fixture().store().sagas().request(saga.id(), SagaRequest.CANCEL, "by a person"))
                .isTrue();

        assertThat(store().due(CONTRACT, 10).ids()).containsExactly(saga.id());
        assertThat(locked(saga.id()).asked()).isEqualTo(new SagaStore.Asked(SagaRequest.CANCEL, "by a person"));
        var due = Instant.now().plusSeconds(100).truncatedTo(ChronoUnit.MICROS);
        changed(kept(saga.id(), "key", SagaStatus.RUNNING, null, due), entry("a reply"));
        assertThat(locked(saga.id()).asked())
                .as("a reply does not apply the request")
                .isNotNull();
        assertThat(store().due(CONTRACT, 10).ids()).containsExactly(saga.id());

        var heard = locked(saga.id()).saga();
        StoreSteps.InTransaction<Boolean> apply =
                connection -> store().applyRequest(connection, heard.dueAt(due), entry("cancelled"));
        assertThat(transact(fixture(), apply)).isTrue();
        assertThat(transact(fixture(), apply)).as("with a stale revision").isFalse();

        assertThat(locked(saga.id()).asked()).isNull();
        assertThat(store().due(CONTRACT, 10).ids()).isEmpty();
    }

    @Test
    default void a_lock_without_waiting_skips_locked_sagas() throws Exception {
        var saga = fresh("key");
        begun(saga);
        try (var connection = begin(fixture())) {
            store().lock(connection, saga.id());

            assertThat(isFree(saga.id())).isFalse();
            connection.rollback();
        }
        assertThat(isFree(saga.id())).isTrue();
        assertThat(isFree(UUID.randomUUID())).isFalse();
    }

    @Test
    default void a_lock_of_several_sagas_skips_locked_and_missing_ones() throws Exception {
        var taken = fresh("taken");
        var free = fresh("free");
        begun(taken);
        begun(free);
        try (var one = begin(fixture());
                var other = begin(fixture())) {
            store().lock(one, taken.id());

            var locked = store().lockAllFree(other, List.of(taken.id(), UUID.randomUUID(), free.id()));

            assertThat(locked).extracting(each -> each.saga().id()).containsExactly(free.id());
            assertThat(isFree(free.id())).isFalse();
            one.rollback();
            other.rollback();
        }
    }

    private boolean isFree(UUID id) throws Exception {
        return transact(fixture(), connection -> store().lockIfFree(connection, id) != null);
    }

    @Test
    default void a_request_during_a_change_is_not_lost() throws Exception {
        var saga = fresh("key");
        begun(saga);
        try (var connection = begin(fixture())) {
            store().lock(connection, saga.id());
            var asking = meanwhile(() -> fixture().store().sagas().request(saga.id(), SagaRequest.RETRY, "now"));
            forAWhile().until(() -> !asking.isDone());
            store().change(connection, saga, entry("went on"));
            connection.commit();

            assertThat(asking.join()).isTrue();
        }
        assertThat(locked(saga.id()).asked()).isEqualTo(new SagaStore.Asked(SagaRequest.RETRY, "now"));
    }

    @Test
    default void requests_that_cannot_apply_are_refused() throws Exception {
        var ended = kept(UUID.randomUUID(), "ended", SagaStatus.COMPLETED, null, null);
        var running = fresh("running");
        begun(ended);
        begun(running);
        var sagas = fixture().store().sagas();

        assertThat(sagas.request(ended.id(), SagaRequest.CANCEL, "late")).isFalse();
        assertThat(sagas.request(running.id(), SagaRequest.RESUME, "not stuck")).isFalse();
        assertThat(sagas.request(UUID.randomUUID(), SagaRequest.CANCEL, "unknown"))
                .isFalse();
    }

    @Test
    default void unfinished_sagas_are_counted_by_version() throws Exception {
        begun(fresh("first"));
        begun(kept(UUID.randomUUID(), "stuck", SagaStatus.STUCK, "why", null));
        begun(kept(UUID.randomUUID(), "ended", SagaStatus.COMPENSATED, "why", null));

        for (int version : List.of(10, 9)) begun(ofVersion("another", version));

        assertThat(store().unended())
                .containsExactly(
                        new SagaStore.Unended("another", 9, 1),
                        new SagaStore.Unended("another", 10, 1),
                        new SagaStore.Unended("contract", 1, 2));
    }

    /** A store may continue its search where the last one ended. It must not skip this saga for good. */
    @Test
    default void a_saga_committed_late_still_becomes_due() throws Exception {
        var store = store();
        var saga = kept(
                UUID.randomUUID(),
                "late",
                SagaStatus.RUNNING,
                null,
                Instant.now().truncatedTo(ChronoUnit.MICROS));
        try (var connection = begin(fixture())) {
            assertThat(beginning(connection, saga)).isTrue();
            var since = Instant.now();
            eventually()
                    .until(() -> store.due(CONTRACT, 10).ids().isEmpty()
                            && Instant.now().isAfter(since.plusSeconds(3)));
            connection.commit();
        }

        eventually().until(() -> store.due(CONTRACT, 10).ids().contains(saga.id()));
    }

    @Test
    default void samples_are_the_oldest_and_newest_unfinished_sagas() throws Exception {
        var all = new ArrayList<KeptSaga>();
        for (int i = 0; i < 6; i++) {
            all.add(fresh("key" + i));
            begun(all.get(i));
        }
        begun(ofVersion("contract", 2));
        begun(ofVersion("another", 1));
        for (int ended : List.of(0, 5)) changed(completed(all.get(ended)), entry("done"));

        assertThat(store().samples(CONTRACT.getFirst(), 1)).containsExactlyInAnyOrder(all.get(1), all.get(4));
        assertThat(Set.copyOf(store().samples(CONTRACT.getFirst(), 10))).isEqualTo(Set.copyOf(all.subList(1, 5)));
        assertThat(store().samples(new Definition("contract", 3), 10)).isEmpty();
    }

    @Test
    default void sagas_are_listed_newest_first() throws Exception {
        var first = fresh("first");
        begun(first);
        begun(fresh("second"));
        changed(completed(first), entry("done"));
        var sagas = fixture().store().sagas();

        assertThat(sagas.list(SagaFilter.ALL, 10))
                .extracting(view -> view.key())
                .containsExactly("second", "first");
        assertThat(sagas.list(SagaFilter.ALL, 1)).hasSize(1);
        assertThat(sagas.list(new SagaFilter("contract", SagaStatus.COMPLETED), 10))
                .extracting(view -> view.key())
                .containsExactly("first");
        assertThat(sagas.list(new SagaFilter("another", null), 10)).isEmpty();
    }

    private UUID due(String key, Instant due) throws Exception {
        var saga = kept(UUID.randomUUID(), key, SagaStatus.RUNNING, null, due.truncatedTo(ChronoUnit.MICROS));
        begun(saga);
        return saga.id();
    }

    /** Returns the stored saga with another due time. */
    private KeptSaga dueThen(UUID id, Instant due) throws Exception {
        return locked(id).saga().dueAt(due.truncatedTo(ChronoUnit.MICROS));
    }

    private static KeptSaga fresh(String key) {
        return kept(SagaIds.next(), key, SagaStatus.RUNNING, null, null);
    }

    private static KeptSaga ofVersion(String name, int version) {
        var key = "of version " + version;
        return new KeptSaga(
                SagaIds.next(),
                name,
                version,
                key,
                SagaStatus.RUNNING,
                "{}",
                KeptProgress.NONE,
                null,
                "correlation",
                0);
    }

    private static KeptSaga completed(KeptSaga saga) {
        return kept(saga.id(), saga.key(), SagaStatus.COMPLETED, null, null);
    }

    private static KeptSaga kept(
            UUID id, String key, SagaStatus status, @Nullable String reason, @Nullable Instant due) {
        return new KeptSaga(id, "contract", 1, key, status, "{\"a\": 1}", stuckFor(reason), due, "correlation", 0);
    }

    private static KeptProgress stuckFor(@Nullable String reason) {
        return new KeptProgress(false, null, null, reason, List.of());
    }

    private static Entry entry(String cause) {
        return new Entry(cause, null, SagaStatus.RUNNING, "");
    }

    private boolean begun(KeptSaga saga) throws Exception {
        return transact(fixture(), connection -> beginning(connection, saga));
    }

    private boolean beginning(Connection connection, KeptSaga saga) throws SQLException {
        return store().begin(connection, saga, new Entry("begun", null, null, ""), null);
    }

    private boolean changed(KeptSaga saga, @Nullable Entry entry) throws Exception {
        return transact(fixture(), connection -> store().change(connection, saga, entry));
    }

    private SagaStore.Locked locked(UUID id) throws Exception {
        return transact(fixture(), connection -> requireNonNull(store().lock(connection, id)));
    }

    private SagaStore store() {
        return fixture().store().sagaStore();
    }
}
