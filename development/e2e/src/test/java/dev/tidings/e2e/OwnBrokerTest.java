package dev.tidings.e2e;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.ConfigurationException;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.spi.BrokerAdmin;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A broker of the application, which only publishes and consumes. */
class OwnBrokerTest {

    @EventType("door.opened")
    record Opened(String door) {}

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();
    private final AtomicInteger handled = new AtomicInteger();

    private Tidings start(Subscription subscription) {
        var broker = new ForwardingBroker(applications.broker().connect()) {
            @Override
            public BrokerAdmin admin() {
                return BrokerAdmin.basic(this);
            }
        };
        return applications.start(each -> each.broker(broker)
                .store(store)
                .subscribe(subscription.on(Opened.class, (message, tx) -> handled.incrementAndGet())));
    }

    @Test
    void events_arrive_also_if_a_former_queue_has_never_existed() {
        var tidings = start(Subscription.of("doors").formerly("gates"));

        tidings.inTransaction(tx -> tx.publish(new Opened("front")));

        await().until(() -> handled.get() == 1);
    }

    @Test
    void a_move_fails_the_start() {
        start(Subscription.of("gates")).close();

        assertThatThrownBy(() -> start(Subscription.of("doors").formerly("gates")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("cannot move work between queues");
    }
}
