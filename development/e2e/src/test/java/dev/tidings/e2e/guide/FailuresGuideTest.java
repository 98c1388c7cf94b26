package dev.tidings.e2e.guide;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.CircuitBreaker.State;
import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.resilience4j.BreakerSettings;
import dev.tidings.resilience4j.Resilience4jBreaker;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs the code of the guides about failing handlers, with broker and store in memory. */
class FailuresGuideTest {

    @EventType("invoice.issued")
    public record InvoiceIssued(@Subject UUID customer, int number) {}

    private static final class Mails {

        private final List<Integer> sent = new CopyOnWriteArrayList<>();
        private final AtomicInteger failures = new AtomicInteger();

        void send(InvoiceIssued invoice) {
            if (failures.getAndDecrement() > 0) throw new IllegalStateException("not now");
            sent.add(invoice.number());
        }
    }

    private static final class AddressUnknown extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final InMemoryBroker memory = InMemoryBroker.create();
    private final Mails mails = new Mails();
    private final UUID ada = UUID.randomUUID();

    @Test
    void a_message_is_tried_again() {
        mails.failures.set(1);
        // snippet: retry
        var subscription = Subscription.of("mail.invoices.queue")
                .on(InvoiceIssued.class, (message, tx) -> mails.send(message.data()))
                .retry(Backoff.exponential(ofSeconds(1)).max(ofMinutes(10)).attempts(12))
                .retryOn(
                        IllegalStateException.class, Backoff.fixed(ofSeconds(1)).immediately(1))
                .deadLetterOn(AddressUnknown.class);
        // end
        try (var tidings = start(subscription)) {
            tidings.inTransaction(tx -> tx.publish(new InvoiceIssued(ada, 1)));

            await().until(() -> mails.sent.equals(List.of(1)));
        }
    }

    @Test
    void thirty_attempts_take_a_day() {
        // snippet: retry-for-a-day
        var forADay =
                Backoff.exponential(ofMinutes(1)).max(ofHours(1)).jitter(0).attempts(30);
        // end
        var total = IntStream.rangeClosed(1, forADay.attempts())
                .mapToObj(failed -> forADay.after(failed, new Random(1)).orElse(Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);

        assertThat(total.toHours()).isEqualTo(24);
    }

    @Test
    void messages_of_one_subject_keep_their_order() {
        mails.failures.set(1);
        // snippet: ordered
        var subscription = Subscription.of("mail.invoices.queue")
                .on(InvoiceIssued.class, (message, tx) -> mails.send(message.data()))
                .ordered();
        // end
        try (var tidings = start(subscription.retry(Backoff.fixed(Duration.ofMillis(50))))) {
            tidings.inTransaction(tx -> tx.publishAll(
                    List.of(new InvoiceIssued(ada, 1), new InvoiceIssued(ada, 2), new InvoiceIssued(ada, 3))));

            await().until(() -> mails.sent.size() == 3);
            assertThat(mails.sent).containsExactly(1, 2, 3);
        }
    }

    @Test
    void an_outage_opens_the_circuit_breaker() throws Exception {
        mails.failures.set(12);
        // snippet: circuit-breaker
        var mailServer = Resilience4jBreaker.of("mail-server", BreakerSettings.DEFAULT.open(ofSeconds(1)));
        var subscription = Subscription.of("mail.invoices.queue")
                .on(InvoiceIssued.class, (message, tx) -> mails.send(message.data()))
                .circuitBreaker(mailServer);
        // end
        try (var tidings = start(subscription)) {
            for (int number = 1; number <= 30; number++) {
                var issued = new InvoiceIssued(UUID.randomUUID(), number);
                tidings.inTransaction(tx -> tx.publish(issued));
            }

            await().until(() -> mails.sent.size() == 30);
            assertThat(mailServer.state()).isEqualTo(State.CLOSED);
        }
        assertThat(callDirectly(mailServer)).isEqualTo("accepted");
    }

    private static String callDirectly(Resilience4jBreaker mailServer) throws Exception {
        // snippet: outgoing-call
        var answer = mailServer.call(() -> "accepted"); // your call
        // end
        return answer;
    }

    @Test
    void a_message_can_be_scheduled_and_cancelled() {
        try (var tidings = start(Subscription.of("mail.invoices.queue")
                .on(InvoiceIssued.class, (message, tx) -> mails.send(message.data())))) {
            // snippet: scheduled
            var reminder = tidings.callInTransaction(tx -> tx.schedule(ofSeconds(1), new InvoiceIssued(ada, 1)));
            var other = tidings.callInTransaction(tx -> tx.schedule(ofMinutes(10), new InvoiceIssued(ada, 2)));
            tidings.inTransaction(tx -> tx.cancel(other.message().id()));
            // end

            await().until(() -> mails.sent.equals(List.of(1)));
            assertThat(reminder.due()).isNotNull();
            assertThat(tidings.<Boolean>callInTransaction(
                            tx -> tx.cancel(other.message().id())))
                    .as("there is nothing left to cancel")
                    .isFalse();
        }
    }

    private Tidings start(Subscription subscription) {
        var tidings = Tidings.builder()
                .source("urn:shop:mail-service")
                .broker(memory.connect())
                .format(CloudEventsJson.format())
                .store(InMemoryStore.create())
                .subscribe(subscription)
                .build();
        tidings.start();
        return tidings;
    }
}
