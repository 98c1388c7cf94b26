package dev.tidings.spring.internal.monitoring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brave.Tracing;
import brave.context.slf4j.MDCScopeDecorator;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.ThreadLocalCurrentTraceContext;
import brave.propagation.TraceContext;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.spring.Fleet.LogWritten;
import dev.tidings.spring.Fleet.ShipSighted;
import dev.tidings.spring.Harbour;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.MDC;

/** Traces with Brave, through Micrometer Tracing. */
class BraveTracingTest {

    @RegisterExtension
    final Harbour harbour = new Harbour();

    @Test
    @SuppressWarnings("try") // the scope ends with the block
    void a_handler_continues_the_trace_of_its_publisher_in_log_span_and_messages() {
        var spans = ThreadLocalCurrentTraceContext.newBuilder()
                .addScopeDecorator(MDCScopeDecorator.get())
                .build();
        var ended = new CopyOnWriteArrayList<MutableSpan>();
        try (var brave = Tracing.newBuilder()
                .addSpanHandler(new SpanHandler() {
                    @Override
                    public boolean end(TraceContext context, MutableSpan span, Cause cause) {
                        return ended.add(span);
                    }
                })
                .traceId128Bit(true)
                .currentTraceContext(spans)
                .build()) {
            var tracer = new BraveTracer(brave.tracer(), new BraveCurrentTraceContext(spans));
            var logging = Subscription.of("logging.queue").on(ShipSighted.class, (message, tx) -> {
                var span = requireNonNull(tracer.currentSpan()).context();
                tx.publish(new LogWritten(
                        String.join(" ", MDC.get("traceId"), MDC.get("spanId"), span.traceId(), span.spanId())));
            });
            var request = tracer.nextSpan().start();

            harbour.application()
                    .withBean(Tracer.class, () -> tracer)
                    .withBean(Subscription.class, () -> logging)
                    .run(context -> {
                        try (var scope = tracer.withSpan(request)) {
                            context.getBean(Publisher.class).publish(ShipSighted.called("Argo"));
                        }
                        await().until(() -> !harbour.logs().isEmpty());
                    });

            var log = harbour.logs().getFirst();
            var sent = requireNonNull(TraceParent.read(log.extensions().get("traceparent")));
            assertThat(sent.traceId()).isEqualTo(request.context().traceId());
            assertThat(sent.spanId()).isNotEqualTo(request.context().spanId());
            assertThat(log.data().entry())
                    .isEqualTo(String.join(" ", sent.traceId(), sent.spanId(), sent.traceId(), sent.spanId()));
            await().untilAsserted(() -> assertThat(ended)
                    .filteredOn(span -> "process logging.queue".equals(span.name()))
                    .singleElement()
                    .satisfies(span -> assertThat(span.tags())
                            .containsEntry("messaging.system", "rabbitmq")
                            .containsEntry("messaging.operation.name", "process")
                            .containsEntry("messaging.operation.type", "process")
                            .containsKeys("messaging.message.id", "messaging.message.conversation_id")));
        }
    }
}
