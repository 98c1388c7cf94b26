package dev.tidings.spring.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Methods of one queue take the same class from different exchanges. */
class SubscribeExchangeTest {

    @RegisterExtension
    final Harbour harbour = new Harbour();

    public record Crate(String name) {}

    record Quay(Publisher publisher) {
        @Subscribe(queue = "crates")
        void on(Crate crate) {
            publisher.publish(new LogWritten("quay " + crate.name()));
        }
    }

    record Yard(Publisher publisher) {
        @Subscribe(
                queue = "crates",
                exchange = {"rail", "${second:road}"})
        void on(Crate crate) {
            publisher.publish(new LogWritten("yard " + crate.name()));
        }
    }

    static class Choosy {
        @Subscribe(queue = "crates", exchange = "rail", routingKeys = "crate.moved")
        void on(Crate crate) {}
    }

    private ApplicationContextRunner application(Class<?> bean) {
        return harbour.application()
                .withPropertyValues(
                        "tidings.events[0].type=" + Crate.class.getName(),
                        "tidings.events[0].name=crate.moved",
                        "tidings.events[0].exchange=sea",
                        "tidings.events[0].other-exchanges=rail,road")
                .withBean(Quay.class)
                .withBean(bean);
    }

    @Test
    void each_bean_gets_its_exchanges() {
        application(Yard.class).run(context -> {
            var publisher = context.getBean(Tidings.class).publisher();
            publisher.publish(new Crate("tea"));
            publisher.publish(new Crate("coal"), PublishOptions.none().exchange("rail"));
            publisher.publish(new Crate("milk"), PublishOptions.none().exchange("road"));

            await().untilAsserted(() ->
                    assertThat(harbour.entries()).containsExactlyInAnyOrder("quay tea", "yard coal", "yard milk"));
        });
    }

    @Test
    void two_methods_need_different_exchanges_and_the_same_routing_keys() {
        application(Yard.class)
                .withPropertyValues("second=sea")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("handled twice", "Quay.on", "Yard.on"));
        application(Choosy.class)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("Use the same keys"));
    }
}
