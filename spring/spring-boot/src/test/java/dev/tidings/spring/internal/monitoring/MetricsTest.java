package dev.tidings.spring.internal.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Publisher;
import dev.tidings.micrometer.TidingsMetrics;
import dev.tidings.opentelemetry.TidingsTracing;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MetricsTest {

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    void an_application_with_a_registry_has_metrics() {
        harbour.application()
                .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
                .run(context -> {
                    context.getBean(Publisher.class).publish(new ShipSighted(UUID.randomUUID(), "Argo"));

                    var registry = context.getBean(MeterRegistry.class);
                    await().until(() ->
                            registry.find("messaging.client.operation.duration").timer() != null);
                });
    }

    @Test
    void an_application_without_a_registry_starts_without_metrics() {
        harbour.application().run(context -> assertThat(context).doesNotHaveBean(TidingsMetrics.class));
    }

    @Test
    void an_application_with_opentelemetry_has_traces() {
        harbour.application()
                .withBean(OpenTelemetry.class, OpenTelemetry::noop)
                .run(context -> assertThat(context).hasSingleBean(TidingsTracing.class));
    }
}
