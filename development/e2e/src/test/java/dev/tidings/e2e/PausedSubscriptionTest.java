package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Message;
import dev.tidings.Ordering;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.resilience4j.Resilience4jBreaker;
import dev.tidings.spi.Delivery;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.lang.ref.WeakReference;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A person pauses a subscription while its service runs. */
@Tag("faults")
class PausedSubscriptionTest {

    @RegisterExtension
    final Applications applications = new Applications();

    private final InMemoryStore store = InMemoryStore.create();

    private Tidings start(BlockingQueue<Message<UserCreated>> received) {
        return applications.start(application -> application
                .store(store)
                .subscribe(Subscription.of(QUEUE)
                        .ordered()
                        .on(UserCreated.class, (message, tx) -> received.add(message))));
    }

    @Test
    void paused_messages_wait_in_order_until_resumed() {
        var received = new LinkedBlockingQueue<Message<UserCreated>>();
        store.parts().pauses().pause(QUEUE, "the mail server moves");
        var tidings = start(received);

        for (int i = 0; i < 3; i++) tidings.publisher().publish(new UserCreated("ada", "mail-" + i));
        await().until(() -> applications.broker().waiting(QUEUE) == 3);
        assertThat(received).isEmpty();
        store.parts().pauses().resume(QUEUE);

        for (int i = 0; i < 3; i++) assertThat(take(received).data().email()).isEqualTo("mail-" + i);
    }

    /** The store cannot keep the order of such a queue, so its deliveries wait in the instance. */
    @Test
    void copies_from_lost_connections_leave_memory_while_a_breaker_holds_them() {
        var deliveries = new ConcurrentLinkedQueue<WeakReference<Delivery>>();
        var mails = CircuitBreaker.ofDefaults("mails");
        var consumes = new AtomicBoolean();
        var tidings = applications.start(application -> application
                .broker(new ForwardingBroker(applications.broker().connect()) {
                    @Override
                    public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
                        consumes.set(true);
                        return super.consume(queue, prefetch, delivery -> {
                            deliveries.add(new WeakReference<>(delivery));
                            receiver.accept(delivery);
                        });
                    }
                })
                .store(store)
                .subscribe(Subscription.of(QUEUE)
                        .ordered(Ordering.SKIP)
                        .circuitBreaker(Resilience4jBreaker.of(mails))
                        .on(UserCreated.class, (message, tx) -> {})));
        await().untilTrue(consumes);
        mails.transitionToForcedOpenState();
        for (int i = 0; i < 4; i++) tidings.publisher().publish(new UserCreated("ada-" + i, "ada@example.org"));

        for (int copies = 4; copies <= 20; copies += 4) {
            int delivered = copies;
            await().until(() -> deliveries.size() == delivered);
            if (copies < 20) applications.broker().dropConnections();
        }

        await().untilAsserted(() -> {
            System.gc();
            assertThat(deliveries)
                    .filteredOn(delivery -> delivery.get() != null)
                    .hasSize(4);
        });
    }

    @Test
    void a_running_subscription_pauses_and_another_goes_on() {
        var received = new LinkedBlockingQueue<Message<UserCreated>>();
        var other = new LinkedBlockingQueue<Message<UserCreated>>();
        var tidings = start(received);
        applications.start(application -> application
                .store(store)
                .subscribe(Subscription.of("other.queue")
                        .formerly()
                        .on(UserCreated.class, (message, tx) -> other.add(message))));
        tidings.publisher().publish(new UserCreated("before", "ada@example.org"));
        take(received);

        store.parts().pauses().pause(QUEUE, "the mail server moves");

        await().until(() -> {
            tidings.publisher().publish(new UserCreated("meanwhile", "ada@example.org"));
            take(other);
            return applications.broker().waiting(QUEUE) > 1;
        });
    }
}
