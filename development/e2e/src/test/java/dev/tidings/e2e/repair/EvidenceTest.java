package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.noting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Trouble;
import dev.tidings.e2e.repair.Company.Placed;
import dev.tidings.e2e.repair.Tenant.Result;
import dev.tidings.e2e.repair.Tenant.Shape;
import dev.tidings.operations.audit.Fate.Column;
import dev.tidings.operations.audit.Settlements;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The audit says only what a record shows, and names the rest. */
class EvidenceTest {

    private static final Shape PLAIN = new Shape(Result.NOTHING, false, false, false);
    private static final String AS_PREVIEW_5 = "delete from archive_place; update archive_queue set bound_since = null";

    @RegisterExtension
    final Company company = new Company();

    @Test
    @Tag("faults")
    void two_tenants_with_equal_names_keep_their_own_messages_also_without_a_record_of_their_brokers()
            throws Exception {
        var tenants = List.of(new Tenant(company, 1_000, PLAIN), new Tenant(company, 2_000, PLAIN));
        for (var each : tenants) each.sell(5);
        company.awaitQuiet();
        assertThat(company.audit().isProven()).isTrue();

        for (var each : tenants)
            for (var office : each.offices()) {
                office.stop();
                office.execute(AS_PREVIEW_5);
            }
        tenants.getLast().billing.execute("delete from inbox where id = (select max(id) from inbox)");

        assertThat(company.audit().total(Column.HANDLED)).isEqualTo(9);
        assertThat(company.repair(tenants.getFirst().billing)).isZero();
        assertThat(company.repair(tenants.getLast().billing)).isOne();
    }

    @Test
    @Tag("release-large")
    void without_any_evidence_of_the_broker_a_repair_is_refused_until_both_have_started() throws Exception {
        var tenant = new Tenant(company, 1_000, PLAIN);
        tenant.billing.stop();
        tenant.sell(3);
        tenant.billing.purge();
        tenant.billing.execute(AS_PREVIEW_5);

        assertThat(company.audit("billing").doubts()).singleElement().asString().contains("same broker");
        assertThatThrownBy(() -> company.repair("billing", Instant.EPOCH)).hasMessageContaining("Start both services");

        tenant.billing.start();
        tenant.billing.stop();
        assertThat(company.repair("billing")).isEqualTo(3);
    }

    @Test
    @Tag("faults")
    void lost_commands_are_unknown_if_their_database_is_not_named_or_cannot_be_read() throws Exception {
        var tenant = new Tenant(company, 1_000, new Shape(Result.NOTHING, false, true, false));
        tenant.sell(4);
        company.awaitQuiet();
        var others = List.of(tenant.shop.url(), tenant.billing.url(), tenant.books.url());
        var without = new Operator(others);

        var audit = without.run("audit");
        assertThat(audit.exitCode()).isEqualTo(3);
        assertThat(audit.output()).contains("4 messages of the type card.debit", "archive outside card.debit");

        assertThat(without.run("archive outside card.debit").exitCode()).isZero();
        assertThat(without.run("audit").exitCode()).isZero();

        var cards = tenant.offices().getLast();
        cards.stop();
        cards.execute("revoke usage on schema tidings from current_user");
        audit = company.operator().run("audit");
        cards.execute("grant usage on schema tidings to current_user");
        assertThat(audit.exitCode()).isEqualTo(3);
        assertThat(audit.output()).contains("This role cannot read the schema tidings of the database");
    }

    @Test
    @Tag("faults")
    void a_verdict_beside_a_fresh_purge_says_until_when_it_holds_and_a_wait_does_not_end_with_a_proof()
            throws Exception {
        var shop = company.open("shop", builder -> builder);
        var mails = company.open("mails", noting("mails"));
        mails.stop();
        var first = shop.place(0, 3).getFirst().time();
        mails.purge();
        mails.start();

        var report = await().until(company::audit, each -> each.total(Column.UNDER_WAY) == 3);
        assertThat(report.holdsUntil()).isBetween(first.minusSeconds(1), report.at());
        assertThat(report.verdict()).contains("up to", "or lost");

        var waiting = company.operator().start("audit --wait");
        mails.awaitRead("mails");
        assertThat(waiting.waitFor()).isEqualTo(3);
    }

