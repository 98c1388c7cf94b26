package dev.tidings.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.fixtures.store.StoreSteps;
import dev.tidings.postgres.fixtures.OwnSchema;
import dev.tidings.postgres.fixtures.SharedSchema;
import dev.tidings.postgres.internal.inspection.StoreInspection;
import dev.tidings.postgres.internal.monitoring.Standstill;
import dev.tidings.postgres.internal.monitoring.StoredVersion;
import dev.tidings.postgres.internal.monitoring.Unfinished;
import dev.tidings.saga.Sagas.SagaView;
import dev.tidings.spi.store.Backlog;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The operator's view of a schema that no service uses at the moment. */
class StoreInspectionTest {

    private static final UUID SAGA = new UUID(0, 1);

    @RegisterExtension
    static final SharedSchema shared = new SharedSchema();

    private OwnSchema schema;
    private StoreInspection store;

    @BeforeEach
    void inspect() {
        schema = shared.get();
        store = StoreInspection.of(schema.dataSource(), schema.name());
    }

    @Test
    void a_migrated_schema_is_found_and_complete() {
        assertThat(StoreInspection.schemas(schema.dataSource())).contains(store.schema());
        assertThat(store.version()).isEqualTo(Migrations.latest());
        assertThat(store.missingTables()).isEmpty();
        assertThat(store.isPooled()).isFalse();
    }

    @Test
    void an_unknown_schema_lacks_all_tables() {
        var unknown = StoreInspection.of(schema.dataSource(), "unknown");

        assertThat(unknown.version()).isZero();
        assertThat(unknown.missingTables())
                .contains("outbox")
                .containsExactlyInAnyOrderElementsOf(StoreInspection.tables());
    }

    @Test
    void only_relays_with_a_lease_are_counted() throws SQLException {
        schema.execute(
                "insert into {schema}.outbox_relay values ('here', 'infinity', false), ('gone', '-infinity', false)");

        assertThat(store.relays()).isEqualTo(1);
    }

    @Test
    void a_consumer_is_busy_for_a_week() throws SQLException {
        assertThat(store.isInboxInUse()).isFalse();

        schema.execute(
                "insert into {schema}.inbox_consumer values ('busy', now() - interval '6 days'), ('idle', now() - interval '8 days')");

        assertThat(store.isInboxInUse()).isTrue();
        assertThat(store.consumers()).containsExactly("busy", "idle");
        assertThat(store.busyConsumers()).containsExactly("busy");
    }

    @Test
    void days_are_missing_until_their_partitions_exist() throws SQLException {
        assertThat(store.daysMissing(1)).hasSize(2);

        await().until(() -> {
            schema.store().inbox().keep(Map.of(), Duration.ofDays(7)); // gives up if a vacuum holds the table
            return store.daysMissing(1).isEmpty();
        });
    }

    @Test
    void waiting_messages_are_found_by_their_subject() throws SQLException {
        hold("m-1", "2100-01-01Z");
        hold("m-2", "infinity");

        assertThat(store.unfinished(List.of("ada")))
                .extracting(Unfinished::messageId, Unfinished::due)
                .containsExactly(tuple("m-1", Instant.parse("2100-01-01T00:00:00Z")), tuple("m-2", null));
        assertThat(store.unfinished(List.of("bob"))).isEmpty();
    }

    @Test
    void waiting_messages_are_counted_by_their_version() throws SQLException {
        hold("m-1", "infinity");
        hold("m-2", "infinity");

        assertThat(store.storedVersions("order.placed"))
                .containsExactly(new StoredVersion(Backlog.Place.OUTBOX, "order.events:order.placed", "1.2.0", 2));
    }

    @Test
    void a_saga_is_found_by_its_business_key() throws SQLException {
        addFailingSaga();

        assertThat(store.sagasAbout(List.of("4711"))).extracting(SagaView::id).containsExactly(SAGA);
        assertThat(store.sagasAbout(List.of("4712"))).isEmpty();
    }

