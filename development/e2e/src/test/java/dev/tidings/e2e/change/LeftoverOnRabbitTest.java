package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.e2e.change.Bank.Paid;
import dev.tidings.e2e.change.Bank.Refunded;
import dev.tidings.testkit.rabbit.RabbitNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rabbitmq")
@Tag("release-large")
class LeftoverOnRabbitTest extends LeftoverCases {
    LeftoverOnRabbitTest() {
        super(Transport.RABBITMQ);
    }

    @Test
    @Tag("release-large")
    @Tag("sample")
    void a_queue_that_is_too_busy_to_count_is_not_removed_as_empty() {
        var old = bank.on("a", Paid.class, Refunded.class);
        bank.start(old).close();
        bank.start();
        bank.publish(10);
        var process = "('%2F_" + old.queue() + "').";
        RabbitNode.shared().ctl("eval", "sys:suspend" + process);
        try {
            assertThatThrownBy(() -> leftovers.remove(old.queue(), ASKS)).hasMessageContaining("Cannot read");
        } finally {
            RabbitNode.shared().ctl("eval", "catch sys:resume" + process);
        }

        bank.start(old);
        bank.awaitEachOnce();
    }
}
