package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.noting;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.repair.Company.Office;
import dev.tidings.e2e.repair.Company.Placed;
import dev.tidings.operations.audit.Fate.Column;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("faults")
class RepairTest {

    private static final String QUEUE = "mails";

    @RegisterExtension
    final Company company = new Company();

    private final Office shop = company.open("shop", builder -> builder);

    /** Leaves the subscriber stopped. */
    private Office withPurged(Subscription subscription, int count) {
        var mails = company.open("mails", subscription);
        mails.stop();
        shop.place(0, count);
        company.purge(QUEUE);
        return mails;
    }

    @Test
    void a_restored_queue_gets_its_lost_messages_before_those_on_the_broker_and_nothing_the_second_time()
            throws Exception {
        var mails = company.open("mails", noting(QUEUE).ordered());
        var other = company.open("other", noting("other").atLeastOnce());
        shop.place(0, 10);
        mails.awaitEachOnce(10);
        mails.backUp();
        shop.place(10, 40);
        mails.awaitEachOnce(40);
        mails.restore();
        shop.place(40, 50);

        assertThat(company.audit(QUEUE).of(Column.UNKNOWN)).isEqualTo(40);
        assertThat(company.repair(QUEUE)).isEqualTo(40);
        assertThat(company.repair(QUEUE)).isZero();
        shop.place(50, 60);
        mails.start();

        mails.awaitEachOnceInOrder(60);
        other.awaitEachOnce(60);
        assertThat(company.repair(QUEUE)).isZero();
        assertThat(mails.count("operator_audit where what = 'repair' and who = 'ada' and count = 40"))
                .isOne();
    }

    @Test
    void a_repair_that_is_killed_halfway_and_then_two_at_once_double_nothing() throws Exception {
        var mails = withPurged(noting(QUEUE).ordered(), 250);
        shop.tidings().inTransaction(tx -> tx.publish(new Placed("last", 251)));
        await().until(() -> shop.count("archive") == 251);

        try (var obstacle = mails.connect();
                var statement = obstacle.createStatement()) {
            obstacle.setAutoCommit(false);
            statement.execute("select lock_subject('mails', 'last')");
            var repair = company.operator().start("repair mails --yes");
            await().until(() ->
                    mails.count("pg_stat_activity where wait_event = 'advisory' and query like '%lock_subject%'") == 1);
            repair.destroyForcibly().waitFor();
            obstacle.rollback();
        }
        assertThat(mails.count("unhandled")).isEqualTo(200);
        var first = company.plan(QUEUE, null);
        var second = company.plan(QUEUE, null);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var stored = threads.submit(() -> first.run("ada", "", count -> {}));
            assertThat(second.run("bob", "", count -> {}) + stored.get()).isEqualTo(51);
        }
        shop.place(250, 251);
        mails.start();

