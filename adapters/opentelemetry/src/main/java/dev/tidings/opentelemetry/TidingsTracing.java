package dev.tidings.opentelemetry;

import dev.tidings.Correlation;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.MessageProperties;
import dev.tidings.internal.publish.ReplyAddress;
import dev.tidings.internal.text.LogText;
import dev.tidings.internal.text.ShownFailure;
import dev.tidings.spi.IncomingMessage;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.PublishOutcome;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.store.Failure;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Tracing with OpenTelemetry. Add it with {@code Tidings.builder().tracing(TidingsTracing.of(openTelemetry))}.
 *
 * <ul>
 * <li>{@code create <type>}: the publish, in the trace of its publisher. The message carries the context of this span.
 * <li>{@code send <destination>}: the time until the broker's answer. Child of {@code create}.
 * <li>{@code process <queue>}: the handler of one new message. Child of {@code create}, too.
 * </ul>
 *
 * <p>A retry, a replay and a batch start a new trace with links to the messages' spans, because the old traces may have
 * ended long ago. A failed attempt does not mark the trace as failed, because the next one may succeed;
 * {@code dead letter <queue>} does.
 *
 * <p>Names follow the semantic conventions of OpenTelemetry for messaging, version 1.44, which are still in
 * development. Do not use the RabbitMQ instrumentation of the OpenTelemetry agent as well: it records the same sends
 * again. Thread-safe.
 *
 * <p>Unlike in the conventions, spans have no address of the broker, {@code dead letter} has the kind {@code CONSUMER},
 * and a consumer's destination is only its queue. In the batch of a saga, each message stays in its trace.
 *
 * @see <a href="https://opentelemetry.io/docs/specs/semconv/messaging/messaging-spans/">Semantic conventions</a>
 */
public final class TidingsTracing implements MessageTracing {

    private static final String SYSTEM = "messaging.system";
    private static final String OPERATION_NAME = "messaging.operation.name";
    private static final String OPERATION_TYPE = "messaging.operation.type";
    private static final String DESTINATION = "messaging.destination.name";
    private static final String TEMPORARY = "messaging.destination.temporary";
    private static final String ROUTING_KEY = "messaging.rabbitmq.destination.routing_key";
    private static final String MESSAGE_ID = "messaging.message.id";
    private static final String CONVERSATION_ID = "messaging.message.conversation_id";
    private static final String BATCH_SIZE = "messaging.batch.message_count";
    private static final String ATTEMPT = "tidings.attempt";
    private static final String ERROR_TYPE = "error.type";
    private static final String RABBITMQ = "rabbitmq";

    private final Tracer tracer;
    private volatile String system = RABBITMQ;

    private TidingsTracing(Tracer tracer) {
        this.tracer = tracer;
    }

    public static TidingsTracing of(OpenTelemetry openTelemetry) {
        return new TidingsTracing(openTelemetry.getTracer("dev.tidings"));
    }

    @Override
    public void brokerChosen(String system) {
        this.system = system;
    }

    private Span begin(SpanBuilder builder, String operation) {
        return begin(builder, operation, operation);
    }

    /**
     * Starts a span. Sets attributes only if it is recorded, because they cost more than the span.
     *
     * @param operation the beginning of the span's name
     */
    private Span begin(SpanBuilder builder, String operation, String type) {
        var span = builder.startSpan();
        if (span.isRecording())
            span.setAttribute(SYSTEM, system)
                    .setAttribute(OPERATION_NAME, operation)
                    .setAttribute(OPERATION_TYPE, type);
        return span;
    }

    /** Uses the current span of this thread as the parent, else that of the handled request or message. */
    @Override
    public Correlation created(String type, String id, @Nullable Correlation correlation) {
        var chain = correlation == null ? Correlation.of(id) : correlation;
        var parent = Span.current().getSpanContext();
        if (!parent.isValid()) parent = TraceParent.read(chain.traceparent(), chain.tracestate());
        if (parent.isValid() && !parent.isSampled()) return TraceParent.write(parent, chain);
        var builder = tracer.spanBuilder("create " + type).setSpanKind(SpanKind.PRODUCER);
        var span = begin(parent.isValid() ? builder.setParent(contextOf(parent)) : builder.setNoParent(), "create");
        if (span.isRecording()) identify(span, id, chain.id());
        span.end();
        return TraceParent.write(span.getSpanContext(), chain);
    }

    @Override
    public @Nullable String currentTraceparent() {
        var span = Span.current().getSpanContext();
        return span.isValid() ? TraceParent.text(span) : null;
    }

    @Override
    public MessageInterceptor baggageInterceptor() {
        return new BaggageBridge();
    }

