package dev.tidings.postgres.internal.eventstore;

import static dev.tidings.fixtures.store.StoreSteps.begin;
import static dev.tidings.fixtures.store.StoreSteps.meanwhile;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.UnavailableException;
import dev.tidings.eventstore.ProjectionStatus;
import dev.tidings.eventstore.Projections.Differences;
import dev.tidings.eventstore.SwitchResult;
import dev.tidings.eventstore.SwitchResult.Difference;
import dev.tidings.eventstore.SwitchResult.Different;
import dev.tidings.eventstore.SwitchResult.NotReady;
import dev.tidings.eventstore.SwitchResult.Switched;
import dev.tidings.internal.store.ProjectionLog.Registration;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.postgres.fixtures.OneSession;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedSchema;
import dev.tidings.postgres.internal.jdbc.SqlTexts;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The switch between two versions of a read model. No instance runs them: each test sets their positions. */
class VersionSwitchTest {

    private static final Duration LONG = Duration.ofMinutes(5);

    @RegisterExtension
    static final SharedSchema shared = new SharedSchema();

    private OwnSchema schema;

    @BeforeEach
    void registerTwoEqualVersions() throws SQLException {
        schema = shared.get();
        schema.execute("""
            drop schema if exists model cascade;
            create schema model;
            create table model.v1 as select 1 as id, 'old' as dropped;
            create table model.v2 as select 1 as id, 'new' as added;
            create view model.orders as select * from model.v1""");
        for (var version : List.of("v1", "v2"))
            schema.store()
                    .projectionLog()
                    .register(new Registration(
                            version,
                            "orders",
                            2,
                            version.equals("v1"),
                            true,
                            Map.of("model.orders", "model." + version)));
        schema.execute("update {schema}.event_projection set position = {schema}.event_horizon()");
    }

    @Test
    void readers_see_the_new_table_after_a_switch() throws SQLException {
        assertThat(switchToSecond(LONG)).isEqualTo(new Switched());

        assertThat(schema.text("select o::text from model.orders o")).isEqualTo("(1,,new)");
        assertThat(live()).containsExactly("v2");
    }

    @Test
    void different_rows_are_counted_and_refuse_the_switch() throws SQLException {
        schema.execute("insert into model.v1 values (2); insert into model.v2 values (1), (3)");

        assertThat(switchToSecond(LONG)).isEqualTo(new Different(List.of(new Difference("model.orders", 1, 2))));

        assertNothingChanged();
    }

    @Test
    void a_person_may_accept_different_rows() throws SQLException {
        schema.execute("insert into model.v2 values (2)");

        assertThat(schema.store().projections().switchTo("v2", Differences.ACCEPTED, LONG))
                .isEqualTo(new Switched());
    }

    @Test
    void tables_without_a_common_column_are_refused() throws SQLException {
        schema.execute("alter table model.v2 drop column id");

        assertRefused(switchToSecond(LONG), "no column in common");
    }

    @Test
    void a_column_with_another_type_is_refused() throws SQLException {
        schema.execute("alter table model.v2 alter column id type text");

        assertRefused(switchToSecond(LONG), "same type in all versions");
    }

    @Test
    void a_version_far_behind_never_halts_the_live_one() throws SQLException {
        advance("v1", 10_001);

        assertRefused(switchToSecond(LONG), "10001 positions behind");
    }

    @Test
    void a_version_that_nobody_runs_is_refused() throws SQLException {
        advance("v1", 10_000);

        assertRefused(switchToSecond(Duration.ofMillis(1)), "v2 has not reached position");
    }

    @Test
    void the_switch_waits_until_both_versions_have_halted() throws Exception {
        var result = waitingSwitch();

        advance("v2", 5);

        assertThat(result.get()).isEqualTo(new Switched());
    }

    @Test
    void a_parked_stream_is_refused_before_the_halt() throws SQLException {
        advance("v1", 5);
        park();

        assertRefused(switchToSecond(Duration.ofMillis(1)), "has parked streams");
    }

    @Test
    void a_stream_parked_during_the_halt_is_refused() throws Exception {
        var result = waitingSwitch();

        park();
        advance("v2", 5);

        assertRefused(result.get(), "has parked streams");
    }

    @Test
    void a_long_reader_of_the_view_prevents_the_switch() throws SQLException {
        try (var reader = begin(schema);
                var statement = reader.createStatement()) {
            statement.execute("select from model.orders");
            var result = meanwhile(() -> switchToSecond(LONG));

            await().until(result::isDone);
            assertRefused(result.join(), "A transaction is still reading");
        }
    }

    @Test
    void a_missing_view_is_refused_with_the_remedy() throws SQLException {
        schema.execute("drop view model.orders");

        assertThat(switchToSecond(LONG)).asString().contains("Check that the view and the table exist");
        assertThat(live()).containsExactly("v1");
    }