    @Test
    void a_failing_overdue_saga_is_a_standstill() throws SQLException {
        addFailingSaga();

        var standstill = store.standstill();

        assertThat(standstill.sagas().longest()).isGreaterThanOrEqualTo(Duration.ofHours(2));
        assertThat(standstill.failing()).containsExactly(new Standstill.Failing("order", 1, SAGA, "broken"));
        assertThat(standstill.scheduled()).isEqualTo(new Standstill.Overdue(0, null));
    }

    @Test
    void messages_behind_a_dead_letter_are_a_standstill() throws SQLException {
        schema.execute("""
            insert into {schema}.unhandled (queue, state, source, message_id, subject, blocks, attempts, ended,
                                            first_failure, last_failure, reason, exchange, routing_key, properties, body)
            select 'mails', state, 'urn:test', gen_random_uuid(), 'ada', true, 1, 1, now(), now(), 'handler-failed', '', '', '{}', ''
              from unnest(array['DEAD', 'BEHIND', 'BEHIND']) state""");

        assertThat(store.standstill().blocked()).containsExactly(new Standstill.Blocked("mails", 1, 2));
    }

    @Test
    void a_partition_before_the_horizon_is_a_standstill() throws SQLException {
        schema.execute(
                "select {schema}.inbox_add_day('2020-01-01'); update {schema}.inbox_horizon set forgotten_before = now()");

        assertThat(store.standstill().daysLeft()).containsExactly(LocalDate.of(2020, 1, 1));
    }

    @Test
    void operators_reach_each_part_of_an_empty_store() {
        assertThat(store.deadLetters().count(UnhandledFilter.ALL)).isZero();
        assertThat(store.retries().list(UnhandledFilter.ALL, 0, 1)).isEmpty();
        assertThat(store.projections().list()).isEmpty();
        assertThat(Arrays.asList(
                        store.outbox(),
                        store.sagas(),
                        store.personalKeys(),
                        store.announcements(),
                        store.pauses(),
                        store.history()))
                .doesNotContainNull();
    }

    @Test
    void the_outbox_is_counted_up_to_a_limit() throws SQLException {
        hold("m-1", "infinity");
        hold("m-2", "infinity");

        assertThat(store.outbox().waiting(1)).isEqualTo(1);
        assertThat(store.outbox().waiting(5)).isEqualTo(2);
    }

    @Test
    void health_and_metrics_give_up_behind_a_lock() throws Exception {
        try (var other = StoreSteps.begin(schema);
                var statement = other.createStatement()) {
            statement.execute("lock table %1$s.outbox, %1$s.subscription_pause".formatted(schema.name()));

            var questions = List.of(
                    StoreSteps.meanwhile(schema.store().troubles()::find),
                    StoreSteps.meanwhile(store.pauses()::list),
                    StoreSteps.meanwhile(schema.store()::backlogs));

            await().until(() -> questions.stream().allMatch(CompletableFuture::isCompletedExceptionally));
            for (var each : questions) assertThat(each.exceptionNow()).hasMessageContaining("canceling statement");
        }
    }

    private void addFailingSaga() throws SQLException {
        schema.execute("""
            insert into {schema}.saga (id, name, version, key, status, state, progress, correlation_id, due_at,
                                       failures, failure, failed_at)
            values ('%s', 'order', 1, '4711', 'RUNNING', '{}', '{}', 'c-1', now() - interval '2 hours', 3, 'broken', now())""".formatted(SAGA));
    }

    private void hold(String id, String until) throws SQLException {
        schema.execute("""
            insert into {schema}.outbox (lane, id, subject, must_route, exchange, routing_key, message_id, source, type, time,
                                         media_type, correlation_id, body, held_until, reason)
            values (3, nextval('{schema}.outbox_id_3'), 'ada', true, 'order.events', 'order.placed', '%s', 'urn:test',
                    'order.placed', now(), 'application/json', 'c-1', '{"dataschema":"urn:order.placed:1.2.0"}', '%s', 'no queue')""".formatted(id, until));
    }
}