    private static Span identify(Span span, @Nullable String id, @Nullable String correlationId) {
        if (id != null) span.setAttribute(MESSAGE_ID, id);
        return correlationId == null ? span : span.setAttribute(CONVERSATION_ID, correlationId);
    }

    private static Context contextOf(SpanContext span) {
        return Context.root().with(Span.wrap(span));
    }

    private static SpanContext spanOf(Message<?> message) {
        var extensions = message.extensions();
        return TraceParent.read(extensions.get(Correlation.TRACEPARENT), extensions.get(Correlation.TRACESTATE));
    }

    private static SpanContext spanOf(MessageProperties properties) {
        return TraceParent.read(properties.text(Correlation.TRACEPARENT), properties.text(Correlation.TRACESTATE));
    }

    @Override
    public void published(OutgoingMessage message, PublishOutcome outcome, Duration took) {
        if (!TraceParent.isSampled(message.properties().text(Correlation.TRACEPARENT))) return;
        var created = spanOf(message.properties());
        var end = Instant.now();
        var destination =
                message.exchange().isEmpty() ? message.routingKey() : message.exchange() + ":" + message.routingKey();
        boolean isTemporary = ReplyAddress.isTemporary(destination); // the names of spans must be few
        var span = begin(
                tracer.spanBuilder("send " + (isTemporary ? "(temporary)" : destination))
                        .setSpanKind(SpanKind.CLIENT)
                        .setParent(contextOf(created))
                        .addLink(created)
                        .setStartTimestamp(end.minus(took)),
                "send");
        span.setAttribute(DESTINATION, destination);
        identify(span, message.properties().messageId(), message.properties().correlationId());
        if (system.equals(RABBITMQ) && !message.routingKey().isEmpty())
            span.setAttribute(ROUTING_KEY, message.routingKey());
        if (isTemporary) span.setAttribute(TEMPORARY, true);
        if (!(outcome instanceof PublishOutcome.Confirmed || outcome instanceof PublishOutcome.Unroutable))
            span.setAttribute(ERROR_TYPE, outcome.getClass().getSimpleName());
        span.end(end);
    }

    @Override
    @SuppressWarnings("try") // the scope ends with the block
    public <R extends @Nullable Object> R handle(HandledMessages handled, Callable<R> work) throws Exception {
        var span = process(handled);
        try (var scope = span.makeCurrent()) {
            return work.call();
        } catch (Throwable e) {
            record(span, e);
            span.setAttribute(ERROR_TYPE, e.getClass().getName());
            throw e;
        } finally {
            span.end();
        }
    }

    private static void record(Span span, Throwable failure) {
        if (!span.isRecording()) return;
        var stack = new StringWriter();
        ShownFailure.of(failure).printStackTrace(new PrintWriter(stack));
        span.addEvent(
                "exception",
                Attributes.builder()
                        .put("exception.type", failure.getClass().getName())
                        .put("exception.message", LogText.of(failure))
                        .put("exception.stacktrace", stack.toString())
                        .build());
    }

    private Span process(HandledMessages handled) {
        var messages = handled.messages();
        var builder = tracer.spanBuilder("process " + handled.queue()).setSpanKind(SpanKind.CONSUMER);
        var first = messages.getFirst();
        if (messages.size() == 1 && !handled.stored()) {
            var created = spanOf(first);
            if (created.isValid()) builder.setParent(contextOf(created));
            else builder.setNoParent();
            if (created.isSampled()) builder.addLink(created);
        } else {
            builder.setNoParent();
            for (var message : messages) builder.addLink(spanOf(message));
        }
        var span = begin(builder, "process");
        if (!span.isRecording()) return span;
        span.setAttribute(DESTINATION, handled.queue()).setAttribute(ATTEMPT, handled.attempt());
        if (messages.size() > 1) return span.setAttribute(BATCH_SIZE, messages.size());
        return identify(span, first.id(), first.correlationId());
    }

    /** Marks the trace as failed if the message became a dead letter. */
    @Override
    public void stored(IncomingMessage message, Failure failure) {
        if (failure.retryAfter() != null) return;
        var created = spanOf(message.properties());
        if (!created.isSampled()) return;
        begin(
                        tracer.spanBuilder("dead letter " + message.queue())
                                .setSpanKind(SpanKind.CONSUMER)
                                .setParent(contextOf(created)),
                        "dead letter",
                        "settle")
                .setAttribute(DESTINATION, message.queue())
                .setAttribute(ERROR_TYPE, failure.exception() == null ? failure.reason() : failure.exception())
                .setStatus(StatusCode.ERROR, failure.reason())
                .end();
    }
}