    @Test
    void a_view_keeps_its_security_options() throws SQLException {
        schema.execute("alter view model.orders set (security_invoker = true, security_barrier = true)");

        assertThat(switchToSecond(LONG)).isEqualTo(new Switched());

        assertThat(schema.text("select reloptions from pg_class where oid = 'model.orders'::regclass"))
                .contains("security_invoker=true", "security_barrier=true");
    }

    @Test
    void a_batch_of_a_third_version_delays_nothing() throws SQLException {
        schema.store().projectionLog().register(new Registration("v3", "orders", 1, false, true, Map.of()));
        try (var batch = batchOf("v3")) {
            assertThat(switchToSecond(LONG)).isEqualTo(new Switched());
            batch.rollback();
        }
    }

    @Test
    void an_endless_batch_prevents_the_switch() throws Exception {
        try (var batch = batchOf("v2")) {
            var result = meanwhile(() -> switchToSecond(Duration.ofMillis(100)));

            await().until(result::isDone);
            assertRefused(result.get(), "A batch of the projection is still running");
            batch.rollback();
        }
    }

    @Test
    void a_halt_that_another_switch_ends_is_noticed() throws Exception {
        var result = waitingSwitch();

        schema.execute("update {schema}.event_projection set halts_at = null");

        await().until(result::isDone);
        assertRefused(result.get(), "changed in the meantime");
    }

    @Test
    void a_committed_switch_needs_the_database_no_more() throws SQLException {
        try (var session = new OneSession()) {
            session.answer("getAutoCommit", () -> {
                if (live().contains("v2")) throw new SQLException("connection lost", "08006");
                return true;
            });

            assertThat(switchOn(session)).isEqualTo(new Switched());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void each_transaction_of_a_switch_ends_when_frozen(boolean isRefused) throws SQLException {
        if (isRefused) schema.execute("delete from model.v2");
        try (var session = new OneSession()) {
            var limits = new ArrayList<String>();
            session.answer(
                    "commit",
                    () -> limits.addAll(
                            SqlTexts.strings(session.connection(), "show idle_in_transaction_session_timeout")));

            switchOn(session);

            assertThat(limits).containsExactly("10s", "10s");
        }
    }

    @Test
    void an_outage_is_not_blamed_on_the_view() throws SQLException {
        try (var session = new OneSession()) {
            session.answer("createStatement", () -> {
                throw new SQLException("connection lost", "08006");
            });

            assertThatThrownBy(() -> switchOn(session)).isInstanceOf(UnavailableException.class);
        }
        assertNothingChanged();
    }

    private SwitchResult switchOn(OneSession session) {
        return PostgresStore.of(session.pool(), schema.name())
                .parts()
                .projections()
                .switchTo("v2", Differences.REFUSED, LONG);
    }

    private Connection batchOf(String version) throws SQLException {
        var batch = begin(schema);
        SqlTexts.strings(
                batch, "select name from " + schema.name() + ".event_projection where name = ? for update", version);
        return batch;
    }

    /** Begins a switch that waits for five more positions of the new version. */
    private CompletableFuture<SwitchResult> waitingSwitch() throws SQLException {
        advance("v1", 5);
        var result = meanwhile(() -> switchToSecond(LONG));
        await().until(() -> result.isDone() || haltedShards() == 4);
        assertThat(result).isNotDone();
        return result;
    }

    private SwitchResult switchToSecond(Duration atMost) {
        return schema.store().projections().switchTo("v2", Differences.REFUSED, atMost);
    }

    private void advance(String version, int by) throws SQLException {
        schema.execute("update {schema}.event_projection set position = position + %d where name = '%s'"
                .formatted(by, version));
    }

    private void park() throws SQLException {
        schema.execute("insert into {schema}.event_parked values ('v2', 0, 'order', '1', 1, 'broken', false)");
    }

    private void assertRefused(SwitchResult result, String why) throws SQLException {
        assertThat(result)
                .isInstanceOfSatisfying(
                        NotReady.class, refusal -> assertThat(refusal.why()).contains(why));
        assertNothingChanged();
    }

    private void assertNothingChanged() throws SQLException {
        assertThat(schema.text("select o::text from model.orders o where id = 1"))
                .isEqualTo("(1,old)");
        assertThat(live()).containsExactly("v1");
        assertThat(haltedShards()).isZero();
    }

    private int haltedShards() throws SQLException {
        return Integer.parseInt(schema.text("select count(halts_at) from {schema}.event_projection"));
    }

    private List<String> live() {
        return schema.store().projections().list().stream()
                .filter(ProjectionStatus::isLive)
                .map(ProjectionStatus::name)
                .toList();
    }
}
