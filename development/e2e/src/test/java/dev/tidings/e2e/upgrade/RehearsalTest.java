package dev.tidings.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.upgrade.service.Department;
import dev.tidings.e2e.upgrade.service.WholeShop;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Services of the releases work together with current ones. {@code scripts/rehearse-upgrade} runs this class. */
@Tag("faults")
@Tag("rabbitmq")
class RehearsalTest {

    private static final List<String> SHARED_WORK =
            List.of("placed", "handled", "due", "reserved", "released", "confirmed", "rejected");

    /** An ordered queue and a projection are active in one instance at a time. */
    private static final List<String> EXCLUSIVE_WORK = List.of("ordered", "projected");

    /** In each phase, each instance does each kind of work at least this often. */
    private static final int TIMES = 10;

    private static final String ADD_COLUMN = """
        do $$ begin
            set local lock_timeout = '200ms';
            alter table shop.{table} add column of_a_later_release text;
        end $$""";

    private static final List<String> DEPARTMENTS = List.of("sales", "warehouse");
    private static final Program CURRENT_DEPARTMENT = Program.current(Department.class);

    @AutoClose
    private static EmbeddedDatabase database;

    @BeforeAll
    static void prepare(@TempDir Path directory) {
        database = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
    }

    @Test
    void an_upgrade_and_a_rollback_under_load_lose_and_repeat_nothing() throws Exception {
        upgradeAndRollBack(Release.PREVIOUS);
    }

    @Test
    @Tag("release-versions")
    void an_upgrade_may_skip_a_release() throws Exception {
        upgradeAndRollBack(Release.FOURTH);
    }

    @Test
    @Tag("release-versions")
    void an_upgrade_may_skip_two_releases() throws Exception {
        upgradeAndRollBack(Release.THIRD);
    }

