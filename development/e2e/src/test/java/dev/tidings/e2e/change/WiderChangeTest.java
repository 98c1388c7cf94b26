package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.queue.QueueAccess;
import dev.tidings.postgres.PostgresStore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Changes in which more differs than a queue's name: the program, its source, or the kind of handler. */
@Tag("faults")
class WiderChangeTest {
    @RegisterExtension
    final Bank bank = new Bank(Transport.POSTGRES);

    private final List<String> handled = new CopyOnWriteArrayList<>();

    @EventType(value = "branch.opened", routingKey = "branch.*")
    record Opened(String key) {}

    @Test
    void a_pattern_becomes_types_only_after_its_move() {
        var first = bank.start(pattern("a"));
        var typed = bank.on("b", Paid.class, Refunded.class).formerly(bank.queue("a"));

        assertThatThrownBy(() -> bank.start(typed)).hasMessageContaining("First deploy the new name");

        first.close();
        bank.publish(10);
        var renamed = bank.start(pattern("b").formerly(bank.queue("a")));
        bank.awaitMoved();
        renamed.close();
        bank.publishCopies();
        bank.publish(2);
        bank.start(typed);
        await().untilAsserted(() -> assertThat(bank.bookings()).containsExactlyInAnyOrder(10, 11));
        assertThat(handled).hasSize(10);
    }

    private Subscription pattern(String queue) {
        return Subscription.of(bank.queue(queue))
                .onPattern(bank.name, "bank.*", (event, tx) -> handled.add(event.id()));
    }

    @Test
    void a_queue_that_is_renamed_with_its_service_is_refused() {
        bank.start(bank.on("a", Paid.class, Refunded.class)).close();
        bank.publish(10);
        var renamed = bank.on("b", Paid.class, Refunded.class);

        try (var next = withOtherSource(renamed)) {
            assertThatThrownBy(next::start).hasMessageContaining(bank.queue("a"));
        }

        try (var corrected = withOtherSource(renamed.formerly(bank.queue("a")))) {
            corrected.start();
            bank.awaitMoved();
            bank.awaitEachOnce();
        }
    }

    @Test
    void two_running_services_with_one_store_are_no_rename() {
        bank.start(bank.on("a", Paid.class));

        try (var other = withOtherSource(bank.on("b", Paid.class))) {
            other.start();
            bank.publish(1);

            await().until(() -> bank.bookings().size() == 2);
            assertThat(other.troubles()).isEmpty();
        }
    }

    private Tidings withOtherSource(Subscription subscription) {
        return bank.builder()
                .source("urn:test:other")
                .owner("urn:test:bank")
                .store(PostgresStore.of(bank.pool, bank.name))
                .subscribe(subscription)
                .build();
    }

    @Test
    void a_handler_moves_to_another_role_while_the_first_one_is_stopped() {
        bank.start(bank.on("a", Paid.class, Refunded.class)).close();
        var web = bank.start(bank.on("a", Paid.class));
        var worker = bank.start(bank.on("b", Refunded.class).formerly(bank.queue("a")));
        bank.publish(20);
        assertThat(Bank.awaitTrouble(worker, "queue-moving")).contains("stop its instances");

        web.close();
        bank.publish(20);
        bank.awaitMoved();
        bank.start(bank.on("a", Paid.class));

        bank.awaitEachOnce();
    }

    @Test
    void two_roles_do_not_take_each_others_routing_keys() throws Exception {
        var publisher = bank.start(bank.builder().types(Opened.class)).publisher();
        var first = bank.start(branches("a", "branch.*"));
        var europe = branches("b", "branch.eu").formerly(bank.queue("a"));
        var america = branches("c", "branch.us").formerly(bank.queue("a"));
        assertThatThrownBy(() -> bank.start(europe)).hasMessageContaining("routing keys of all its successors");

        var explicit = bank.start(branches("a", "branch.eu").routingKeys(Opened.class, "branch.us"));
        first.close();
        explicit.stopConsuming();
        for (var key : List.of("branch.eu", "branch.us"))
            publisher.publish(new Opened(key), PublishOptions.none().routingKey(key));
        new Leftovers(
                        new Service(bank.name, bank.pool, bank.name),
                        QueueAccess.of(new EnvironmentVariables(Transport.POSTGRES.variables())))
                .unbind(bank.queue("a"), null, new Leftovers.Consent("ada", "no other branches", true));
        explicit.close();
        bank.start(europe);
        bank.awaitMoved();
        bank.start(america);

        await().until(() -> handled.size() == 2);
        assertThat(handled).containsExactlyInAnyOrder("b branch.eu", "c branch.us");
    }

    private Subscription branches(String queue, String key) {
        return Subscription.of(bank.queue(queue))
                .on(
                        Opened.class,
                        (event, tx) -> handled.add(queue + " " + event.data().key()))
                .routingKeys(Opened.class, key);
    }
}
