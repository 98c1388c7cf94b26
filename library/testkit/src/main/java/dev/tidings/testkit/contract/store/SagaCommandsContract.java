package dev.tidings.testkit.contract.store;

import static dev.tidings.testkit.contract.store.StoreSteps.transact;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tidings.internal.store.KeptProgress;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.store.OutboxRecord;
import dev.tidings.internal.store.PendingMessage;
import dev.tidings.internal.store.SagaStore;
import dev.tidings.internal.store.SagaStore.Timers;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rules for finding a saga's command in the outbox. The timeout of a step starts when its command has left. */
interface SagaCommandsContract {

    StoreFixture fixture();

    @Test
    default void h29_a_command_waits_until_it_leaves_the_outbox() throws Exception {
        send("subject", "waits");
        assertThat(mayWait("waits")).isTrue();

        var claimant = Claimant.ofAllLanes(fixture());
        claimant.remove(claimant.all().toArray(OutboxRecord[]::new));

        assertThat(mayWait("waits")).isFalse();
    }

    @Test
    default void other_held_rows_delay_no_command() throws Exception {
        send("subject", "held");
        var claimant = Claimant.ofAllLanes(fixture());
        claimant.hold(claimant.all().getFirst(), StoreSteps.LONG, "refused");

        assertThat(mayWait("has left")).isFalse();
    }

    @Test
    default void a_held_command_is_found_by_id_and_source() throws Exception {
        send("subject", "held");
        var claimant = Claimant.ofAllLanes(fixture());
        claimant.hold(claimant.all().getFirst(), StoreSteps.LONG, "refused");

        assertThat(mayWait("held")).isTrue();
        assertThat(mayWait(URI.create("/another"), "held")).isFalse();
    }

    @Test
    default void a_command_between_other_rows_is_found() throws Exception {
        send("subject", "gone", "gone too");
        var claimant = Claimant.ofAllLanes(fixture());
        claimant.remove(claimant.all().toArray(OutboxRecord[]::new));
        send("subject", "first", "between", "last");
        send(StoreSteps.subjectOfAnotherLane("subject"), "new, with a lower id");

        assertThat(mayWait("between")).isTrue();
        assertThat(mayWait("gone too")).isFalse();
    }

    @Test
    default void many_commands_are_found_at_once() throws Exception {
        send("subject", "first", "not asked for", "last");
        var ids = List.of("last", "has left", "first");

        assertThat(whichMayWait("/contract", ids)).containsExactlyInAnyOrder("first", "last");
        assertThat(whichMayWait("/another", ids)).isEmpty();
    }

    @Test
    default void a_change_of_timers_keeps_the_state_and_is_not_logged() throws Exception {
        var first = begun(SagaStatus.RUNNING);
        var second = begun(SagaStatus.COMPENSATING);
        var due = Instant.parse("2026-01-02T03:04:05.000006Z");
        var wanted = List.of(timersOf(second, 0, null), timersOf(first, 0, due));

        assertThat(changeTimers(wanted)).isEqualTo(2);

        assertThat(timers(first, second)).containsExactlyInAnyOrder(timersOf(first, 1, due), timersOf(second, 1, null));
        var after = requireNonNull(fixture().store().sagas().find(second));
        assertThat(after.status()).isEqualTo(SagaStatus.COMPENSATING);
        assertThat(after.state()).isEqualToIgnoringWhitespace("{\"a\":1}");
        assertThat(fixture().store().sagas().log(second)).isEmpty();
    }

    @Test
    default void ended_sagas_and_those_with_a_request_have_no_timers() throws Exception {
        var asked = begun(SagaStatus.RUNNING);
        fixture().store().sagas().request(asked, SagaRequest.CANCEL, "by a person");

        assertThat(timers(asked, begun(SagaStatus.COMPLETED), UUID.randomUUID()))
                .isEmpty();
    }

    @Test
    default void a_change_of_timers_skips_changed_asked_and_locked_sagas() throws Exception {
        var changed = begun(SagaStatus.RUNNING);
        var asked = begun(SagaStatus.RUNNING);
        var locked = begun(SagaStatus.RUNNING);
        var free = begun(SagaStatus.RUNNING);
        changeTimers(List.of(timersOf(changed, 0, null)));
        fixture().store().sagas().request(asked, SagaRequest.CANCEL, "by a person");
        try (var connection = StoreSteps.begin(fixture())) {
            sagaStore().lock(connection, locked);

            var all = Stream.of(changed, asked, locked, free).map(id -> timersOf(id, 0, null));
            assertThat(changeTimers(all.toList())).isEqualTo(1);
            connection.rollback();
        }

        assertThat(timers(changed, locked, free))
                .extracting(Timers::id, Timers::revision)
                .containsExactlyInAnyOrder(tuple(changed, 1L), tuple(locked, 0L), tuple(free, 1L));
        assertThat(sagaStore().due(SagaContract.CONTRACT, 10).ids()).containsExactly(asked);
    }

    private SagaStore sagaStore() {
        return fixture().store().sagaStore();
    }

    private UUID begun(SagaStatus status) throws Exception {
        var id = SagaIds.next();
        var saga =
                new KeptSaga(id, "contract", 1, id.toString(), status, "{\"a\": 1}", KeptProgress.NONE, null, "c", 0);
        transact(fixture(), connection -> sagaStore().begin(connection, saga, null, null));
        return id;
    }

    private static Timers timersOf(UUID id, long revision, @Nullable Instant due) {
        return new Timers(id, SagaContract.CONTRACT.getFirst(), revision, SagaContract.PROGRESS, due);
    }

    private List<Timers> timers(UUID... ids) throws Exception {
        return transact(fixture(), connection -> sagaStore().timers(connection, List.of(ids)));
    }

    private int changeTimers(List<Timers> timers) throws Exception {
        return transact(fixture(), connection -> sagaStore().changeTimers(connection, timers));
    }

    private Set<String> whichMayWait(String source, List<String> ids) throws Exception {
        return transact(fixture(), connection -> sagaStore().whichMayWait(connection, URI.create(source), ids));
    }

    /** Publishes commands. Unlike events, they must reach a queue. */
    private void send(String subject, String... texts) throws Exception {
        var commands = Stream.of(texts)
                .map(text ->
                        new PendingMessage(StoreSteps.message(subject, text).message(), subject, true))
                .toList();
        transact(fixture(), connection -> {
            fixture().store().outbox().outbox().add(connection, commands);
            return true;
        });
    }

    private boolean mayWait(String id) throws Exception {
        return mayWait(URI.create("/contract"), id);
    }

    private boolean mayWait(URI source, String id) throws Exception {
        return transact(fixture(), connection -> fixture().store().sagaStore().mayWait(connection, source, id));
    }
}
