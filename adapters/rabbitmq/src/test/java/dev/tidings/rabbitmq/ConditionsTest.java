package dev.tidings.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.BrokerCondition;
import org.junit.jupiter.api.Test;

class ConditionsTest {

    private final Conditions conditions = new Conditions();

    @Test
    void a_condition_is_an_error_once_for_each_reason() {
        try (var log = new CapturedLog()) {
            for (var reason : new String[] {"403 ACCESS_REFUSED", "403 ACCESS_REFUSED", "404 NOT_FOUND"})
                conditions.report(new BrokerCondition("queue a.queue", reason, "Give the user the right"));

            assertThat(log.text().lines().filter(line -> line.contains("a.queue")))
                    .hasSize(2)
                    .allMatch(line -> line.contains("ERROR") && line.contains("Give the user the right"));
        }
    }

    @Test
    void the_end_of_a_condition_is_an_info_line() {
        conditions.report(new BrokerCondition("queue b.queue", "403 ACCESS_REFUSED", "Give the user the right"));
        try (var log = new CapturedLog()) {
            conditions.resolve("queue b.queue");
            conditions.resolve("queue b.queue");

            assertThat(log.text().lines().filter(line -> line.contains("b.queue")))
                    .singleElement()
                    .matches(line -> line.contains("INFO") && line.contains("in order again"));
        }
    }
}
