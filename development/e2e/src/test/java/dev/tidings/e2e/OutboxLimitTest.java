package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.OutboxFullException;
import dev.tidings.RelaySettings;
import dev.tidings.Tidings;
import dev.tidings.testkit.memory.InMemoryStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** During an outage of the broker, a limit keeps the outbox from filling the database. */
class OutboxLimitTest {

    @RegisterExtension
    final Applications applications = new Applications();

    private static boolean isRefused(Tidings tidings) {
        try {
            tidings.callInTransaction(tx -> tx.publish(new UserCreated("ada", "ada@example.org")));
            return false;
        } catch (OutboxFullException e) {
            assertThat(e).hasMessageContaining("more than 3 messages wait in the outbox");
            return true;
        }
    }

    @Test
    void publishing_is_refused_until_the_broker_is_back() {
        var tidings = applications.start(application -> application
                .store(InMemoryStore.create())
                .relay(RelaySettings.DEFAULT.maxWaiting(3))
                .types(UserCreated.class));
        applications.broker().stop();

        await().until(() -> isRefused(tidings));
        applications.broker().start();

        await().until(() -> !isRefused(tidings));
    }
}