    @Test
    @Tag("release-large")
    void messages_of_a_queue_that_the_broker_has_lost_are_not_under_way() throws Exception {
        var shop = company.open("shop", builder -> builder);
        var mails = company.open("mails", noting("mails"));
        mails.stop();
        shop.place(0, 3);
        company.onBroker("select tidings_broker.drop_queue('mails')");
        mails.start();

        await().until(() -> mails.count("service_topology where lost_since is not null") > 0);

        assertThat(company.audit("mails").of(Column.UNKNOWN)).isEqualTo(3);
    }

    @Test
    @Tag("faults")
    void the_lost_changes_of_a_publisher_are_a_trouble_until_a_person_settles_them() throws Exception {
        var shop = company.open("shop", builder -> builder);
        var mails = company.open("mails", noting("mails"));
        shop.backUp();
        shop.place(0, 10);
        mails.awaitEachOnce(10);
        shop.restore();
        shop.start();

        await().until(() -> company.audit().lost() == 10);
        await().untilAsserted(() ->
                assertThat(mails.tidings().troubles()).map(Trouble::code).contains("changes-lost"));
        assertThat(new Operator(List.of(mails.url())).run("doctor").output()).contains("archive settle");

        var operator = company.operator();
        assertThat(operator.run("archive settle").exitCode()).isEqualTo(2);
        assertThat(operator.run("archive settle --because entered").output()).contains("Settled 10 messages.");

        assertThat(company.audit().isProven()).isTrue();
        assertThat(mails.count("archive_loss where messages > 0")).isZero();
        assertThat(mails.count("operator_audit where why = 'entered' and count = 10"))
                .isOne();
    }

    @Test
    @Tag("release-large")
    void blank_and_explain_reach_each_named_database() throws Exception {
        var mails = company.open("mails", noting("mails"));
        var shops = List.of(company.open("shop", builder -> builder), company.open("kiosk", builder -> builder));
        mails.stop();
        for (var each : shops) each.place(0, 1);
        mails.purge();
        mails.execute("update archive_queue set passed = now() + interval '1 minute'");

        assertThat(company.operator().run("explain c0").output()).contains("missing", "tidings repair mails");
        assertThat(company.operator().run("archive blank c0").output()).contains("2 messages");

        for (var each : shops)
            assertThat(each.count("archive where body is not null")).isZero();
    }

    @Test
    @Tag("faults")
    void a_restore_from_before_a_handler_proves_nothing_but_a_new_handler_is_no_doubt() throws Exception {
        var shop = company.open("shop", builder -> builder);
        var other = company.open("other", noting("other"));
        var mails = company.open("mails", builder -> builder);
        shop.place(0, 2);
        mails.backUp();
        mails.deploy(builder -> builder.archive(Company.WEEK).subscribe(noting("mails")));
        shop.place(2, 5);
        other.awaitEachOnce(5);
        assertThat(company.audit().isProven()).isTrue();

        mails.restore();
        assertThat(company.audit().doubts()).singleElement().asString().contains("mails was restored");
        mails.start();

        assertThat(company.audit("mails").of(Column.UNKNOWN)).isEqualTo(3);
        assertThat(Settlements.settle(company.services(), company.audit(), "ada", "lost orders"))
                .isZero();
        assertThat(Settlements.settleNewHandlers(company.services(), company.audit(), "ada", "is new"))
                .isEqualTo(3);
        assertThat(company.audit().isProven()).isTrue();
    }

