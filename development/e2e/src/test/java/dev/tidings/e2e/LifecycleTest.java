package dev.tidings.e2e;

import static dev.tidings.e2e.Applications.QUEUE;
import static dev.tidings.e2e.Applications.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.BrokerStatus;
import dev.tidings.ConfigurationException;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Delivery;
import dev.tidings.spi.Transactions;
import dev.tidings.testkit.ForwardingBroker;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Building, starting and closing an application. */
class LifecycleTest {

    @RegisterExtension
    final Applications applications = new Applications();

    @Test
    void an_incomplete_application_is_not_built() {
        assertThatThrownBy(() -> Tidings.builder()
                        .format(CloudEventsJson.format())
                        .source("urn:test")
                        .build())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("Tidings has no broker");
        assertThatThrownBy(() -> Tidings.builder()
                        .broker(applications.broker().connect())
                        .source("urn:test")
                        .build())
                .hasMessageContaining("Tidings has no format");
        assertThatThrownBy(() -> Tidings.builder()
                        .broker(applications.broker().connect())
                        .format(CloudEventsJson.format())
                        .build())
                .hasMessageContaining("Tidings has no source");
    }

    @Test
    void an_application_can_start_before_its_broker() {
        applications.broker().stop();
        var handled = new LinkedBlockingQueue<String>();
        var tidings = applications.start(application -> application
                .startTimeout(Duration.ofMillis(50))
                .subscribe(Subscription.of(QUEUE)
                        .on(
                                UserCreated.class,
                                (message, tx) -> handled.add(message.data().userId()))));

        applications.broker().start();
        tidings.publisher().publish(new UserCreated("u1", "ada@example.org"));

        assertThat(take(handled)).isEqualTo("u1");
    }

    /** H19: stop fetching, finish, close. */
    @Test
    void a_close_waits_only_for_running_handlers() throws InterruptedException {
        var begun = new CountDownLatch(1);
        var go = new CountDownLatch(1);
        var finished = new AtomicInteger();
        var tidings = applications.start(application -> application
                .types(EmailSent.class)
                .subscribe(Subscription.of(QUEUE).concurrency(1).on(UserCreated.class, (message, tx) -> {
                    begun.countDown();
                    go.await();
                    tx.publish(new EmailSent(message.data().userId())); // the broker is still connected
                    finished.incrementAndGet();
                })));
        for (int i = 0; i < 5; i++) tidings.publisher().publish(new UserCreated("u" + i, "ada@example.org"));
        begun.await();

        var closing = Thread.ofVirtual().start(tidings::close);
        await().until(() -> applications.broker().waiting(QUEUE) == 4);
        assertThat(closing.isAlive()).isTrue();
        go.countDown();

        closing.join();
        assertThat(finished).hasValue(1);
        assertThat(applications.broker().waiting(QUEUE)).isEqualTo(4);
        assertThat(applications.broker().waiting(QUEUE + ".dlq")).isZero();
    }

    @Test
    void an_endless_handler_is_interrupted_and_its_message_returns() throws Exception {
        var begun = new CountDownLatch(1);
        var tidings = applications.start(application -> application
                .drainTimeout(Duration.ofMillis(100))
                .subscribe(Subscription.of(QUEUE).on(UserCreated.class, (message, tx) -> {
                    begun.countDown();
                    new CountDownLatch(1).await();
                })));
        tidings.publisher().publish(new UserCreated("u1", "ada@example.org"));
        begun.await();

        tidings.close();

        await().until(() -> applications.broker().waiting(QUEUE) == 1);
        assertThat(applications.broker().waiting(QUEUE + ".dlq")).isZero();
    }

    @Test
    void h34_a_failed_start_stops_all_started_parts() {
        var client = new Faulty(applications.broker().connect());
        var tidings = applications
                .builder()
                .broker(client)
                .subscribe(Subscription.of(QUEUE).on(UserCreated.class, (message, tx) -> {}))
                .build();

        assertThatThrownBy(tidings::start).isInstanceOf(LinkageError.class);

        assertThat(client.status()).isInstanceOf(BrokerStatus.Stopped.class);
    }

    @Test
    void h34_a_failed_close_still_closes_other_parts() {
        var client = new Faulty(applications.broker().connect());
        client.consumes = true;
        var tidings = applications
                .builder()
                .broker(client)
                .subscribe(Subscription.of(QUEUE).on(UserCreated.class, (message, tx) -> {}))
                .subscribe(Subscription.of("other.queue").on(EmailSent.class, (message, tx) -> {}))
                .build();
        tidings.start();

        assertThatThrownBy(tidings::close).isInstanceOf(LinkageError.class);

        assertThat(client.closed).hasValue(2);
        assertThat(client.status()).isInstanceOf(BrokerStatus.Stopped.class);
        tidings.close();
    }

    /** Fails when it consumes, or when a consumption is closed. */
    private static final class Faulty extends ForwardingBroker {

        private final AtomicInteger closed = new AtomicInteger();
        private volatile boolean consumes;

        Faulty(Broker broker) {
            super(broker);
        }

        @Override
        public Consumption consume(String queue, int prefetch, Consumer<Delivery> receiver) {
            if (!consumes) throw new LinkageError("as this test wants it");
            var consumption = super.consume(queue, prefetch, receiver);
            return new Consumption() {
                @Override
                public void close() {
                    consumption.close();
                    closed.incrementAndGet();
                    throw new LinkageError("as this test wants it");
                }

                @Override
                public void giveBack() {
                    consumption.giveBack();
                }
            };
        }
    }

    @Test
    void start_and_close_may_come_in_any_order() {
        var neverStarted = applications.builder().build();
        neverStarted.close();
        neverStarted.start();
        var twice = applications.start(application -> application.transactions(Transactions.none()));
        twice.start();
        twice.close();
        twice.close();

        assertThatThrownBy(() -> neverStarted.publisher().publish(new UserCreated("u1", "ada@example.org")))
                .isInstanceOf(ConfigurationException.class); // the type is not registered
    }
}
