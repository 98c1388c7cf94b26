package dev.tidings.e2e.repair;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.ForeignMessage;
import dev.tidings.Message;
import dev.tidings.Subscription;
import dev.tidings.e2e.repair.Company.Office;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("faults")
class BridgeAuditTest {

    @RegisterExtension
    final Company company = new Company();

    private final List<String> forwarded = new CopyOnWriteArrayList<>();

    @Test
    void the_audit_finds_what_a_forwarder_has_missed_and_a_repair_sends_only_that() throws Exception {
        var shop = company.open("shop", builder -> builder);
        var bridge = company.open("bridge", Subscription.of("out").forward("order.events", "#", event -> {
            forwarded.add(event.id());
            return completedFuture(null);
        }));
        shop.place(0, 10);
        await().until(() -> bridge.count("inbox") == 10);
        bridge.stop();
        var lost = shop.place(10, 30);
        company.purge("out");
        forwarded.clear();
        bridge.start();
        bridge.awaitRead("out");

        assertThat(company.operator().run("audit").output()).contains("20 messages are missing.");
        bridge.stop();
        assertThat(company.repair("out")).isEqualTo(20);
        bridge.start();

        company.awaitQuiet();
        assertThat(forwarded)
                .containsExactlyInAnyOrderElementsOf(
                        lost.stream().map(Message::id).toList());
        assertThat(forwarded)
                .containsSubsequence(
                        lost.get(0).id(), lost.get(5).id(), lost.get(10).id());
        assertThat(company.operator().run("audit").exitCode()).isZero();
    }

    @Test
    void the_audit_finds_accepted_messages_that_their_queue_has_lost_and_a_repair_brings_them_back() throws Exception {
        var billing = company.open("billing", Company.noting("billing").ordered());
        accept(billing, 0, 10);
        billing.awaitEachOnce(10);
        billing.tidings().stopConsuming();
        accept(billing, 5, 30);
        await().until(() -> billing.count("outbox") == 0);
        billing.stop();
        company.purge("billing");
        billing.start();
        billing.awaitRead("billing");

        assertThat(company.operator().run("audit").output()).contains("20 messages are missing.");
        billing.stop();
        assertThat(company.repair("billing")).isEqualTo(20);
        billing.start();

        billing.awaitEachOnceInOrder(30);
        assertThat(company.operator().run("audit").output())
                .as("only the partner knows whether it has sent more")
                .contains("No archive here has the messages of urn:test:partner")
                .doesNotContain("are missing");
    }

    @Test
    void a_message_through_a_bridge_does_not_make_the_senders_other_messages_missing() throws Exception {
        var shop = company.open("shop", builder -> builder);
        var billing = company.found("billing", company.newBroker(), broker -> broker);
        billing.deploy(builder -> builder.archive(Duration.ofDays(7)).subscribe(Company.noting("billing")));
        var whole = shop.place(0, 5).getFirst();
        billing.tidings()
                .accept(
                        "billing",
                        ForeignMessage.of(
                                        "urn:test:shop",
                                        whole.id(),
                                        "order.placed",
                                        "{\"customer\":\"c0\",\"number\":0}")
                                .time(whole.time()));
        accept(billing, 1, 5);
        billing.awaitEachOnce(5);
        await().until(() -> billing.count("service_broker_note where key like 'accepted-from %'") == 2);
        billing.awaitRead("billing");

        assertThat(company.operator().run("audit").output()).doesNotContain("are missing", "restore");
        billing.stop();
        assertThat(company.repair("billing")).isZero();
    }

    @Test
    void accepted_messages_count_for_their_renamed_queue() throws Exception {
        var billing = company.open("billing", Company.noting("old"));
        billing.tidings()
                .accept("old", ForeignMessage.of("urn:a", "1", "order.placed", "{\"customer\":\"c0\",\"number\":0}"));
        billing.awaitEachOnce(1);
        billing.deploy(builder -> builder.archive(Duration.ofDays(7))
                .subscribe(Company.noting("billing").formerly("old")));
        await().until(() -> billing.count("service_link") > 0);
        billing.execute("delete from service_queue where queue = 'old'");

        assertThat(company.operator().run("audit").output()).doesNotContain("in no database here");
    }

    private static void accept(Office office, int from, int to) {
        for (int number = from; number < to; number++) {
            var data = "{\"customer\":\"c" + number % 5 + "\",\"number\":" + number + "}";
            office.tidings()
                    .accept("billing", ForeignMessage.of("urn:test:partner", "m" + number, "order.placed", data));
        }
    }
}
