package dev.tidings.spring.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.Correlation;
import dev.tidings.ReplyType;
import dev.tidings.Requester;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Fleet.VoyageEnded;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.MessagesMissed;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.internal.monitoring.RequestCorrelation;
import dev.tidings.testkit.Patience;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class BroadcastAndRequestTest {

    @CommandType("pilot.ask")
    record AskPilot() implements Command<Pilot> {}

    @ReplyType("pilot.named")
    record Pilot(String correlationId) {}

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    static class Chart {

        final List<String> seen = new CopyOnWriteArrayList<>();

        @Subscribe(queue = "chart", broadcast = true)
        void on(ShipSighted event) {
            seen.add(event.name());
        }

        @Subscribe(queue = "chart", broadcast = true)
        void on(VoyageEnded event) {}

        @EventListener
        void on(MessagesMissed missed) {
            seen.add("missed on " + missed.queue());
        }
    }

    static class Logbook {

        @Subscribe(queue = "chart")
        void on(Fleet.LogWritten event) {}
    }

    private ApplicationContextRunner answering() {
        return database.under(harbour.application(), 4)
                .withBean(
                        Subscription.class,
                        () -> Subscription.of("pilots.queue")
                                .answer(AskPilot.class, (message, tx) -> new Pilot(message.correlationId())));
    }

    @Test
    void the_methods_of_a_broadcast_share_one_queue_and_one_event_for_each_gap() {
        harbour.application()
                .withPropertyValues(
                        "tidings.subscriptions.chart.retry.immediate=2", "tidings.subscriptions.chart.retry.attempts=3")
                .withBean(Chart.class)
                .run(context -> {
                    var seen = context.getBean(Chart.class).seen;
                    await().until(() -> !seen.isEmpty());

                    harbour.publish(ShipSighted.called("Argo"));

                    await().untilAsserted(() -> assertThat(seen).containsExactly("missed on chart", "Argo"));
                });
    }

    @Test
    void a_property_or_a_method_that_needs_the_store_fails_the_start_of_a_broadcast() {
        var application = harbour.application().withBean(Chart.class);

        application
                .withPropertyValues("tidings.subscriptions.chart.retry.attempts=3")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContaining("broadcast and a retry with a delay exclude each other"));
        application
                .withBean(Logbook.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContaining("only some of its handlers are a broadcast"));
    }

    @Test
    void the_requester_passes_on_the_correlation_of_the_http_request() {
        answering()
                .withBean(RequestCorrelation.class, () -> () -> Correlation.of("voyage-7"))
                .run(context -> assertThat(
                                context.getBean(Requester.class).request(new AskPilot(), Patience.OF_CONTRACTS))
                        .isEqualTo(new Pilot("voyage-7")));
    }

    @Test
    void a_request_in_a_transaction_of_spring_is_refused() {
        answering().run(context -> {
            var transaction = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));

            for (var requester : List.of(
                    context.getBean(Requester.class),
                    context.getBean(Tidings.class).requester()))
                assertThatIllegalStateException()
                        .isThrownBy(() -> transaction.executeWithoutResult(
                                status -> requester.request(new AskPilot(), Patience.OF_CONTRACTS)))
                        .withMessageContaining("this thread is in a transaction");
        });
    }
}
