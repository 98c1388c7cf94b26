package manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Recurring;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.micrometer.TidingsMetrics;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.resilience4j.BreakerSettings;
import dev.tidings.resilience4j.Resilience4jBreaker;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.LocalDate;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

/** The guides to retries, order, circuit breakers, later messages and metrics. */
class FailuresTest extends Frame {

    @EventType("invoice.issued")
    record InvoiceIssued(@Subject String customer, int number) {}

    static class AddressUnknown extends RuntimeException {}

    interface Mails {
        void send(InvoiceIssued invoice);
    }

    final String ada = "ada";
    final Mails mails = invoice -> {
        if (invoice.customer().isEmpty()) throw new IllegalStateException("no customer");
        if (invoice.customer().equals("nobody")) throw new AddressUnknown();
        seen.add(invoice.number());
    };

    @Test
    void a_hopeless_message_becomes_a_dead_letter() {
        var subscription = Subscription.of("mail.invoices.queue")
                .on(InvoiceIssued.class, (message, tx) -> mails.send(message.data()))
                .retry(Backoff.exponential(ofSeconds(1)).max(ofMinutes(10)).attempts(12))
                .retryOn(
                        IllegalStateException.class, Backoff.fixed(ofSeconds(1)).immediately(1))
                .deadLetterOn(AddressUnknown.class);
        var forADay =
                Backoff.exponential(ofMinutes(1)).max(ofHours(1)).jitter(0).attempts(30);
        start(builder.subscribe(subscription.retryOn(IOException.class, forADay)));

        publish(new InvoiceIssued("nobody", 1), new InvoiceIssued(ada, 2));

        expect(2);
        await().until(() ->
                tidings.deadLetters().list(UnhandledFilter.ALL, 0, 10).size() == 1);
    }

    @Test
    void an_ordered_queue_gets_scheduled_messages() {
        var subscription = Subscription.of("mail.invoices.queue")
                .on(InvoiceIssued.class, (message, tx) -> mails.send(message.data()))
                .ordered();
        start(builder.subscribe(subscription));

        var reminder = tidings.callInTransaction(tx -> tx.schedule(ofSeconds(1), new InvoiceIssued(ada, 1)));
        var other = tidings.callInTransaction(tx -> tx.schedule(ofMinutes(10), new InvoiceIssued(ada, 2)));
        tidings.inTransaction(tx -> tx.cancel(other.message().id()));

        expect(reminder.message().data().number());
        expectRows("select count(*) from " + schema + ".scheduled", 0L);
    }

    @Test
    void a_closed_circuit_breaker_lets_calls_pass() throws Exception {
        var mailServer = Resilience4jBreaker.of("mail-server", BreakerSettings.DEFAULT.open(ofSeconds(1)));
        var subscription = Subscription.of("mail.invoices.queue")
                .on(InvoiceIssued.class, (message, tx) -> mails.send(message.data()))
                .circuitBreaker(mailServer);
        start(builder.subscribe(subscription));

        publish(new InvoiceIssued(ada, 1));
        var answer = mailServer.call(() -> "accepted"); // your call

        assertThat(answer).isEqualTo("accepted");
        expect(1);
    }

    @Test
    void a_recurring_message_is_registered_and_the_metrics_are_served() throws Exception {
        int port = 0;
        @EventType("report.due")
        record ReportDue(LocalDate day) {}

        builder.recurring(Recurring.of(
                "nightly-report",
                "0 0 3 * * *",
                ZoneId.of("Europe/Berlin"),
                ReportDue.class,
                tick -> new ReportDue(tick.toLocalDate())));
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        builder.listener(TidingsMetrics.of(registry));

        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/metrics", exchange -> {
            try (exchange) {
                var metrics = registry.scrape().getBytes(UTF_8);
                exchange.sendResponseHeaders(200, metrics.length);
                exchange.getResponseBody().write(metrics);
            }
        });
        server.start();
        closing(() -> server.stop(0));
        start(builder);

        expectRows("select name from " + schema + ".recurrence", "nightly-report");
        var page = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/metrics")
                .toURL();
        await().untilAsserted(
                        () -> assertThat(page.openStream()).asString(UTF_8).contains("tidings_broker_connected"));
    }

    @Test
    void a_renamed_queue_continues_the_former_one() {
        start(service(PostgresBroker.of(dataSource), CloudEventsJson.format())
                .subscribe(Subscription.of("payments").on(InvoiceIssued.class, noting())));
        tidings.close();
        var subscription = Subscription.of("billing").formerly("payments");
        start(service(PostgresBroker.of(dataSource), CloudEventsJson.format())
                .subscribe(subscription.on(InvoiceIssued.class, noting())));

        publish(new InvoiceIssued(ada, 1));

        expect(new InvoiceIssued(ada, 1));
    }
}
