package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.noting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Ordering;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.repair.Company.Office;
import dev.tidings.e2e.repair.Company.Placed;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.Fate.Column;
import dev.tidings.operations.audit.QueueCount;
import dev.tidings.operations.services.Answers;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("faults")
class AuditTest {

    @RegisterExtension
    final Company company = new Company();

    private final Office shop = company.open("shop", builder -> builder);

    private List<Long> countsOf(String queue) throws SQLException {
        return Stream.of(Column.values()).map(company.audit(queue)::of).toList();
    }

    @Test
    void each_message_since_the_binding_is_counted_once_also_one_that_bypasses_the_outbox() throws Exception {
        shop.place(100, 103);
        var mails = company.open(
                "mails",
                Subscription.of("mails")
                        .ordered(Ordering.NONE)
                        .retry(Backoff.fixed(Duration.ofHours(1)).immediately(0))
                        .deadLetterOn(IllegalArgumentException.class)
                        .on(Placed.class, (message, tx) -> {
                            if (message.data().number() < 3) throw new IllegalArgumentException("wrong");
                            if (message.data().number() < 6) throw new IllegalStateException("later");
                        }));
        shop.place(0, 9);
        shop.tidings().publisher().publish(new Placed("direct", 9));
        await().until(() -> mails.count("unhandled") == 6);
        mails.tidings().deadLetters().discard(UnhandledFilter.ALL.subject("c0"), "obsolete");

        await().untilAsserted(() -> assertThat(countsOf("mails")).containsExactly(4L, 2L, 1L, 3L, 0L, 0L));
        assertThat(company.audit().isProven()).isTrue();
        assertThat(company.audit("mails").remarks())
                .singleElement()
                .asString()
                .startsWith("3 events from before the queue was bound");
    }

    @Test
    void a_message_in_a_slow_handler_is_not_missing_although_later_ones_are_handled() throws Exception {
        var gate = new CountDownLatch(1);
        var mails = company.open("mails", Subscription.of("mails").on(Placed.class, (message, tx) -> {
            if (message.data().number() == 0) gate.await();
        }));
        var held = Instant.now().minusSeconds(600);
        shop.tidings()
                .inTransaction(tx ->
                        tx.publish(new Placed("slow", 0), PublishOptions.none().time(held)));
        shop.place(1, 5);
        await().until(() -> mails.count(
                        "archive_instance where (passed ->> 'mails')::timestamptz between 'epoch' and now() - interval '9 minutes'")
                == 1);

        await().untilAsserted(() -> assertThat(countsOf("mails")).containsExactly(4L, 0L, 0L, 1L, 0L, 0L));
        gate.countDown();
    }

    @Test
    void a_queue_without_an_inbox_a_publisher_without_an_archive_and_a_silent_database_prove_nothing()
            throws Exception {
        company.open("loose", noting("loose").atLeastOnce());
        var mails = company.open("mails", noting("mails"));
        var legacy = company.found("legacy");
        legacy.start();
        shop.place(0, 3);
        legacy.place(3, 5);
        mails.awaitEachOnce(5);

        assertThat(countsOf("loose")).containsExactly(0L, 0L, 0L, 0L, 0L, 3L);
        assertThat(countsOf("mails")).containsExactly(3L, 0L, 0L, 0L, 0L, 2L);
        assertThat(legacy.count("archive")).isZero();
        assertThatThrownBy(() -> company.repair("loose")).hasMessageContaining("at-least-once");
        var databases = new ArrayList<>(company.operator().databases());
        databases.set(0, databases.getFirst().replace("?", "gone?"));
        var audit = new Operator(databases).run("audit");
        assertThat(audit.exitCode()).isOne();
        assertThat(audit.output()).contains("Not proven").doesNotContain("password=tidings");
    }

    @Test
    void the_changes_that_a_restored_publisher_has_lost_are_named() throws Exception {
        var mails = company.open("mails", builder -> builder.recordHistory(true).subscribe(noting("mails")));
        shop.place(0, 3);
        shop.backUp();
        shop.place(3, 5);
        mails.awaitEachOnce(5);
        shop.restore();

        await().untilAsserted(() -> assertThat(company.audit("mails").lost())
                .extracting(QueueCount.Named::subject)
                .containsExactlyInAnyOrder("c3", "c4"));
        assertThat(company.audit().isProven()).isFalse();
    }

    @Test
    void old_messages_are_deleted_and_the_archive_turns_off_with_the_last_instance_that_has_the_setting() {
        shop.place(0, 5);
        shop.deploy(builder -> builder);
        shop.place(5, 6);
        assertThat(shop.count("archive")).as("during a rollout").isEqualTo(6);

        shop.stop();
        shop.execute("""
            update archive_instance set seen_at = now() - interval '11 minutes';
            update archive set created_at = created_at - interval '8 days', sent_at = sent_at - interval '8 days'
             where subject = 'c0'""");
        shop.start();
        await().until(() -> shop.count("archive") == 4);
        shop.place(6, 7);

        assertThat(shop.count("archive")).isEqualTo(4);
    }

    @Test
    void a_handler_that_is_newer_than_the_backup_is_not_taken_for_a_new_subscriber() throws Exception {
        var mails = company.open("mails", builder -> builder);
        mails.backUp();
        mails.deploy(builder -> builder.archive(Company.WEEK).subscribe(noting("mails")));
        shop.place(0, 3);
        mails.awaitEachOnce(3);
        mails.restore();
        shop.place(3, 4);
        shop.execute("update archive set sent_at = sent_at - interval '10 seconds'");

        mails.start();

        await().untilAsserted(() -> assertThat(countsOf("mails")).containsExactly(1L, 0L, 0L, 0L, 0L, 3L));
        assertThat(company.plan("mails", null).plan().sentences()).anyMatch(each -> each.contains("--since"));
        company.repair("mails", Instant.EPOCH);
        mails.awaitEachOnce(4);
    }

    @Test
    void a_publisher_that_is_left_out_is_a_doubt_although_another_service_knows_its_types() throws Exception {
        var mails = company.open("mails", noting("mails"));
        company.open("bystander", builder -> builder);
        shop.place(0, 1);
        mails.awaitEachOnce(1);
        var others = new Answers<>(company.services().answers().stream().skip(1).toList(), List.of());

        var report = Audit.of(others, List.of(), Instant.now());

        assertThat(report.queues().getFirst().doubts())
                .singleElement()
                .asString()
                .contains("urn:test:shop");
    }

    @Test
    void a_direct_publish_of_an_instance_without_the_setting_is_unknown_and_not_lost() throws Exception {
        var mails = company.open("mails", noting("mails"));
        try (var earlier = shop.builder().build()) {
            earlier.start();
            await().until(() -> shop.count("archive_state where not upper_inf(stable)") == 1);
            earlier.publisher().publish(new Placed("direct", 0));
            mails.awaitEachOnce(1);
        }

        await().untilAsserted(() -> assertThat(countsOf("mails")).containsExactly(0L, 0L, 0L, 0L, 0L, 1L));
        assertThat(company.audit().lost()).isZero();
    }
}
