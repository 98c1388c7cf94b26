package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerRefusalException;
import dev.tidings.BrokerStatus;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.net.URI;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** If the broker refuses a queue, an application starts without it, or fails with {@code failFast}. */
@Tag("rabbitmq")
@Tag("faults")
class RefusedStartTest {

    private final RabbitNode node = RabbitNode.shared();
    private final String user = "user-" + UUID.randomUUID();

    @BeforeEach
    void addUserThatMayConfigureOneQueueOnly() {
        node.ctl("add_user", user, "secret");
        node.ctl("set_permissions", user, "^granted\\.queue(\\.dlq)?$|^user\\.events$", ".*", ".*");
    }

    @AfterEach
    void deleteUser() {
        node.ctl("delete_user", user);
    }

    @Test
    void an_application_starts_without_a_refused_queue() {
        try (var tidings = builder("secret").build()) {
            tidings.start();

            await().until(() -> tidings.status() instanceof BrokerStatus.Connected);
            await().until(() ->
                    tidings.conditions().stream().map(BrokerCondition::about).anyMatch("queue refused.queue"::equals));
            assertThat(tidings.conditions()).noneMatch(each -> each.about().contains("granted"));
        }
    }

    @Test
    void a_fail_fast_start_names_the_refused_queue() {
        var tidings = builder("secret").failFast(true).build();

        assertThatThrownBy(tidings::start)
                .isInstanceOf(BrokerRefusalException.class)
                .hasMessageContainingAll("queue refused.queue", "ACCESS_REFUSED", "configure");
        assertThat(tidings.status()).isInstanceOf(BrokerStatus.Stopped.class);
    }

    @Test
    void a_wrong_password_is_reported_but_not_shown() {
        var tidings = builder("wr0ng").failFast(true).build();

        assertThatThrownBy(tidings::start)
                .isInstanceOf(BrokerRefusalException.class)
                .hasMessageContaining("Correct user and password")
                .hasMessageNotContaining("wr0ng");
        assertThat(tidings.status()).isInstanceOf(BrokerStatus.Stopped.class);
    }

    private Tidings.Builder builder(String password) {
        return Tidings.builder()
                .source("urn:tidings:test")
                .broker(RabbitBroker.builder(uri(password)).build())
                .format(CloudEventsJson.format())
                .startTimeout(Duration.ofMinutes(2)) // the broker's answer ends the wait
                .subscribe(Subscription.of("granted.queue").on(UserCreated.class, (message, tx) -> {}))
                .subscribe(Subscription.of("refused.queue").on(UserCreated.class, (message, tx) -> {}));
    }

    private URI uri(String password) {
        return URI.create("amqp://" + user + ":" + password + "@127.0.0.1:" + node.port());
    }
}