        mails.awaitEachOnce(252);
        assertThat(mails.effects().stream().filter(number -> number % 5 == 0).toList())
                .isSorted();
    }

    @Test
    void a_purge_is_a_trouble_until_a_repair_beside_live_traffic_which_doubles_nothing() throws Exception {
        var mails = withPurged(noting(QUEUE), 30);
        mails.start();
        mails.awaitRead(QUEUE);
        var operator = company.operator();

        var audit = operator.run("audit");
        assertThat(audit.exitCode()).isEqualTo(3);
        assertThat(audit.output()).contains("30 messages are missing.", "tidings repair mails");
        assertThat(operator.run("repair mails").output()).contains("mails gets 30 messages.", "Add --yes");
        await().until(() -> mails.tidings().troubles().stream()
                .anyMatch(each -> each.code().equals("messages-missing") && each.count() == 30));
        // Without the margin, the repair also races with deliveries that are under way.
        var repair = operator.start("repair mails --yes");
        int placed = 30;
        for (; repair.isAlive(); placed += 10) shop.place(placed, placed + 10);

        assertThat(repair.exitValue())
                .as(new String(repair.getInputStream().readAllBytes(), UTF_8))
                .isZero();
        mails.awaitEachOnce(placed);
        assertThat(operator.run("audit").exitCode()).isZero();
        assertThat(mails.count("archive_queue where missing = '{\"urn:test:shop\": 0}'"))
                .isOne();
    }

    @Test
    void an_ordered_queue_must_stand_still_and_parks_overtaken_messages() throws Exception {
        var mails = withPurged(noting(QUEUE).ordered(), 5);
        shop.place(5, 7);
        mails.start();
        mails.awaitRead(QUEUE);

        assertThatThrownBy(() -> company.repair(QUEUE)).hasMessageContaining("subscriptions pause mails");
        mails.stop();
        assertThat(company.repair(QUEUE)).isEqualTo(5);
        mails.start();

        company.awaitQuiet();
        assertThat(mails.effects()).containsExactlyInAnyOrder(2, 3, 4, 5, 6);
        assertThat(mails.count("unhandled where state = 'DEAD' and reason = 'overtaken'"))
                .isEqualTo(2);
        mails.tidings().deadLetters().replay(UnhandledFilter.ALL, ReplayPace.DEFAULT);
        mails.awaitEachOnce(7);
    }

    @Test
    void a_new_subscriber_gets_earlier_events_in_order_and_not_again_when_its_inbox_has_forgotten() throws Exception {
        shop.place(0, 20);
        var mails = company.found("mails");
        mails.execute("insert into subscription_pause values ('mails', 'new', now() - interval '1 minute')");
        mails.deploy(
                builder -> builder.archive(Company.WEEK).subscribe(noting(QUEUE).ordered()));
        shop.place(20, 30);

        assertThat(company.audit(QUEUE).of(Column.UNKNOWN)).isEqualTo(10);
        assertThat(company.repair(QUEUE, Instant.EPOCH)).isEqualTo(30);
        mails.execute("delete from subscription_pause");

        mails.awaitEachOnceInOrder(30);
        mails.execute("delete from inbox; update inbox_horizon set forgotten_before = now()");
        assertThat(company.audit(QUEUE).doubts())
                .singleElement()
                .asString()
                .startsWith("30 messages: older than the inbox remembers.");
        assertThat(company.repair(QUEUE)).isZero();
        assertThatThrownBy(() -> company.repair(QUEUE, Instant.EPOCH)).hasMessageContaining("has forgotten");
    }

    @Test
    void no_message_passes_an_earlier_one_that_the_repair_leaves_on_the_broker() throws Exception {
        var mails = company.open("mails", noting(QUEUE).ordered());
        mails.stop();
        shop.place(0, 3);
        var between = Instant.now();
        shop.place(3, 10);

        assertThat(company.repair(QUEUE, between)).isEqualTo(4);
        mails.start();

        mails.awaitEachOnceInOrder(10);
    }

    @Test
    void a_connection_that_only_reads_can_audit_but_not_repair() throws Exception {
        var mails = company.open("mails", noting(QUEUE));
        mails.backUp();
        shop.place(0, 5);
        mails.awaitEachOnce(5);
        mails.restore();
        var reader = new Operator(company.operator().databases().stream()
                .map(each -> each + "&options=-c%20default_transaction_read_only=on")
                .toList());

        assertThat(reader.run("audit").output()).contains("tidings repair " + QUEUE);
        var repair = reader.run("repair " + QUEUE + " --yes");
        assertThat(repair.output()).contains("may only read");
        assertThat(repair.exitCode()).isEqualTo(3);
    }

    @Test
    void a_repair_is_refused_if_the_setting_came_after_the_loss() throws Exception {
        var mails = company.found("mails");
        mails.deploy(builder -> builder.subscribe(noting(QUEUE)));
        mails.backUp();
        shop.place(0, 5);
        mails.awaitEachOnce(5);
        mails.restore();

        assertThatThrownBy(() -> company.repair(QUEUE)).hasMessageContaining("has no stable ids");
        mails.deploy(builder -> builder.archive(Company.WEEK).subscribe(noting(QUEUE)));
        assertThat(company.repair(QUEUE)).isZero();
        assertThatThrownBy(() -> company.repair(QUEUE, Instant.EPOCH)).hasMessageContaining("had no stable ids");
        assertThat(company.audit().isProven()).isFalse();
    }

    @Test
    void a_repair_is_refused_for_a_time_in_which_one_instance_lacked_the_setting() throws Exception {
        var mails = company.open("mails", noting(QUEUE));
        mails.stop();
        mails.execute("insert into outbox_relay values ('without the archive', now(), false)");
        shop.place(0, 5);

        assertThatThrownBy(() -> company.repair(QUEUE)).hasMessageContaining("had no stable ids");
    }

    @EventType("line.counted")
    record Counted(int number) {}

    @Test
    void messages_without_a_subject_keep_the_order_of_their_transaction() throws Exception {
        var mails = withPurged(
                Subscription.of(QUEUE)
                        .ordered()
                        .on(
                                Counted.class,
                                (message, tx) -> Company.note(tx, message.data().number())),
                0);
        shop.deploy(builder -> builder.archive(Company.WEEK).types(Counted.class));
        shop.tidings()
                .inTransaction(tx -> tx.publishAll(
                        IntStream.range(0, 20).mapToObj(Counted::new).toList()));
        await().until(() -> shop.count("archive") == 20);
        company.purge(QUEUE);

        company.repair(QUEUE);

        assertThat(mails.count("unhandled where state = 'BEHIND'")).isEqualTo(19);
        mails.start();
        mails.awaitEachOnce(20);
        assertThat(mails.effects()).isSorted();
    }

    @EventType("customer.named")
    record Named(@Subject String customer, @Personal String name) {}

    @Test
    void an_erased_person_stays_erased() throws Exception {
        var names = new CopyOnWriteArrayList<String>();
        var people = company.found("people");
        people.execute("insert into subscription_pause values ('names', 'test', now() - interval '1 minute')");
        people.deploy(builder -> builder.archive(Company.WEEK)
                .masterKeys(Base64.getEncoder().encodeToString(new byte[32]))
                .subscribe(Subscription.of("names")
                        .on(
                                Named.class,
                                (message, tx) -> names.add(message.data().name()))));
        people.tidings()
                .inTransaction(
                        tx -> tx.publishAll(List.of(new Named("1", "Ada Lovelace"), new Named("2", "Bob Kahn"))));
        await().until(() -> people.count("archive where position('Lovelace' in body) = 0") == 2);
        company.purge("names");
        people.tidings().inTransaction(tx -> people.tidings().events().erasePerson(tx, "1"));

        company.repair("names");
        people.execute("delete from subscription_pause");

        await().untilAsserted(() -> assertThat(names).containsExactlyInAnyOrder("(erased)", "Bob Kahn"));
    }

    @Test
    void blanked_and_excluded_bodies_are_counted_but_never_come_back() throws Exception {
        var mails = withPurged(noting(QUEUE), 5);
        shop.deploy(builder -> builder.archive(Company.WEEK, "order.placed"));
        shop.place(5, 7);
        company.purge(QUEUE);

        assertThat(company.operator().run("archive blank c4").output()).contains("1 message");
        assertThat(shop.count("archive where body is null")).isEqualTo(3);
        assertThat(company.plan(QUEUE, null).plan().sentences())
                .anyMatch(each -> each.startsWith("3 messages: left out"));
        company.repair(QUEUE);
        mails.start();

        mails.awaitEachOnce(4);
        assertThatThrownBy(() ->
                        shop.builder().archive(Company.WEEK, "order.plaecd").build())
                .hasMessageContaining("order.placed");
    }

    @Test
    void a_repair_is_refused_for_a_time_in_which_the_queue_had_no_inbox() throws Exception {
        var mails = company.open("mails", noting(QUEUE).atLeastOnce());
        shop.place(0, 3);
        mails.awaitEachOnce(3);
        mails.deploy(builder -> builder.archive(Company.WEEK).subscribe(noting(QUEUE)));

        assertThatThrownBy(() -> company.repair(QUEUE, Instant.EPOCH)).hasMessageContaining("had no stable ids");
    }

    @Test
    void repaired_messages_need_the_setting_and_wait_for_no_dead_letter_on_a_queue_without_order() throws Exception {
        var picky = Subscription.of(QUEUE)
                .deadLetterOn(IllegalArgumentException.class)
                .on(Placed.class, (message, tx) -> {
                    if (message.data().number() == 0) throw new IllegalArgumentException("wrong");
                    Company.note(tx, message.data().number() - 1);
                });
        var mails = withPurged(picky, 11);
        company.repair(QUEUE);

        assertThatThrownBy(() -> mails.deploy(builder -> builder.subscribe(picky)))
                .hasMessageContaining("Set tidings.store.archive");
        mails.deploy(builder -> builder.archive(Company.WEEK).subscribe(picky));

        mails.awaitEachOnce(10);
    }
}
