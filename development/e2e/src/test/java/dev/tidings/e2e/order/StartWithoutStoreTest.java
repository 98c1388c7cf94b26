package dev.tidings.e2e.order;

import static dev.tidings.e2e.order.Registry.publish;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.order.Registry.Billed;
import dev.tidings.e2e.order.Registry.Moved;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An instance starts while it cannot reach its store, so it cannot announce its bindings. */
@Tag("rabbitmq")
@Tag("faults")
class StartWithoutStoreTest {

    @RegisterExtension
    final Registry registry = new Registry();

    private final AtomicBoolean isCutOff = new AtomicBoolean(true);

    @ParameterizedTest
    @EnumSource
    void a_new_handler_gets_no_event_that_an_old_instance_has_passed(Transport transport) {
        registry.use(transport);
        registry.subscribers(1, Moved.class);
        var publisher = registry.publisher("customers");
        registry.awaitReaders(publisher, 1);
        registry.subscriberCutOff(isCutOff, Moved.class, Billed.class);
        publish(publisher, new Billed("ada", 1), new Moved("ada", 2));
        registry.awaitEffects(1);
        await().until(() -> registry.count("{schema}_customers.outbox") == 0);

        isCutOff.set(false);
        await().until(() -> registry.count("{schema}.queue_start where since > 0") == 2);
        publish(publisher, new Billed("ada", 3));

        registry.awaitEffects(2);
        await().until(() -> registry.count("{schema}.unhandled") == 0);
        assertThat(registry.effects()).containsEntry("ada", List.of(2, 3));
    }

    @ParameterizedTest
    @EnumSource
    void a_queue_that_nobody_reads_collects_its_events_meanwhile(Transport transport) {
        registry.use(transport);
        registry.subscriberCutOff(isCutOff, Moved.class);
        publish(registry.publisher("customers"), new Moved("ada", 1), new Moved("ada", 2));
        await().until(() -> registry.count("{schema}_customers.outbox") == 0);

        isCutOff.set(false);

        registry.awaitInOrder(1, 2);
    }
}
