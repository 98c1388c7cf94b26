package dev.tidings.e2e.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Subscription;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.repair.Company.Billed;
import dev.tidings.e2e.repair.Company.Placed;
import dev.tidings.e2e.repair.Tenant.Result;
import dev.tidings.e2e.repair.Tenant.Shape;
import dev.tidings.operations.audit.QueueCount;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A restored handler does not publish what it has published before. */
class SecondRunTest {

    private static final String PARKED = "unhandled where state = 'DEAD' and reason = 'differs-from-first-run'";
    private static final String AS_PREVIEW_5 = "update inbox set run = null";

    /** One message in a thousand has such a time, which looks as if a peer had rounded it. */
    private static final String LAST_ON_A_WHOLE_MILLISECOND = """
        update inbox set time = date_trunc('milliseconds', time) + interval '1 millisecond'
         where time = (select max(time) from inbox)""";

    @RegisterExtension
    final Company company = new Company();

    private Tenant restoredAfterFive(Result result) {
        var tenant = new Tenant(company, 1_000, new Shape(result, false, false, false));
        tenant.sell(2);
        company.awaitQuiet();
        tenant.billing.backUp();
        tenant.sell(5);
        company.awaitQuiet();
        tenant.billing.restore();
        tenant.isLate = true;
        return tenant;
    }

    private void repairAndStart(Tenant tenant) throws Exception {
        assertThat(company.repair("billing")).isEqualTo(5);
        tenant.billing.start();
        company.awaitQuiet();
    }

    private static void assertParked(Tenant tenant) {
        assertThat(tenant.billing.count(PARKED)).isEqualTo(5);
        assertThat(tenant.billing.effects()).hasSize(2);
        assertThat(tenant.books.effects()).containsExactlyInAnyOrderElementsOf(tenant.routed);
    }

    @Tag("faults")
    @ParameterizedTest
    @EnumSource(names = {"INVENTED_SUBJECT", "TYPE_BY_TIME", "MORE_LATER"})
    void a_handler_that_publishes_other_messages_rolls_back_and_is_parked_with_both_versions(Result result)
            throws Exception {
        var tenant = restoredAfterFive(result);

        repairAndStart(tenant);

        assertParked(tenant);
        assertThat(tenant.billing.count(PARKED + " and detail like '%books has got 0%publishes invoice.%replay it%'"))
                .isEqualTo(5);
    }

    @Test
    @Tag("faults")
    void other_data_under_the_same_id_is_parked_and_the_audit_shows_each_order_after_a_replay() throws Exception {
        var tenant = restoredAfterFive(Result.DATA_BY_TIME);
        tenant.books.execute(LAST_ON_A_WHOLE_MILLISECOND);

        repairAndStart(tenant);
        assertParked(tenant);

        tenant.billing.tidings().deadLetters().replay(UnhandledFilter.ALL, ReplayPace.DEFAULT);
        await().until(() -> tenant.billing.effects().size() == 7);
        company.awaitQuiet();

        assertThat(company.audit("books").differing())
                .map(QueueCount.Named::subject)
                .containsExactlyInAnyOrder("o1002", "o1003", "o1004", "o1005", "o1006");
        assertThat(company.audit().isProven()).isFalse();
    }

    @Test
    @Tag("release-large")
    void a_dead_letter_of_the_backup_that_was_replayed_since_is_compared_too() throws Exception {
        var tenant = new Tenant(company, 1_000, new Shape(Result.INVENTED_SUBJECT, false, false, false));
        tenant.isFailing = true;
        tenant.sell(1);
        company.awaitQuiet();
        tenant.billing.backUp();
        tenant.isFailing = false;
        tenant.billing.tidings().deadLetters().replay(UnhandledFilter.ALL, ReplayPace.DEFAULT);
        await().until(() -> tenant.books.effects().size() == 1);
        tenant.billing.restore();

        assertThat(company.operator().run("repair billing --yes").output()).contains("handled once before a restore");
        tenant.billing.start();
        tenant.billing.tidings().deadLetters().replay(UnhandledFilter.ALL, ReplayPace.DEFAULT);

        await().until(() -> tenant.billing.count(PARKED) == 1);
        assertThat(tenant.books.effects()).hasSize(1);
    }

    @Test
    @Tag("release-large")
    void an_invented_subject_is_also_seen_in_the_inbox_of_an_earlier_release() throws Exception {
        var tenant = restoredAfterFive(Result.INVENTED_SUBJECT);
        tenant.books.execute(AS_PREVIEW_5);

        repairAndStart(tenant);

        assertParked(tenant);
    }

    @Test
    @Tag("release-large")
    void data_that_cannot_be_compared_is_named_by_the_plan_and_never_proven() throws Exception {
        var tenant = restoredAfterFive(Result.DATA_BY_TIME);
        tenant.books.execute(AS_PREVIEW_5);
        assertThat(company.plan("billing", null).plan().sentences())
                .anyMatch(each -> each.contains("cannot vouch that the handlers of billing (sale.made)"));

        repairAndStart(tenant);

        assertThat(company.audit("books").doubts()).singleElement().asString().contains("cannot be compared");
    }

    @Test
    @Tag("release-large")
    void an_invented_subject_is_parked_while_the_first_messages_may_still_wait_in_the_next_queue() throws Exception {
        var tenant = new Tenant(company, 1_000, new Shape(Result.INVENTED_SUBJECT, false, false, false));
        tenant.billing.backUp();
        tenant.books.stop();
        tenant.sell(5);
        await().until(() -> tenant.billing.count("archive") == 5);
        tenant.billing.restore();

        company.repair("billing");
        tenant.billing.start();
        await().until(() -> tenant.billing.count(PARKED) == 5);
        tenant.books.start();
        company.awaitQuiet();

        assertThat(tenant.books.effects()).containsExactlyInAnyOrderElementsOf(tenant.routed);
    }

    @Test
    @Tag("release-large")
    void a_handler_that_has_published_beside_its_transaction_does_not_run_again() throws Exception {
        var shop = company.open("shop", builder -> builder);
        var books = company.open(
                "books",
                Subscription.of("books")
                        .on(
                                Billed.class,
                                (message, tx) -> Company.note(tx, message.data().number())));
        var billing = company.found("billing");
        billing.deploy(builder -> builder.archive(Company.WEEK)
                .subscribe(Subscription.of("billing")
                        .on(
                                Placed.class,
                                (message, tx) -> billing.tidings()
                                        .publisher()
                                        .publish(new Billed("c", message.data().number())))));
        billing.backUp();
        shop.place(0, 3);
        books.awaitEachOnce(3);
        billing.restore();

        company.repair("billing");
        billing.start();

        await().until(() -> billing.count(PARKED) == 3);
        books.awaitEachOnce(3);
    }
}
