package dev.tidings.e2e.change;

import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.testkit.rabbit.RabbitNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rabbitmq")
class MoveOnRabbitTest extends MoveCases {
    MoveOnRabbitTest() {
        super(Transport.RABBITMQ);
    }

    @Test
    @Tag("release-large")
    void a_former_queue_that_is_too_busy_to_count_is_not_taken_for_empty() {
        bank.start(bank.on("a", Paid.class, Refunded.class).ordered()).close();
        bank.publish(20);
        var process = "('%2F_" + bank.queue("a") + "').";
        RabbitNode.shared().ctl("eval", "sys:suspend" + process);
        try {
            var next = bank.start(
                    bank.on("b", Paid.class, Refunded.class).ordered().formerly(bank.queue("a")));
            await().until(() -> bank.count("service_declaration where held <> '{}'") == 0
                    || next.troubles().stream().anyMatch(each -> each.reason().contains("Cannot read")));
            bank.publish(20);
        } finally {
            RabbitNode.shared().ctl("eval", "sys:resume" + process);
        }

        bank.awaitEachOnceInOrder(5);
    }
}
