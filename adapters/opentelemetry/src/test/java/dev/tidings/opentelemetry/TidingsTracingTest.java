package dev.tidings.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.PublishOptions;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The spans of an application that runs in memory. */
class TidingsTracingTest {

    @RegisterExtension
    static final OpenTelemetryExtension TELEMETRY = OpenTelemetryExtension.create();

    @EventType("bell.rung")
    record BellRung(@Subject String bell) {}

    @EventType("echo.heard")
    record EchoHeard(@Subject String bell) {}

    @CommandType("bell.count")
    record CountStrokes() implements Command<Strokes> {}

    @ReplyType("bell.strokes")
    record Strokes(int count) {}

    private final Tidings.Builder builder = Tidings.builder()
            .source("urn:test:tower")
            .broker(InMemoryBroker.create().connect())
            .store(InMemoryStore.create())
            .format(CloudEventsJson.format())
            .types(EchoHeard.class)
            .tracing(TidingsTracing.of(TELEMETRY.getOpenTelemetry()));
    private Tidings tidings = builder.build();

    private void start(Subscription subscription) {
        tidings = builder.subscribe(subscription).build();
        tidings.start();
    }

    @AfterEach
    void close() {
        tidings.close();
    }

    private static SpanData span(String name) {
        return await().until(
                        () -> TELEMETRY.getSpans().stream()
                                .filter(span -> span.getName().equals(name))
                                .findFirst()
                                .orElse(null),
                        span -> span != null);
    }

    @Test
    @SuppressWarnings("try") // the scope ends with the block
    void one_trace_goes_from_the_request_through_each_message() {
        start(Subscription.of("tower.queue").on(BellRung.class, (message, tx) -> tx.publish(new EchoHeard("north"))));
        var request = TELEMETRY
                .getOpenTelemetry()
                .getTracer("test")
                .spanBuilder("POST /bells")
                .startSpan();

        try (var scope = request.makeCurrent()) {
            tidings.inTransaction(tx -> tx.publish(new BellRung("north")));
        } finally {
            request.end();
        }

        var created = span("create bell.rung");
        var processed = span("process tower.queue");
        var caused = span("create echo.heard");
        assertThat(created.getParentSpanId()).isEqualTo(request.getSpanContext().getSpanId());
        assertThat(span("send bell.events:bell.rung").getParentSpanId()).isEqualTo(created.getSpanId());
        assertThat(processed.getParentSpanId()).isEqualTo(created.getSpanId());
        assertThat(caused.getParentSpanId()).isEqualTo(processed.getSpanId());
        assertThat(caused.getTraceId()).isEqualTo(request.getSpanContext().getTraceId());
    }

    @Test
    void a_reply_is_in_the_trace_of_its_request_and_its_span_names_no_queue() {
        start(Subscription.of("tower.queue").answer(CountStrokes.class, (message, tx) -> new Strokes(12)));

        tidings.requester().request(new CountStrokes(), Patience.OF_CONTRACTS);

        assertThat(span("send (temporary)").getTraceId())
                .isEqualTo(span("create bell.count").getTraceId());
        assertThat(span("send (temporary)")
                        .getAttributes()
                        .get(AttributeKey.booleanKey("messaging.destination.temporary")))
                .isTrue();
    }

    @Test
    void spans_have_the_attributes_and_links_of_the_conventions() {
        start(Subscription.of("tower.queue").retry(Backoff.none()).on(BellRung.class, (message, tx) -> {
            throw new IllegalStateException("the rope is torn");
        }));

        var id = tidings.publisher().publish(new BellRung("north")).id();

        var created = span("create bell.rung");
        var sent = span("send bell.events:bell.rung");
        var processed = span("process tower.queue");
        assertThat(List.of(created, sent, processed, span("dead letter tower.queue")))
                .extracting(
                        span -> text(span, "system"),
                        span -> text(span, "operation.name"),
                        span -> text(span, "operation.type"))
                .containsExactly(
                        tuple("rabbitmq", "create", "create"),
                        tuple("rabbitmq", "send", "send"),
                        tuple("rabbitmq", "process", "process"),
                        tuple("rabbitmq", "dead letter", "settle"));
        assertThat(List.of(created, sent, processed))
                .extracting(span -> text(span, "message.id"), span -> text(span, "message.conversation_id"))
                .containsOnly(tuple(id, id));
        assertThat(text(sent, "rabbitmq.destination.routing_key")).isEqualTo("bell.rung");
        for (var span : List.of(sent, processed))
            assertThat(span.getLinks())
                    .extracting(link -> link.getSpanContext().getSpanId())
                    .containsExactly(created.getSpanId());
    }

    private static String text(SpanData span, String attribute) {
        return String.valueOf(span.getAttributes().get(AttributeKey.stringKey("messaging." + attribute)));
    }

    @Test
    void a_retry_starts_a_linked_trace() {
        var faults = new AtomicInteger(1);
        start(Subscription.of("tower.queue")
                .retry(Backoff.exponential(Duration.ofMillis(10)))
                .on(BellRung.class, (message, tx) -> {
                    if (faults.getAndDecrement() > 0) throw new IllegalStateException("the rope is torn");
                    tx.publish(new EchoHeard("north"));
                }));

        tidings.inTransaction(tx -> tx.publish(new BellRung("north")));

        var created = span("create bell.rung");
        var caused = span("create echo.heard");
        assertThat(caused.getTraceId()).isNotEqualTo(created.getTraceId());
        await().until(() ->
                TELEMETRY.getSpans().stream().anyMatch(span -> span.getSpanId().equals(caused.getParentSpanId())));
        assertThat(TELEMETRY.getSpans())
                .filteredOn(span -> span.getSpanId().equals(caused.getParentSpanId()))
                .singleElement()
                .satisfies(span -> assertThat(span.getLinks())
                        .extracting(link -> link.getSpanContext().getSpanId())
                        .containsExactly(created.getSpanId()));
        assertThat(TELEMETRY.getSpans())
                .allSatisfy(span -> assertThat(span.getStatus().getStatusCode()).isNotEqualTo(StatusCode.ERROR));
    }

    @Test
    void a_malformed_trace_context_is_ignored() {
        start(Subscription.of("tower.queue").on(BellRung.class, (message, tx) -> tx.publish(new EchoHeard("north"))));
        var malformed = "00-" + "a".repeat(32) + "-" + "b".repeat(16) + "-zz";

        tidings.publisher().publish(new BellRung("north"), PublishOptions.none().extension("traceparent", malformed));

        span("create echo.heard");
    }

    @Test
    void a_dead_letter_marks_its_trace_as_failed() {
        start(Subscription.of("tower.queue").retry(Backoff.none()).on(BellRung.class, (message, tx) -> {
            throw new IllegalStateException("the rope is torn");
        }));

        tidings.inTransaction(tx -> tx.publish(new BellRung("north")));

        var dead = span("dead letter tower.queue");
        assertThat(dead.getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
        assertThat(dead.getTraceId()).isEqualTo(span("create bell.rung").getTraceId());
    }

    @Test
    void the_broker_names_the_system() {
        builder.broker(new ForwardingBroker(InMemoryBroker.create().connect()) {
            @Override
            public String system() {
                return "postgresql";
            }
        });
        start(Subscription.of("tower.queue").on(BellRung.class, (message, tx) -> {}));

        tidings.publisher().publish(new BellRung("north"));

        assertThat(span("send bell.events:bell.rung").getAttributes().toString())
                .contains("postgresql")
                .doesNotContain("rabbitmq");
    }
}
