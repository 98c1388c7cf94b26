package dev.tidings.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.spring.Fleet.ShipSighted;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The annotation and the property that name a former queue. */
@Tag("faults")
class FormerQueuesTest {
    @RegisterExtension
    static final Database database = new Database();

    static class Lookout {
        @Subscribe(queue = "${queue}", formerly = "${former:}")
        void on(ShipSighted ship) {}
    }

    @Test
    void the_annotation_and_each_form_of_the_property_move_the_work() {
        deploy("ships.a");
        deploy("ships.b", "former=ships.a");
        deploy("ships.c", "tidings.subscriptions[ships.c].formerly=unknown, ships.b");
        deploy(
                "ships.d",
                "tidings.subscriptions.ships.d.formerly[0]=ships.c",
                "tidings.subscriptions.ships.d.formerly[1]=unknown");
        deploy("ships.d", "tidings.subscriptions[ships.d].formerly=");
    }

    private void deploy(String queue, String... properties) {
        database.under(new ApplicationContextRunner(), 6)
                .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                .withPropertyValues("spring.application.name=harbour", "tidings.broker.type=postgres", "queue=" + queue)
                .withPropertyValues(properties)
                .withBean(Lookout.class)
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    await().untilAsserted(() -> assertThat(database.texts("select queue from tidings.service_binding"))
                            .containsExactly(queue));
                });
    }
}
