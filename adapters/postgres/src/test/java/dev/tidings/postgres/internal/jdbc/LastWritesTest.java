package dev.tidings.postgres.internal.jdbc;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.StoreException;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.UnconfirmedException;
import dev.tidings.internal.store.Answers;
import dev.tidings.internal.store.InboxKey;
import dev.tidings.internal.store.KeptSaga;
import dev.tidings.internal.transaction.LastWrites;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.Moved;
import dev.tidings.postgres.fixtures.OrderServices;
import dev.tidings.postgres.fixtures.Orders.Placed;
import dev.tidings.postgres.fixtures.UncertainCommits;
import dev.tidings.postgres.fixtures.World;
import java.net.URI;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tidings sends its own writes with the commit. If one of them fails, the commit does not run. */
@Tag("faults")
class LastWritesTest {

    private static final String QUEUE = "moves.queue";

    @RegisterExtension
    final World world = new World();

    @ParameterizedTest
    @CsvSource({
        "autosave, never, 1",
        "autosave, never, 20",
        "reWriteBatchedInserts, true, 20",
        "prepareThreshold, 0, 1",
        "autosave, always, 1",
        "autosave, conservative, 1",
        "preferQueryMode, simple, 1"
    })
    void a_copy_that_commits_first_undoes_the_handler_and_its_messages(String option, String value, int published) {
        var store = PostgresStore.of(world.pool(pool -> pool.addDataSourceProperty(option, value)), world.schema());
        var calls = new AtomicInteger();
        var tidings = world.start(application -> application
                .store(store)
                .types(Placed.class)
                .subscribe(Subscription.of("orders.queue")
                        .on(
                                Placed.class,
                                (message, tx) -> world.effect(
                                        tx::connection, message.data().order(), "any")))
                .subscribe(Subscription.of(QUEUE).on(Moved.class, (message, tx) -> {
                    var thing = message.data().thing();
                    calls.incrementAndGet();
                    world.effect(tx::connection, thing, "any");
                    for (int i = 0; i < published; i++) tx.publish(new Placed("for " + thing, i, false));
                    if (thing.equals("copied"))
                        store.parts()
                                .transactions()
                                .call(other -> store.parts()
                                        .inbox()
                                        .add(other.get(), List.of(InboxKey.of(QUEUE, message)), Map.of()));
                })));

        tidings.publisher().publishAll(List.of(new Moved("copied", 1), new Moved("chair", 1)));

        await().until(() ->
                world.effects("for chair") == published && world.broker().unsettled(QUEUE) == 0);
        await().until(() -> world.outboxDepth() == 0 && world.broker().unsettled("orders.queue") == 0);
        assertThat(calls).hasValue(2);
        assertThat(world.texts("select distinct id from {schema}.effect")).containsOnly("chair", "for chair");
        assertThat(world.count("select count(*) from {schema}.unhandled")).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void a_row_that_the_outbox_refuses_fails_the_transaction_and_is_named(int events) throws SQLException {
        world.execute("alter table {schema}.outbox add check (subject <> 'chair')");
        var tidings = world.start(application -> application.types(Moved.class));

        assertThatThrownBy(() -> move(tidings, events))
                .isInstanceOf(StoreException.class)
                .hasMessageContainingAll("thing.moved", "cannot be stored in the outbox");
        assertThat(world.effects("chair")).isZero();
    }

    @Test
    void a_full_disk_at_a_write_leaves_no_doubt_about_the_commit() throws SQLException {
        world.execute("""
            create function {schema}.full() returns trigger language plpgsql as $$ begin raise disk_full; end $$;
            create trigger full_disk before insert on {schema}.outbox for each row execute function {schema}.full()""");
        var tidings = world.start(application -> application.types(Moved.class));

        assertThatThrownBy(() -> move(tidings, 1))
                .isInstanceOf(UnavailableException.class)
                .isNotInstanceOf(UnconfirmedException.class);
        assertThat(world.effects("chair")).isZero();
    }

    @Test
    void a_constraint_that_fails_at_the_commit_is_not_blamed_on_the_outbox() throws SQLException {
        world.execute("alter table {schema}.effect add unique (id) deferrable initially deferred");
        var tidings = world.start(application -> application.types(Moved.class));
        move(tidings, 1);

        assertThatThrownBy(() -> move(tidings, 1))
                .hasMessageNotContaining("outbox")
                .hasStackTraceContaining("effect_id_key");
        assertThat(world.effects("chair")).isOne();
    }

    @Test
    void a_wrapper_of_the_pool_still_sees_the_commit() {
        var commits = new UncertainCommits(world.dataSource());
        var store = PostgresStore.of(commits.dataSource(), world.schema());
        var tidings = world.start(application ->
                application.transactions(store.parts().transactions()).types(Moved.class));
        commits.loseNext(1);

        assertThatThrownBy(() -> move(tidings, 1)).isInstanceOf(UnconfirmedException.class);
    }

    @Test
    void a_stale_revision_of_a_saga_keeps_the_commit_from_running() throws Exception {
        var orders = new OrderServices(world).orders();
        OrderServices.place(orders, "order", 1);
        await().until(() -> world.count("select count(*) from {schema}.saga") == 1);
        var store = world.store();
        var id = UUID.fromString(world.text("select id::text from {schema}.saga"));
        KeptSaga stale = store.transactions()
                .call(tx -> Objects.requireNonNull(store.sagaStore().lock(tx.get(), id))
                        .saga());
        world.execute("update {schema}.saga set revision = revision + 1");

        assertThatThrownBy(() -> store.transactions().call(tx -> {
                    world.effect(tx, "step", "any");
                    return LastWrites.held(tx.get(), () -> store.sagaStore().change(tx.get(), stale, null));
                }))
                .hasStackTraceContaining("changed by another transaction");
        assertThat(world.effects("step")).isZero();
    }

    @Test
    void a_write_that_fails_in_the_client_keeps_the_commit_from_running_even_if_the_work_goes_on() {
        var store = world.store();
        var unstorable = Answers.Entry.EMPTY.done(new Answers.Answer("done", "{\"note\":\"\\u0000\"}"));

        assertThatThrownBy(() -> store.transactions().call(tx -> {
                    world.effect(tx, "step", "any");
                    LastWrites.held(tx.get(), () -> {
                        store.answers().keep(tx.get(), "saga", "step", unstorable);
                        return true;
                    });
                    assertThatThrownBy(() -> world.effect(tx, "next", "any")).hasMessageContaining("NUL");
                    return true;
                }))
                .hasMessageContaining("Nothing was committed");
        assertThat(world.effects("step")).isZero();
    }

    @Test
    void a_write_that_the_driver_refuses_is_no_failure_of_the_commit() {
        var store = world.store();
        var key = new InboxKey(QUEUE, URI.create("urn:tidings:test"), "any", Instant.now());

        assertThatThrownBy(() -> store.transactions().call(tx -> {
                    store.inbox().add(tx.get(), List.of(key), Map.of());
                    return LastWrites.held(tx.get(), () -> {
                        requireNonNull(HeldWrites.of(tx.get()))
                                .add("select ?", (statement, before) -> before, () -> "unbound");
                        return true;
                    });
                }))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_rollback_to_a_savepoint_drops_the_writes_since_then() throws Exception {
        var store = world.store();

        store.transactions().call(tx -> {
            world.effect(tx, "step", "any");
            var before = tx.get().setSavepoint();
            LastWrites.held(tx.get(), () -> {
                store.answers()
                        .keep(tx.get(), "saga", "step", Answers.Entry.EMPTY.done(new Answers.Answer("done", "{}")));
                return true;
            });
            tx.get().rollback(before);
            return true;
        });

        assertThat(world.effects("step")).isEqualTo(1);
        assertThat(world.count("select count(*) from {schema}.saga_participation"))
                .isZero();
    }

    /** The key in the inbox makes the transaction repeatable, as that of a handler is. */
    private void move(Tidings tidings, int events) {
        var key = new InboxKey(
                QUEUE, URI.create("urn:tidings:test"), UUID.randomUUID().toString(), Instant.now());
        tidings.inTransaction(tx -> {
            world.store().inbox().add(tx.connection(), List.of(key), Map.of());
            world.effect(tx::connection, "chair", "any");
            for (int i = 0; i < events; i++) tx.publish(new Moved("chair", i));
        });
    }
}
