package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.queue.Leftover;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.queue.QueueAccess;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An operator removes what a deployment has left over. */
abstract class LeftoverCases {
    static final Leftovers.Consent ASKS = new Leftovers.Consent("ada", "", false);
    private static final Leftovers.Consent DISCARDS = new Leftovers.Consent("ada", "refunds have ended", true);

    @RegisterExtension
    final Bank bank;

    final Leftovers leftovers;
    private final Transport transport;

    LeftoverCases(Transport transport) {
        this.transport = transport;
        bank = new Bank(transport);
        leftovers = new Leftovers(
                new Service(bank.name, bank.pool, bank.name),
                QueueAccess.of(new EnvironmentVariables(transport.variables())));
    }

    @Test
    void one_command_frees_the_subjects_that_a_removed_handler_blocks() throws Exception {
        var queue = bank.queue("all");
        bank.start(bank.on("all", Paid.class, Refunded.class).ordered()).close();
        bank.start(bank.on("all", Paid.class).ordered());
        bank.publish(20);
        await().until(() -> bank.count("unhandled") == 17);
        bank.store.parts().pauses().pause(queue, "for a backlog");
        await().until(() -> leftovers.list().getFirst().broker().consumers() == 0);
        bank.publish(20);
        assertThatThrownBy(() -> leftovers.unbind(queue, null, ASKS)).hasMessageContaining("10 in the store");

        leftovers.unbind(queue, null, DISCARDS);
        bank.publish(20);
        bank.store.parts().pauses().resume(queue);

        await().untilAsserted(() -> assertThat(bank.bookings()).hasSize(30).doesNotHaveDuplicates());
        for (int account = 0; account < 5; account++)
            assertThat(bookingsOf(account)).isSorted();
        assertThat(bank.count("unhandled where state = 'DISCARDED'")).isBetween(10, 20);
        assertThat(leftovers.list()).isEmpty();
    }

    private List<Integer> bookingsOf(int account) {
        return bank.bookings().stream().filter(number -> number % 5 == account).toList();
    }

    @Test
    void a_queue_with_messages_is_removed_only_with_consent() throws Exception {
        var queue = bank.queue("refunds");
        int waiting = transport == Transport.KAFKA ? 10 : 5; // Kafka counts all unread records of the topic
        bank.start(bank.on("payments", Paid.class), bank.on("refunds", Refunded.class))
                .close();
        bank.start(bank.on("payments", Paid.class));
        bank.publish(10);
        await().untilAsserted(() ->
                assertThat(leftovers.list().getFirst().broker()).isEqualTo(new Leftover.OnBroker(waiting, 0, 0, null)));
        assertThatThrownBy(() -> leftovers.remove(queue, ASKS)).hasMessageContaining(waiting + " on the broker");

        leftovers.remove(queue, DISCARDS);

        assertThat(leftovers.list()).isEmpty();
        assertThatThrownBy(() -> leftovers.remove(queue, ASKS)).hasMessageContaining("is not known");
    }

    @Test
    void a_former_queue_is_left_over_only_after_its_move_and_its_duplicates_are_still_detected() throws Exception {
        var queue = bank.queue("old");
        var old = bank.start(bank.on("old", Paid.class, Refunded.class));
        bank.publish(10);
        bank.awaitEachOnce();
        bank.start(bank.on("new", Paid.class, Refunded.class).formerly(queue));
        bank.store.parts().pauses().pause(queue, "delays the move");
        old.close();
        assertThat(leftovers.list()).isEmpty();
        assertThatThrownBy(() -> leftovers.remove(queue, DISCARDS)).hasMessageContaining("takes part in a move");
        bank.store.parts().pauses().resume(queue);
        bank.awaitMoved();

        leftovers.remove(queue, ASKS);

        bank.publishCopies();
        bank.publish(10);
        bank.awaitEachOnce();
    }
}
