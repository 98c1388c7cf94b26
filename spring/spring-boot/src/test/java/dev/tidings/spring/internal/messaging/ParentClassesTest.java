package dev.tidings.spring.internal.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Publisher;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Harbour;
import dev.tidings.spring.Subscribe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A {@link Subscribe} method gets the declared classes below its parameter. */
class ParentClassesTest {

    interface Audited {}

    public static class OrderEvent implements Audited {
        public String id = "7";
    }

    public static class Placed extends OrderEvent {}

    record Office(Publisher publisher) {

        @Subscribe(queue = "audit")
        void audited(Audited event) {
            publisher.publish(new LogWritten("interface"));
        }

        @Subscribe(queue = "orders")
        void parent(OrderEvent event) {
            publisher.publish(new LogWritten("parent"));
        }

        @Subscribe(queue = "both")
        void others(OrderEvent event) {
            publisher.publish(new LogWritten("others"));
        }

        @Subscribe(queue = "both")
        void placed(Placed event) {
            publisher.publish(new LogWritten("placed"));
        }
    }

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void the_nearest_method_of_each_queue_gets_a_subclass() {
        harbour.application()
                .withBean(Office.class)
                .withPropertyValues(
                        "tidings.events[0].type=" + OrderEvent.class.getName(),
                        "tidings.events[0].name=order.changed",
                        "tidings.events[1].type=" + Placed.class.getName(),
                        "tidings.events[1].name=order.placed")
                .run(context -> {
                    context.getBean(Publisher.class).publish(new Placed());

                    await().untilAsserted(() ->
                            assertThat(harbour.entries()).containsExactlyInAnyOrder("interface", "parent", "placed"));
                });
    }
}
