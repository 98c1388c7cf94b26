package dev.tidings.e2e.stored;

import static dev.tidings.e2e.stored.Dumps.FORMAT_1;
import static dev.tidings.e2e.stored.Dumps.FORMAT_2;
import static dev.tidings.e2e.stored.Dumps.FORMAT_3;
import static dev.tidings.e2e.stored.Dumps.FORMAT_4;
import static dev.tidings.e2e.stored.Dumps.FORMAT_5;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Tidings;
import dev.tidings.contracts.ContractFolder;
import dev.tidings.contracts.RecordContracts;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.stored.Wallets.Charged;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Tag;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.operations.Service;
import dev.tidings.operations.job.Job;
import dev.tidings.operations.job.JobRunner;
import dev.tidings.operations.job.Jobs;
import dev.tidings.saga.SagaRequest;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The current version finishes the work in the dump of each release. {@link DumpWriter} says what waits there. */
@org.junit.jupiter.api.Tag("faults")
class ReleasedDataTest {

    /** Selects the effects on each subject, in their order. */
    static final String EFFECTS = """
        select split_part(what, ' ', 1) || ': ' || string_agg(split_part(what, ' ', 2), ' ' order by at)
          from public.effect group by split_part(what, ' ', 1)""";

    private static final List<String> EACH_ONCE = List.of(
            "handled: 1 2 3",
            "waiting: 1 2",
            "held: 1 2",
            "scheduled: 1",
            "retry: 1 2",
            "dead: 1 2",
            "completed: reserved charged",
            "running: reserved charged",
            "overdue: reserved charged",
            "compensated: reserved released",
            "compensating: reserved released",
            "stuck: reserved released",
            "cancelled: reserved released",
            "unwanted: reserved released");

    private static final String FROM_FORMAT_5 = "dev.tidings.e2e.stored.Dumps#OLDER_FROM_FORMAT_5";

    private static final String FERRY_QUEUES = "('%s', '%s')".formatted(Ferry.HOLD, Ferry.FORWARDER);

    @AutoClose
    private static Dumps dumps;

    private final InMemoryBroker broker = InMemoryBroker.create();

    @AutoClose
    private final HikariDataSource pool = new HikariDataSource();

    @BeforeAll
    static void start(@TempDir Path directory) {
        dumps = new Dumps(directory);
    }

    static Stream<Arguments> upgrades() {
        return Dumps.OLDER.stream().flatMap(release -> Stream.of(Way.values()).map(way -> Arguments.of(release, way)));
    }

    @ParameterizedTest
    @MethodSource("upgrades")
    @org.junit.jupiter.api.Tag("release-versions")
    void each_way_upgrades_the_work_of_older_releases(String release, Way way) throws Exception {
        all_waiting_work_takes_effect_once_and_in_order(release, way);
    }

    static Stream<Arguments> theOldestAndTheNewestReleases() {
        return Stream.concat(
                Stream.of(FORMAT_1, FORMAT_4).map(release -> Arguments.of(release, Way.MIGRATE)),
                Stream.of(Way.values()).map(way -> Arguments.of(Dumps.NEWEST, way)));
    }

    static Stream<String> theNewest() {
        return Stream.of(Dumps.NEWEST);
    }

    @ParameterizedTest
    @MethodSource("theOldestAndTheNewestReleases")
    void all_waiting_work_takes_effect_once_and_in_order(String release, Way way) throws Exception {
        var sql = upgraded(release, way);

        try (var tidings = application().build()) {
            tidings.start();
            actAsOperator(tidings);

            await().untilAsserted(() -> assertThat(sql.texts(EFFECTS)).containsAll(EACH_ONCE));
            await().until(() -> isIdle(sql));
        }

        assertThat(sql.texts(EFFECTS)).containsAll(EACH_ONCE).noneMatch(effect -> effect.matches("(far|discarded):.*"));
        assertThat(
                        sql.texts(
                                "select status || ': ' || string_agg(key, ' ' order by key) from tidings.saga where name = 'order' group by status"))
                .containsExactlyInAnyOrder(
                        "COMPLETED: completed overdue running",
                        "COMPENSATED: compensated compensating stuck",
                        "CANCELLED: cancelled unwanted");
    }