    @Test
    @Tag("release-versions")
    void an_upgrade_may_skip_three_releases() throws Exception {
        upgradeAndRollBack(Release.SECOND);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("dev.tidings.e2e.upgrade.Release#afterTheFourth")
    @Tag("release-versions")
    void an_upgrade_may_begin_at_each_later_release(Release release) throws Exception {
        upgradeAndRollBack(release);
    }

    private static void upgradeAndRollBack(Release release) throws Exception {
        var previousShop = Program.of(release, WholeShop.class);
        try (var stage = new Stage("upgrade_from_" + release.name().replace('-', '_'), database)) {
            var oldJars = "/releases/" + release.name();
            var copies = stage.collect("order.events", "order.placed");
            assertThat(stage.start("old", previousShop)).contains(oldJars);
            stage.ledger().placeUpTo(Integer.MAX_VALUE);
            awaitWork(stage, "old");

            assertThat(stage.start("new", Program.current(WholeShop.class))).doesNotContain(oldJars);
            migrateFurther(stage);
            nextPhase(stage, release, copies, "old", "new");
            stage.stop("old");
            nextPhase(stage, release, copies, "new");

            assertThat(stage.start("old again", previousShop)).contains(oldJars);
            nextPhase(stage, release, copies, "new", "old again");
            stage.kill("new");
            nextPhase(stage, release, copies, "old again");

            assertThat(stage.start("old on new jars", previousShop.onCurrentJars()))
                    .doesNotContain(oldJars);
            stage.stop("old again");
            nextPhase(stage, release, copies, "old on new jars");

            stage.finish(List.of("shop"), List.of("due", "projected"));
        }
    }

    @ParameterizedTest
    @CsvSource({"sales, warehouse", "warehouse, sales"})
    @Tag("release-versions")
    void a_service_of_the_first_release_exchanges_events_commands_and_replies(String old, String current)
            throws Exception {
        var firstDepartment = Program.of(Release.FIRST, Department.class);
        try (var stage = new Stage("first_release_as_" + old, database)) {
            stage.start("old " + old, firstDepartment, old);
            stage.start("new " + current, CURRENT_DEPARTMENT, current);
            place(stage, 80);
            stage.finish(DEPARTMENTS, List.of());
        }
    }

    @Test
    @Tag("release-versions")
    void current_services_take_over_the_queues_and_messages_of_the_first_release() throws Exception {
        var firstDepartment = Program.of(Release.FIRST, Department.class);
        try (var stage = new Stage("takeover", database)) {
            for (var name : DEPARTMENTS) stage.start("old " + name, firstDepartment, name);
            try (var channel = stage.channel()) {
                // This consumer goes first and never acks, so the replies are back in their queue when it closes.
                Set<String> held = ConcurrentHashMap.newKeySet();
                channel.basicQos(1_000);
                channel.basicConsume(
                        "saga.order.1.replies",
                        false,
                        Map.of("x-priority", 1),
                        (tag, reply) -> held.add(reply.getProperties().getType()),
                        tag -> {});
                place(stage, 40);
                stage.eventually(() -> assertThat(held).contains("stock.done", "tidings.saga-timeout"));
                stage.stop("old warehouse");
                place(stage, 80);
                for (var queue : List.of("warehouse.orders", "warehouse.ordered", "warehouse.commands"))
                    stage.eventually(() ->
                            assertThat(channel.messageCount(queue)).as(queue).isPositive());
                stage.stop("old sales");
            }

            stage.ledger().nextPhase();
            for (var name : DEPARTMENTS) {
                PostgresStore.of(stage.database(), name).migrate();
                stage.start("new " + name, CURRENT_DEPARTMENT, name);
            }
            place(stage, 120);
            stage.finish(DEPARTMENTS, List.of());
        }
    }

    /** Acts as a later release, so that the tables change under load even if this checkout has no new migration. */
    private static void migrateFurther(Stage stage) {
        var jdbc = JdbcClient.create(stage.database());
        var tables = stage.ledger()
                .rows(
                        "select relname from pg_class where relnamespace = 'shop'::regnamespace and relkind in ('r', 'p') and not relispartition");
        for (var table : tables)
            await().ignoreExceptionsInstanceOf(DataAccessException.class)
                    .untilAsserted(
                            () -> jdbc.sql(ADD_COLUMN.replace("{table}", table)).update());
        jdbc.sql("create or replace function shop.store_version() returns int language sql return "
                        + (Migrations.latest() + 1))
                .update();
    }

    private static void place(Stage stage, int orders) {
        stage.ledger().placeUpTo(orders);
        stage.eventually(() ->
                assertThat(stage.ledger().rows("select placed from control")).containsExactly(String.valueOf(orders)));
    }

    private static void nextPhase(Stage stage, Release release, String copies, String... instances) throws Exception {
        // From preview 4 on, one relay may hold all lanes.
        int fewestRelays = List.of(Release.SECOND, Release.THIRD).contains(release) ? instances.length : 1;
        var ledger = stage.ledger();
        stage.eventually(
                () -> assertThat(ledger.rows("select distinct owner from shop.outbox_lane where expires_at > now()"))
                        .as("relays with lanes")
                        .hasSizeBetween(fewestRelays, instances.length));
        ledger.nextPhase();
        deliverAgain(stage, copies);
        stage.eventually(() -> assertThat(instances)
                .anySatisfy(instance -> assertThat(ledger.workOf(instance, 1)).contains("retried")));
        awaitWork(stage, instances);
    }

    private static void awaitWork(Stage stage, String... instances) {
        var ledger = stage.ledger();
        stage.eventually(() -> assertThat(instances)
                .allSatisfy(
                        instance -> assertThat(ledger.workOf(instance, TIMES)).containsAll(SHARED_WORK))
                .flatExtracting(instance -> ledger.workOf(instance, TIMES))
                .containsAll(EXCLUSIVE_WORK));
        stage.eventually(() -> assertThat(ledger.waitingIn("shop"))
                .as("work for the next phase")
                .contains(
                        "scheduled",
                        "saga RUNNING",
                        "RETRY warehouse.ordered order.placed",
                        "BEHIND warehouse.ordered order.placed"));
    }

    /** Repeats the events of the last phase, so that one version must find the inbox entries of the other. */
    private static void deliverAgain(Stage stage, String copies) throws Exception {
        try (var channel = stage.channel()) {
            channel.confirmSelect();
            long count = channel.messageCount(copies);
            assertThat(count).isPositive();
            for (long i = 0; i < count; i++) {
                var copy = channel.basicGet(copies, true);
                channel.basicPublish("", "warehouse.orders", copy.getProps(), copy.getBody());
            }
            channel.waitForConfirmsOrDie();
        }
    }
}
