package dev.tidings.e2e.context;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.opentelemetry.TidingsTracing;
import dev.tidings.spi.Broker;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration;
import org.springframework.boot.micrometer.tracing.autoconfigure.MicrometerTracingAutoConfiguration;
import org.springframework.boot.micrometer.tracing.opentelemetry.autoconfigure.OpenTelemetryTracingAutoConfiguration;
import org.springframework.boot.opentelemetry.autoconfigure.OpenTelemetrySdkAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcObservationAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** With Boot's tracing, the log, the current span and the published messages name the same trace. */
@Tag("release-large")
class BootTracingTest {

    private static final String CALLERS = "4bf92f3577b34da6a3ce929d0e0e4736";

    @EventType("tower.rung")
    record Rung(String bell) {}

    @EventType("tower.echoed")
    record Echoed(String bell) {}

    /** What code sees that has just published a message. */
    record Seen(
            @Nullable String loggedTrace,
            @Nullable String loggedSpan,
            Span span,
            Message<?> published,
            @Nullable String baggage) {

        static Seen after(Message<?> published) {
            var plan = Baggage.current().getEntryValue("plan");
            return new Seen(MDC.get("traceId"), MDC.get("spanId"), Span.current(), published, plan);
        }

        String trace() {
            return span.getSpanContext().getTraceId();
        }
    }

    @Test
    void logs_spans_and_messages_agree_with_the_module_for_opentelemetry() throws Exception {
        try (var application = start(getClass().getClassLoader())) {
            var seen = ringAll(application);

            assertThat(seen.get("handler called")).extracting(Seen::baggage).isEqualTo("gold");
            assertThat(requireNonNull(seen.get("handler called")).published().extensions())
                    .containsEntry("baggage", "plan=gold");
            assertThat(seen.get("handler first")).extracting(Seen::baggage).isNull();
        }
    }