    @Test
    @Tag("release-large")
    void a_routing_key_that_has_stopped_arriving_while_others_go_on_is_not_repaired() throws Exception {
        var tenant = new Tenant(company, 1_002, new Shape(Result.NOTHING, true, false, false));
        tenant.billing.onBroker(
                "insert into tidings_broker.binding select (jsonb_populate_record(b, jsonb_build_object(key, 'sale.us'))).* from tidings_broker.binding b, jsonb_each_text(to_jsonb(b)) where value = 'sale.eu'");
        tenant.sell(3);
        company.awaitQuiet();
        assertThat(tenant.billing.effects()).hasSize(3);
        tenant.billing.onBroker("delete from tidings_broker.binding b where b::text like '%sale.us%'");
        tenant.sell(3);
        company.awaitQuiet();
        tenant.billing.stop();

        assertThatThrownBy(() -> company.repair("billing")).hasMessageContaining("stopped arriving");
    }

    @Test
    @Tag("release-large")
    void a_message_with_a_time_of_its_own_is_no_second_copy() throws Exception {
        var shop = company.open("shop", builder -> builder);
        var earlier = Instant.now();
        var mails = company.open("mails", noting("mails"));
        shop.tidings()
                .inTransaction(tx ->
                        tx.publish(new Placed("c", 0), PublishOptions.none().time(earlier)));
        mails.awaitEachOnce(1);

        assertThat(company.audit("mails").doubts()).isEmpty();
    }

    @Test
    @Tag("release-large")
    void a_message_that_was_lost_before_a_rename_is_missing_afterwards() throws Exception {
        var shop = company.open("shop", builder -> builder);
        var mails = company.open("mails", noting("mails"));
        mails.stop();
        shop.place(0, 3);
        mails.purge();
        mails.deploy(builder ->
                builder.archive(Company.WEEK).subscribe(noting("letters").formerly("mails")));
        await().until(() -> mails.count("service_binding where queue = 'mails'") == 0);
        mails.execute("update archive_queue set passed = now() + interval '1 minute'");

        assertThat(company.audit("letters").of(Column.MISSING)).isEqualTo(3);
        company.repair("letters");
        mails.awaitEachOnce(3);
    }

    @Test
    @Tag("release-large")
    void the_parts_of_a_split_handler_have_the_past_of_the_whole() throws Exception {
        var shop = company.open("shop", builder -> builder);
        var mails = company.open("mails", noting("whole"));
        shop.place(0, 2);
        mails.awaitEachOnce(2);
        mails.stop();
        shop.place(2, 3);
        mails.purge();
        mails.deploy(builder -> builder.archive(Company.WEEK)
                .subscribe(noting("one").formerly("whole"))
                .subscribe(Subscription.of("two").formerly("whole").on(Placed.class, (message, tx) -> {})));
        await().until(() -> mails.count("service_binding where queue = 'whole'") == 0);
        mails.execute("update archive_queue set passed = now() + interval '1 minute'");

        for (var part : List.of("one", "two"))
            assertThat(List.of(
                            company.audit(part).of(Column.HANDLED),
                            company.audit(part).of(Column.MISSING)))
                    .containsExactly(2L, 1L);
    }

    @Test
    @Tag("release-large")
    void each_message_is_in_one_count_also_without_a_queue_or_beyond_the_inbox() throws Exception {
        var shop = company.open("shop", builder -> builder);
        var mails = company.open("mails", noting("mails"));
        shop.place(0, 3);
        shop.tidings().inTransaction(tx -> tx.publish(new Company.Billed("c", 0)));
        mails.awaitEachOnce(3);
        mails.execute("delete from inbox; update inbox_horizon set forgotten_before = now()");

        var report = company.audit();

        assertThat(report.rest().messages()).isEqualTo(4);
        assertThat(report.total(Column.UNKNOWN)).isEqualTo(3);
        assertThat(report.remarks()).containsExactly("1 message of the type order.billed from shop had no subscriber.");
    }
}
