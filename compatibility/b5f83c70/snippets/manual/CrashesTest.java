package manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.EventStore;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.testkit.crash.TidingsTest;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The guide to crash tests. */
class CrashesTest extends Frame {

    @EventType("person.came")
    record PersonCame(@Subject String name, int times) {}

    @EventType("person.greeted")
    record PersonGreeted(@Subject String name, int times) {}

    @EventType("purchase.asked")
    record PurchaseAsked(@Subject String wallet, long cents) {}

    @EventType("purchase.paid")
    record PurchasePaid(@Subject String wallet, long cents) {}

    @EventType("wallet.spent")
    record Spent(@Subject String wallet, long cents) {}

    static final Decider<PurchaseAsked, Long, Spent> WALLET = new Decider<>(
            500L,
            (asked, balance) -> asked.cents() > balance ? List.of() : List.of(new Spent(asked.wallet(), asked.cents())),
            (balance, spent) -> balance - spent.cents());

    @Test
    void each_guest_is_greeted_once() throws Exception {
        TidingsTest.inMemory().interleavings(5).check(schedule -> {
            var guests = new HashSet<String>(); // outlives the process, and is made anew for each schedule
            schedule.service(tidings -> tidings.types(PersonGreeted.class)
                            .subscribe(Subscription.of("greeter.queue").on(PersonCame.class, (message, tx) -> {
                                guests.add(message.data().name());
                                tx.publish(new PersonGreeted(message.data().name(), 1));
                            })))
                    .arrives(new PersonCame("Ada", 1), new PersonCame("Grace", 1))
                    .invariant(
                            "everybody is a guest",
                            outcome -> assertThat(guests).containsExactlyInAnyOrder("Ada", "Grace"))
                    .invariant(
                            "and is greeted once",
                            outcome -> assertThat(outcome.published(PersonGreeted.class))
                                    .hasSize(2));
        });
    }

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
}