    @Test
    void logs_spans_and_messages_agree_with_micrometer_tracing_alone() throws Exception {
        var without = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.equals(TidingsTracing.class.getName())) throw new ClassNotFoundException(name);
                return super.loadClass(name, resolve);
            }
        };
        try (var application = start(without)) {
            ringAll(application);
        }
    }

    @Test
    void without_boot_the_log_of_a_retry_names_its_new_trace() {
        var attempts = new CopyOnWriteArrayList<Seen>();
        var bells = Subscription.of("tower.queue")
                .retry(Backoff.fixed(Duration.ofMillis(10)))
                .on(Rung.class, (message, tx) -> {
                    attempts.add(Seen.after(message));
                    if (attempts.size() == 1) throw new IllegalStateException("cracked");
                });
        // Without a processor, the SDK makes no spans.
        var spans = SdkTracerProvider.builder()
                .addSpanProcessor(SimpleSpanProcessor.create(SpanExporter.composite()))
                .build();
        try (var telemetry = OpenTelemetrySdk.builder().setTracerProvider(spans).build();
                var tidings = Tidings.builder()
                        .source("urn:test:tower")
                        .broker(InMemoryBroker.create().connect())
                        .store(InMemoryStore.create())
                        .format(CloudEventsJson.format())
                        .tracing(TidingsTracing.of(telemetry))
                        .subscribe(bells)
                        .build()) {
            tidings.start();
            tidings.publisher().publish(new Rung("north"));
            await().until(() -> attempts.size() == 2);
        }

        assertThat(attempts).allSatisfy(seen -> assertThat(seen.loggedTrace()).isEqualTo(seen.trace()));
        assertThat(attempts).extracting(Seen::trace).doesNotHaveDuplicates();
    }

    /** The first handler waits, so that the next messages form a batch. */
    private static Map<String, Seen> ringAll(ConfigurableApplicationContext application) throws Exception {
        var tower = application.getBean(Tower.class);
        ring(application, "first");
        await().until(() -> tower.seen.containsKey("handler first"));
        ring(application, "one");
        ring(application, "two");
        await().until(() -> tower.broker.unsettled("tower.queue") >= 2);
        tower.gate.countDown();
        await().until(() -> tower.seen.size() == 6);
        ring(application, "called", "traceparent", "00-" + CALLERS + "-00f067aa0ba902b7-01", "baggage", "plan=gold");
        await().until(() -> tower.seen.size() == 8);
        ring(application, "cracked");
        await().until(() -> tower.seen.size() == 10);

        assertThat(tower.seen).allSatisfy((where, seen) -> {
            assertThat(seen.span().getSpanContext().isValid()).as(where).isTrue();
            assertThat(seen.loggedTrace()).as(where).isEqualTo(seen.trace());
            assertThat(seen.loggedSpan())
                    .as(where)
                    .isEqualTo(seen.span().getSpanContext().getSpanId());
            assertThat(seen.published().extensions().get("traceparent"))
                    .as(where)
                    .contains(seen.trace());
        });
        assertThat(tower.traceOf("handler first")).isEqualTo(tower.traceOf("request first"));
        assertThat(List.of(tower.traceOf("request called"), tower.traceOf("handler called")))
                .containsOnly(CALLERS);
        return tower.seen;
    }

    private static void ring(ConfigurableApplicationContext application, String bell, String... headers)
            throws Exception {
        var server = requireNonNull(((WebServerApplicationContext) application).getWebServer());
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getPort() + "/bells/" + bell))
                .POST(HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) request.headers(headers);
        try (var http = HttpClient.newHttpClient()) {
            assertThat(http.send(request.build(), BodyHandlers.discarding()).statusCode())
                    .isEqualTo(200);
        }
    }

    private static ConfigurableApplicationContext start(ClassLoader classes) {
        return new SpringApplicationBuilder(new DefaultResourceLoader(classes), Application.class)
                .run(
                        "--server.port=0",
                        "--server.address=127.0.0.1",
                        "--spring.application.name=tower",
                        "--management.tracing.sampling.probability=0",
                        "--tidings.propagate=baggage",
                        "--tidings.drain-timeout=1s",
                        "--tidings.scan-packages=dev.tidings.e2e.context");
    }

    /** Has no exporter, so no span leaves the process. */
    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        TomcatServletWebServerAutoConfiguration.class,
        DispatcherServletAutoConfiguration.class,
        WebMvcAutoConfiguration.class,
        WebMvcObservationAutoConfiguration.class,
        ObservationAutoConfiguration.class,
        MicrometerTracingAutoConfiguration.class,
        OpenTelemetrySdkAutoConfiguration.class,
        OpenTelemetryTracingAutoConfiguration.class,
        TidingsAutoConfiguration.class
    })
    @Import(Tower.class)
    static class Application {

        @Bean
        Broker broker(Tower tower) {
            return tower.broker.connect();
        }

        @Bean
        Store store() {
            return InMemoryStore.create();
        }

        @Bean
        Subscription echoes(Tower tower) {
            var isCracked = new AtomicBoolean(true);
            return Subscription.of("tower.queue")
                    .concurrency(1)
                    .batched(10)
                    .retry(Backoff.fixed(Duration.ofMillis(10)))
                    .on(Rung.class, (message, tx) -> {
                        var bell = message.data().bell();
                        if (bell.equals("cracked") && isCracked.getAndSet(false))
                            throw new IllegalStateException("cracked");
                        tower.seen.put("handler " + bell, Seen.after(tx.publish(new Echoed(bell))));
                        tower.gate.await();
                    });
        }
    }

    @RestController
    static class Tower {

        final InMemoryBroker broker = InMemoryBroker.create();
        final Map<String, Seen> seen = new ConcurrentHashMap<>();
        final CountDownLatch gate = new CountDownLatch(1);
        private final ObjectProvider<Tidings> tidings;

        Tower(ObjectProvider<Tidings> tidings) {
            this.tidings = tidings;
        }

        @PostMapping("/bells/{bell}")
        void ring(@PathVariable String bell) {
            Publisher publisher = tidings.getObject().publisher();
            seen.put("request " + bell, Seen.after(publisher.publish(new Rung(bell))));
        }

        String traceOf(String where) {
            return requireNonNull(seen.get(where)).trace();
        }
    }
}
