package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.postgres.PostgresStore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A queue and a schema belong to one application, and a message to its transaction. */
class OwnersTest {

    @RegisterExtension
    final Bank bank = new Bank(Transport.POSTGRES);

    private Tidings.Builder mails(Subscription subscription) {
        return bank.builder().source("urn:test:mails").subscribe(subscription);
    }

    private static void assertRefused(Tidings.Builder builder, String... words) {
        try (var tidings = builder.build()) {
            assertThatThrownBy(tidings::start)
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContainingAll(words);
        }
    }

    private static void startAndClose(Tidings.Builder builder) {
        try (var tidings = builder.build()) {
            tidings.start();
        }
    }

    @Test
    void another_application_gets_neither_a_stopped_ones_queue_nor_a_binding_on_it() {
        bank.start(bank.on("a", Paid.class)).close();

        assertRefused(mails(bank.on("a", Paid.class, Refunded.class)), bank.queue("a"), "belongs to urn:test:bank");

        var owner = bank.start(bank.on("a", Paid.class));
        owner.inTransaction(tx -> {
            tx.publish(new Refunded("account-1", 0));
            tx.publish(new Paid("account-1", 1));
        });
        await().until(() -> bank.bookings().contains(1));
        assertThat(owner.retries().status(UnhandledFilter.ALL).waiting()).isZero();
    }

    @Test
    void a_queue_changes_its_owner_only_on_request_and_after_a_stop() {
        var reads = new AtomicBoolean();
        try (var former = mails(Subscription.of(bank.queue("a")).on(Paid.class, (message, tx) -> reads.set(true)))
                .build()) {
            former.start();
            former.publisher().publish(new Paid("account-1", 1));
            await().untilTrue(reads);
            assertRefused(
                    bank.builder()
                            .source("urn:test:bank")
                            .subscribe(bank.on("a", Paid.class).takenFrom("urn:test:mails")),
                    "has consumers");
        }

        bank.start(bank.on("a", Paid.class).takenFrom("urn:test:mails")).close();

        assertRefused(mails(bank.on("a", Paid.class)), "belongs to urn:test:bank");
        startAndClose(mails(bank.on("a", Paid.class).shared()));
    }

    @Test
    void a_schema_refuses_another_application_but_no_role_of_its_own() {
        bank.start(bank.on("a", Paid.class)).close();

        assertRefused(
                mails(bank.on("b", Refunded.class)).store(PostgresStore.of(bank.pool, bank.name)),
                "schema belong to urn:test:bank",
                "keep its source");
        startAndClose(mails(bank.on("a", Paid.class))
                .store(PostgresStore.of(bank.pool, bank.name))
                .owner("urn:test:bank"));
    }

    @Test
    void the_direct_publisher_refuses_a_call_within_a_transaction() {
        var tidings = bank.start(bank.on("a", Paid.class));

        assertThatIllegalStateException()
                .isThrownBy(() -> tidings.inTransaction(tx -> {
                    tidings.immediatePublisher().publish(new Paid("account-1", 1));
                    tidings.publisher().publish(new Paid("account-1", 2));
                }))
                .withMessageContaining("tx.publish");
        tidings.publisher().publish(new Paid("account-1", 3));

        await().until(() -> bank.bookings().contains(3));
        assertThat(bank.bookings()).containsExactly(1, 3);
    }
}
