package dev.tidings.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.StoreException;
import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.upgrade.service.Department;
import dev.tidings.e2e.upgrade.service.WholeShop;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.postgres.PostgresStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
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

/** Upgrades services of the releases, as processes under load. {@code scripts/rehearse-upgrade} runs this class. */
@Tag("faults")
@Tag("rabbitmq")
class RehearsalTest {

    private static final List<String> WORK = List.of(
            "placed", "handled", "due", "reserved", "released", "confirmed", "rejected", "ordered", "projected");

    /** In each phase, each instance does each kind of work at least this often. */
    private static final int TIMES = 10;

    private static final String REFUSAL = "Stop all instances of the service, and then migrate again";
    private static final String TOO_OLD = "These tables belong to a newer release of Tidings";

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
    @Tag("release-versions")
    void an_upgrade_needs_one_stop_and_continues_the_waiting_work() throws Exception {
        upgrade(Release.SIXTH);
    }

    @ParameterizedTest
    @MethodSource("dev.tidings.e2e.upgrade.Release#between")
    @Tag("release-versions")
    void an_upgrade_may_skip_releases(Release release) throws Exception {
        upgrade(release);
    }

    private static void upgrade(Release release) throws Exception {
        var oldShop = Program.of(release, WholeShop.class);
        var newShop = Program.current(WholeShop.class);
        try (var stage = new Stage("upgrade_from_" + release.name().replace('-', '_'), database, Transport.RABBITMQ)) {
            var oldJars = "/releases/" + release.name();
            var copies = stage.collect("order.events", "order.placed");
            assertThat(stage.start("old", oldShop)).contains(oldJars);
            stage.ledger().placeUpTo(Integer.MAX_VALUE);
            awaitWork(stage, "old");

            assertThat(stage.failToStart("too early", newShop)).contains(REFUSAL);

            stage.stop("old");
            assertThat(stage.ledger().waitingIn("shop")).contains("BEHIND warehouse.ordered order.placed");
            stage.ledger().nextPhase();
            deliverAgain(stage, copies);
            assertThat(stage.start("new", newShop)).doesNotContain(oldJars);
            awaitWork(stage, "new");

            assertThat(stage.failToStart("old again", oldShop)).contains(TOO_OLD);

            stage.finish(List.of("shop"), List.of("due", "projected"));
        }
    }

    @Test
    void services_upgrade_one_at_a_time() throws Exception {
        upgradeOneAtATime(Transport.POSTGRES, "sales", "warehouse");
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRES, warehouse, sales",
        "RABBITMQ, sales, warehouse",
        "RABBITMQ, warehouse, sales",
        "KAFKA, sales, warehouse",
        "KAFKA, warehouse, sales"
    })
    @Tag("release-versions")
    void they_do_so_on_each_transport_and_in_each_order(Transport transport, String first, String second)
            throws Exception {
        upgradeOneAtATime(transport, first, second);
    }

    /** The two releases exchange events, commands and replies. */
    private static void upgradeOneAtATime(Transport transport, String first, String second) throws Exception {
        var oldDepartment = Program.of(Release.SIXTH, Department.class);
        try (var stage =
                new Stage(first + "_first_on_" + transport.name().toLowerCase(Locale.ROOT), database, transport)) {
            for (var name : DEPARTMENTS) stage.start("old " + name, oldDepartment, name);
            place(stage, 24);

            stage.stop("old " + first);
            PostgresStore.of(stage.database(), first).migrate();
            assertThat(stage.failToStart("old " + first + " again", oldDepartment, first))
                    .contains(TOO_OLD);
            stage.start("new " + first, CURRENT_DEPARTMENT, first);
            place(stage, 64);

            assertThatThrownBy(PostgresStore.of(stage.database(), second)::migrate)
                    .hasMessageContaining(REFUSAL);
            stage.finish(DEPARTMENTS, List.of());
        }
    }

    @Test
    @Tag("release-versions")
    void an_old_instance_that_was_cut_off_during_the_upgrade_corrupts_nothing() throws Exception {
        var oldDepartment = Program.of(Release.SIXTH, Department.class);
        try (var stage = new Stage("cut_off", database, Transport.RABBITMQ)) {
            stage.start("old warehouse", oldDepartment, "warehouse");
            stage.start("new sales", CURRENT_DEPARTMENT, "sales");
            place(stage, 40);

            var old = stage.cutOff("old warehouse");
            await().ignoreExceptionsInstanceOf(StoreException.class)
                    .untilAsserted(PostgresStore.of(stage.database(), "warehouse")::migrate);
            stage.start("new warehouse", CURRENT_DEPARTMENT, "warehouse");
            old.goOn();
            place(stage, 100);
            stage.eventually(() -> assertThat(old.log()).content().contains("lock_participation", "outbox_relay"));
            stage.kill("old warehouse");

            stage.finish(DEPARTMENTS, List.of());
        }
    }

    @Test
    @Tag("release-versions")
    void current_services_take_over_the_queues_and_messages_of_the_first_release() throws Exception {
        var firstDepartment = Program.of(Release.FIRST, Department.class);
        try (var stage = new Stage("takeover", database, Transport.RABBITMQ)) {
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

    private static void place(Stage stage, int orders) {
        stage.ledger().placeUpTo(orders);
        stage.eventually(() ->
                assertThat(stage.ledger().rows("select placed from control")).containsExactly(String.valueOf(orders)));
    }

    private static void awaitWork(Stage stage, String instance) {
        var ledger = stage.ledger();
        stage.eventually(() -> assertThat(ledger.workOf(instance, TIMES)).containsAll(WORK));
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
