package dev.tidings.testkit.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A wallet that pays for purchases, and a projection that informs the shop. */
@Tag("faults")
class CrashedEventsTest {

    @EventType("purchase.asked")
    record PurchaseAsked(@Subject String wallet, long cents) {}

    @EventType("wallet.spent")
    record Spent(@Subject String wallet, long cents) {}

    @EventType("purchase.paid")
    record PurchasePaid(@Subject String wallet, long cents) {}

    private static final Decider<PurchaseAsked, Long, Spent> WALLET = new Decider<>(
            500L,
            (asked, balance) -> asked.cents() > balance ? List.of() : List.of(new Spent(asked.wallet(), asked.cents())),
            (balance, spent) -> balance - spent.cents());

    // snippet: crash-events
    private static Subscription purchases(Supplier<EventStore> events) {
        return Subscription.of("wallet.queue").on(PurchaseAsked.class, (message, tx) -> {
            var stream = StreamId.of("wallet", message.data().wallet());
            events.get().handle(tx, WALLET, stream, message.data());
        });
    }

    private static final Projection PAYMENTS = Projection.named("payments").on(Spent.class, (event, tx) -> {
        var spent = event.data();
        tx.publish(new PurchasePaid(spent.wallet(), spent.cents()));
    });

    @Test
    void a_wallet_pays_once_whatever_happens() throws Exception {
        TidingsTest.inMemory()
                .check(schedule -> schedule.service((tidings, events) -> tidings.types(Spent.class, PurchasePaid.class)
                                .subscribe(purchases(events))
                                .project(PAYMENTS))
                        .arrives(new PurchaseAsked("ada", 300), new PurchaseAsked("ada", 300))
                        .invariant(
                                "there is money for one purchase",
                                outcome -> assertThat(outcome.appended()).containsExactly(new Spent("ada", 300)))
                        .invariant(
                                "the shop is told once",
                                outcome -> assertThat(outcome.published(PurchasePaid.class))
                                        .containsExactly(new PurchasePaid("ada", 300))));
    }
    // end

    @Test
    void a_parked_stream_fails_the_schedule() {
        var broken = Projection.named("payments").retry(Backoff.none()).on(Spent.class, (event, tx) -> {
            throw new IllegalStateException("no shop");
        });

        assertThatThrownBy(() -> TidingsTest.inMemory()
                        .check(schedule -> schedule.service((tidings, events) -> tidings.types(Spent.class)
                                        .subscribe(purchases(events))
                                        .project(broken))
                                .arrives(new PurchaseAsked("ada", 300))))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("projection payments has parked wallet/ada at version 1")
                .hasMessageContaining("no shop");
    }

    @Test
    void an_external_effect_of_a_projection_is_found() {
        assertThatThrownBy(() -> TidingsTest.inMemory().check(schedule -> {
                    var mails = new ArrayList<String>();
                    var mailing = Projection.named("mails")
                            .on(
                                    Spent.class,
                                    (event, tx) -> mails.add(event.data().wallet()));
                    schedule.service((tidings, events) -> tidings.types(Spent.class)
                                    .subscribe(purchases(events))
                                    .project(mailing))
                            .arrives(new PurchaseAsked("ada", 300))
                            .invariant("one mail", outcome -> assertThat(mails).hasSize(1));
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("'one mail' does not hold");
    }
}
