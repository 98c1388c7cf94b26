package dev.tidings.spring.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.CircuitBreaker;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

class HealthTest {

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void an_open_circuit_breaker_shows_attention_and_its_queue() {
        var health = new TidingsHealthIndicator(new TidingsHealth(
                        () -> new BrokerStatus.Connected("here"),
                        List::of,
                        () -> Map.of("mails.queue", CircuitBreaker.State.OPEN),
                        () -> List.of(TroubleKind.CIRCUIT_BREAKER_OPEN.at("mails.queue", 1, "OPEN"))))
                .health();

        assertThat(health.getStatus()).isEqualTo(TidingsHealthIndicator.ATTENTION);
        assertThat(health.getDetails())
                .containsEntry("circuitBreakers", Map.of("mails.queue", CircuitBreaker.State.OPEN));
    }

    @Test
    void late_messages_show_attention_and_their_age() {
        var health = new TidingsHealthIndicator(new TidingsHealth(
                        () -> new BrokerStatus.Connected("here"),
                        List::of,
                        Map::of,
                        () -> List.of(TroubleKind.OVER_AGE_BUDGET.late("mails.queue", 1, Duration.ofSeconds(45)))))
                .health();

        assertThat(health.getStatus()).isEqualTo(TidingsHealthIndicator.ATTENTION);
        assertThat(health.getDetails()).containsEntry("lateMessages", Map.of("mails.queue", "45 s"));
    }

    @Test
    void health_shows_the_breaker_of_a_subscription_bean() {
        harbour.application()
                .withBean(
                        "lookout",
                        Subscription.class,
                        () -> Subscription.of("lookout.queue")
                                .on(ShipSighted.class, (message, tx) -> {})
                                .circuitBreaker(new AlwaysClosed()))
                .run(context -> assertThat(context.getBean(TidingsHealthIndicator.class)
                                .health()
                                .getDetails())
                        .containsEntry("circuitBreakers", Map.of("lookout.queue", CircuitBreaker.State.CLOSED)));
    }

    @Test
    void health_follows_the_broker_down_and_up() {
        harbour.application().run(context -> {
            var health = context.getBean(TidingsHealthIndicator.class);
            assertThat(health.health().getStatus()).isEqualTo(Status.UP);
            assertThat(health.health().getDetails()).containsOnlyKeys("broker");

            harbour.broker().stop();
            await().until(() -> health.health().getStatus().equals(Status.DOWN));
            assertThat(health.health().getDetails()).containsOnlyKeys("reason");

            harbour.broker().start();
            await().until(() -> health.health().getStatus().equals(Status.UP));

            context.getBean(Tidings.class).close();
            assertThat(health.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
        });
    }

    @Test
    void a_refusal_of_the_broker_shows_attention_and_remedy() {
        var refused = new BrokerCondition("queue sighted.queue", "403 ACCESS_REFUSED", "Give the user configure");
        var health = of(new BrokerStatus.Connected("here"), refused);

        assertThat(health.getStatus()).isEqualTo(TidingsHealthIndicator.ATTENTION);
        assertThat(health.getDetails())
                .containsEntry("broker", "here")
                .containsEntry(
                        "conditions",
                        List.of(Map.of(
                                "about", "queue sighted.queue",
                                "reason", "403 ACCESS_REFUSED",
                                "remedy", "Give the user configure")));
    }

    @Test
    void a_refused_password_is_down_with_its_remedy() {
        var refused = new BrokerCondition("publishing connection to sea:5672", "password refused", "Correct it");
        var health = of(new BrokerStatus.Disconnected("password refused"), refused);

        assertThat(health.getStatus()).isEqualTo(Status.DOWN);
        assertThat(health.getDetails()).containsKeys("reason", "conditions");
    }

    @Test
    void a_broker_that_blocks_publishers_is_out_of_service() {
        assertThat(of(new BrokerStatus.Blocked("low on memory")))
                .isEqualTo(Health.outOfService()
                        .withDetail("reason", "low on memory")
                        .build());
    }

    @Test
    void no_detail_shows_credentials() {
        assertThat(of(new BrokerStatus.Disconnected("no way to amqp://sailor:hush@sea:5672/fleet"))
                        .getDetails())
                .isEqualTo(Map.of("reason", "no way to amqp://******@sea:5672/fleet"));
    }

    @Test
    void it_can_be_taken_out() {
        harbour.application()
                .withPropertyValues("management.health.tidings.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(TidingsHealthIndicator.class));
    }

    private static Health of(BrokerStatus status, BrokerCondition... refused) {
        var troubles = Stream.of(refused)
                .map(each -> TroubleKind.BROKER_REFUSES.at(each.about(), 1, each.reason()))
                .toList();
        return new TidingsHealthIndicator(
                        new TidingsHealth(() -> status, () -> List.of(refused), Map::of, () -> troubles))
                .health();
    }

    /** A circuit breaker that the application defines itself. */
    private record AlwaysClosed() implements CircuitBreaker {

        @Override
        public String name() {
            return "lookout";
        }

        @Override
        public State state() {
            return State.CLOSED;
        }

        @Override
        public boolean tryBegin() {
            return true;
        }

        @Override
        public void succeeded(Duration took) {}

        @Override
        public void failed(Duration took, Throwable failure) {}

        @Override
        public void notBegun() {}

        @Override
        public Runnable onChange(Runnable listener) {
            return () -> {};
        }
    }
}