    @ParameterizedTest
    @ValueSource(strings = FORMAT_2)
    @MethodSource("theNewest")
    void streams_and_projections_continue(String release) throws Exception {
        var sql = upgraded(release, Way.MIGRATE);

        try (var tidings =
                Wallets.in(application()).project(Wallets.statements(false)).build()) {
            tidings.start();
            assertThat(tidings.events().projections().retry("statements", Wallets.stream("parked")))
                    .isTrue();
            Wallets.charge(tidings, "ada");

            await().untilAsserted(() -> assertThat(sql.texts(EFFECTS))
                    .contains("ada: 1 2 3 4", "parked: 1 2", "erased: 1", "unprojected: 1"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = FORMAT_2)
    @MethodSource("theNewest")
    void tags_snapshots_and_personal_data_read_back(String release) throws Exception {
        var sql = upgraded(release, Way.MIGRATE);

        try (var tidings = Wallets.in(application()).build()) {
            tidings.start();
            var north = Boundary.of(Charged.class, Tag.of("branch", "north"));
            List<Charged> eighth = tidings.callInTransaction(
                    tx -> tidings.events().handle(tx, Wallets.COUNTING, north, Wallets.stream("new"), "new"));
            // Only the snapshot can still count this event.
            sql.run("delete from tidings.event where stream_id = 'ada' and version = 1");
            Wallets.charge(tidings, "ada");

            assertThat(eighth.getFirst().number()).isEqualTo(8);
            assertThat(last(tidings, "ada").number()).isEqualTo(4);
            assertThat(last(tidings, "parked").holder()).isEqualTo("Holder of parked");
            assertThat(last(tidings, "erased").holder()).isEqualTo("(erased)");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {FORMAT_2, FORMAT_3, FORMAT_4})
    @FieldSource(FROM_FORMAT_5)
    @MethodSource("theNewest")
    void contract_files_still_describe_their_records(String release) {
        var contracts = ContractFolder.at(Dumps.file(release, "contracts"));

        contracts.verify(CloudEventsJson.format(), Charged.class, Depot.Moved.class, Depot.Charge.class);

        assertThat(contracts.versions("wallet.charged")).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("theNewest")
    void waiting_sagas_continue_at_their_event_or_their_time(String release) throws Exception {
        var sql = upgraded(release, Way.MIGRATE);
        var sagas = "select key || ' ' || status from tidings.saga where name = 'customs'";

        try (var tidings = application().build()) {
            tidings.start();
            // A timeout that comes late is scheduled once more. Skip that half minute.
            var grace = " where due_at between now() and now() + interval '1 minute' and routing_key like '%customs%'";
            await().until(() -> sql.count("tidings.scheduled" + grace) > 0
                    || sql.texts(sagas).contains("expiring COMPENSATED"));
            sql.run("update tidings.scheduled set due_at = now()" + grace);
            await().untilAsserted(() -> assertThat(sql.texts(sagas))
                    .containsExactlyInAnyOrder(
                            "expiring COMPENSATED", "sleeping COMPLETED", "uninspected RUNNING", "unpaid RUNNING"));

            tidings.inTransaction(Customs::finish);

            await().untilAsserted(() -> assertThat(sql.texts(sagas))
                    .contains("uninspected COMPLETED", "unpaid COMPLETED", "undeclared COMPLETED"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = FORMAT_3)
    @MethodSource("theNewest")
    void a_bulk_job_missed_ticks_and_messages_with_a_context_continue(String release) throws Exception {
        var sql = upgraded(release, Way.MIGRATE);
        // The dump grows older than the retention of these rows.
        sql.run("update tidings.operator_job set moved_at = now(); update tidings.operator_audit set at = now()");
        var service = new Service("depot", pool, "tidings");
        var missedTicks = "public.effect where what like 'tick %' and what < 'tick "
                + Instant.now().minusSeconds(120) + "'";

        try (var tidings = Scales.in(application(), false).build();
                var runner = new JobRunner(() -> List.of(service))) {
            tidings.start();
            runner.start();

            await().until(() -> new Jobs(service).find(Scales.JOB).orElseThrow().state(), Job.State.DONE::equals);
            await().untilAsserted(() ->
                    assertThat(sql.texts(EFFECTS)).contains("heavy: acme", "light: acme", "unsent: acme"));
            await().until(() -> sql.count(missedTicks) > 0);
        }

        assertThat(sql.texts("select why || ': ' || count from tidings.operator_audit order by id"))
                .filteredOn(action -> !action.contains("coastguard")) // from format 6 on
                .containsExactly("a repair: 1", "repaired: 1", "the scales work again: 2");
    }

    @ParameterizedTest
    @FieldSource("dev.tidings.e2e.stored.Dumps#FROM_FORMAT_6")
    void forwarded_accepted_coded_and_unrouted_messages_take_effect_once_and_in_order(String release) throws Exception {
        var sql = upgraded(release, Way.MIGRATE);
        var effects = new ArrayList<>(List.of("coded-scheduled: 1", "unrouted: 1/acme 2/acme", "crossing: 1/acme"));
        for (var kind : List.of("forwarded", "accepted", "coded"))
            for (var place : List.of("outbox", "retry", "dead")) effects.add(kind + "-" + place + ": 1 2");

        try (var tidings = application()
                .propagate("tenant", "x-tenant")
                .subscribe(Ferry.buoys())
                .announceContracts(new RecordContracts())
                .build()) {
            tidings.start();
            for (var queue : List.of(Ferry.HOLD, Ferry.FORWARDER))
                for (var dead : tidings.deadLetters().list(UnhandledFilter.ALL.queue(queue), 0, 10))
                    assertThat(tidings.deadLetters().replay(dead.id())).isTrue();
            tidings.inTransaction(tx -> tx.publish(new Ferry.Boarded("crossing")));

            await().untilAsserted(() -> assertThat(sql.texts(EFFECTS)).containsAll(effects));
            await().until(() -> sql.count("tidings.unhandled where queue in " + FERRY_QUEUES) == 0);
        }

        assertThat(sql.texts(EFFECTS)).containsAll(effects);
    }

    /** Another release may repeat the work of this one after a restore. */
    @Test
    void each_kind_of_work_has_the_stable_ids_that_the_release_computed() throws Exception {
        dumps.empty();
        pool.setJdbcUrl(dumps.jdbcUrl());

        assertThat(new StableWork(new Sql(pool)).run())
                .containsAll(Files.readAllLines(Dumps.file(FORMAT_5, StableWork.FILE)))
                .containsExactlyElementsOf(Files.readAllLines(Dumps.file(Dumps.NEWEST, StableWork.FILE)));
    }

    @Nested
    @org.junit.jupiter.api.Tag("release-versions")
    class TheReleasesBetween {

        @ParameterizedTest
        @ValueSource(strings = {FORMAT_3, FORMAT_4})
        @FieldSource(FROM_FORMAT_5)
        void continue_their_streams_and_projections(String release) throws Exception {
            streams_and_projections_continue(release);
        }

        @ParameterizedTest
        @ValueSource(strings = {FORMAT_3, FORMAT_4})
        @FieldSource(FROM_FORMAT_5)
        void keep_their_tags_snapshots_and_personal_data(String release) throws Exception {
            tags_snapshots_and_personal_data_read_back(release);
        }

        @ParameterizedTest
        @ValueSource(strings = FORMAT_4)
        @FieldSource(FROM_FORMAT_5)
        void continue_their_waiting_sagas(String release) throws Exception {
            waiting_sagas_continue_at_their_event_or_their_time(release);
        }

        @ParameterizedTest
        @ValueSource(strings = FORMAT_4)
        @FieldSource(FROM_FORMAT_5)
        void continue_their_bulk_job_and_ticks(String release) throws Exception {
            a_bulk_job_missed_ticks_and_messages_with_a_context_continue(release);
        }
    }

    private Sql upgraded(String release, Way way) throws Exception {
        way.upgrade(dumps.restore(release));
        pool.setJdbcUrl(dumps.jdbcUrl());
        return new Sql(pool);
    }

    private Tidings.Builder application() {
        return new Ferry(new Sql(pool), Ferry.Handlers.WORK)
                .in(new Depot(false).on(pool, broker.connect()))
                .saga(Customs.saga())
                .saga(Ferry.saga());
    }

    private static void actAsOperator(Tidings tidings) {
        var dead = tidings.deadLetters().list(UnhandledFilter.ALL.queue("moves"), 0, 10);
        assertThat(dead).hasSize(1);
        assertThat(tidings.deadLetters().replay(dead.getFirst().id())).isTrue();

        var stuck = requireNonNull(tidings.sagas().find("order", "stuck"));
        assertThat(stuck.reason()).isEqualTo(Depot.DECLINED + "; " + Depot.DECLINED);
        assertThat(tidings.sagas().log(stuck.id())).hasSize(4);
        assertThat(tidings.sagas().request(stuck.id(), SagaRequest.RESUME, "repaired"))
                .isTrue();

        tidings.inTransaction(tx -> assertThat(tx.cancel("far")).isTrue());
    }

    private boolean isIdle(Sql sql) throws SQLException {
        return sql.count("tidings.saga where name = 'order' and status in ('RUNNING', 'COMPENSATING', 'STUCK')") == 0
                && sql.count("tidings.outbox") == 0
                && broker.queues().stream().allMatch(queue -> broker.waiting(queue) + broker.unsettled(queue) == 0)
                && sql.count("tidings.unhandled where state <> 'DISCARDED' and queue <> '" + Scales.QUEUE
                                + "' and queue not in " + FERRY_QUEUES)
                        == 0;
    }

    private static Charged last(Tidings tidings, String wallet) {
        return (Charged)
                tidings.events().read(Wallets.stream(wallet), 0, 10).getLast().data();
    }
}
