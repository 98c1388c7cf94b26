package dev.tidings.spring.internal.monitoring;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.spi.monitoring.MessageTracing;
import io.micrometer.tracing.Link;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Joins messages to the traces of Micrometer Tracing, with any of its bridges. A message carries the span that
 * publishes it, and its handler runs in a span {@code process <queue>}. Thread-safe.
 */
final class MicrometerTracing implements MessageTracing {

    private final Tracer tracer;
    private volatile String system = "rabbitmq";

    MicrometerTracing(Tracer tracer) {
        this.tracer = tracer;
    }

    @Override
    public void brokerChosen(String system) {
        this.system = system;
    }

    @Override
    public @Nullable String currentTraceparent() {
        var current = current();
        return current == null ? null : current.value();
    }

    private @Nullable TraceParent current() {
        var span = tracer.currentSpan();
        if (span == null) return null;
        var context = span.context();
        return TraceParent.of(context.traceId(), context.spanId(), Boolean.TRUE.equals(context.sampled()));
    }

    @Override
    public @Nullable Correlation created(String type, String id, @Nullable Correlation correlation) {
        var current = current();
        if (current == null) return correlation;
        return current.onto(correlation == null ? Correlation.of(id) : correlation);
    }

    @Override
    @SuppressWarnings("try") // the scope ends with the block
    public <R extends @Nullable Object> R handle(HandledMessages handled, Callable<R> work) throws Exception {
        var span = process(handled);
        try (var scope = tracer.withSpan(span)) {
            return work.call();
        } catch (Throwable e) {
            span.tag("error.type", e.getClass().getName()); // not an error of the trace: a retry may succeed
            throw e;
        } finally {
            span.end();
        }
    }

    /** A retry and a batch begin a new trace, because the old ones may have ended long ago. */
    private Span process(HandledMessages handled) {
        var builder = tracer.spanBuilder()
                .name("process " + handled.queue())
                .kind(Span.Kind.CONSUMER)
                .tag("messaging.system", system)
                .tag("messaging.operation.name", "process")
                .tag("messaging.operation.type", "process")
                .tag("messaging.destination.name", handled.queue());
        builder = identify(builder, handled);
        boolean continues = handled.messages().size() == 1 && !handled.stored();
        for (var message : handled.messages()) {
            var publisher = contextOf(message);
            if (publisher == null) continue;
            builder = continues ? builder.setParent(publisher) : builder.addLink(new Link(publisher));
        }
        return builder.start();
    }

    private static Span.Builder identify(Span.Builder builder, HandledMessages handled) {
        var messages = handled.messages();
        if (messages.size() > 1) return builder.tag("messaging.batch.message_count", messages.size());
        var correlationId = messages.getFirst().correlationId();
        var identified = builder.tag("messaging.message.id", messages.getFirst().id());
        return correlationId == null ? identified : identified.tag("messaging.message.conversation_id", correlationId);
    }

    private @Nullable TraceContext contextOf(Message<?> message) {
        var parent = TraceParent.read(message.extensions().get(Correlation.TRACEPARENT));
        if (parent == null) return null;
        return tracer.traceContextBuilder()
                .traceId(parent.traceId())
                .spanId(parent.spanId())
                .sampled(parent.isSampled())
                .build();
    }
}
