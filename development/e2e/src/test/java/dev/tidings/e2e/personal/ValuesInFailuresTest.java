package dev.tidings.e2e.personal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.EventType;
import dev.tidings.Message;
import dev.tidings.Personal;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.Transaction;
import dev.tidings.console.Console;
import dev.tidings.console.web.Request;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.User;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.change.LogLines;
import dev.tidings.e2e.change.SharedDatabase;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.micrometer.TidingsMetrics;
import dev.tidings.opentelemetry.TidingsTracing;
import dev.tidings.operations.services.Services;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.memory.InMemoryBroker;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.InputStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/** Exceptions quote the values of their messages, and PostgreSQL quotes whole rows. */
class ValuesInFailuresTest {

    private static final String IBAN = "DE89370400440532013000";
    private static final String NAME = "Lovelace";

    /** PostgreSQL quotes only the beginning of it. */
    private static final String NOTE = "Confidential" + " remark".repeat(20);

    @RegisterExtension
    final LogLines log = new LogLines();

    private final String schema = "payouts_" + UUID.randomUUID().toString().substring(0, 8);
    private final HikariDataSource pool = new HikariDataSource(SharedDatabase.poolOf(10));
    private final InMemoryBroker broker = InMemoryBroker.create();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final Spans spans = new Spans();

    @EventType("payout.asked")
    record Asked(
            @Subject String customer,
            String iban,
            String note,
            @Personal String name) {}

    private static final class Spans implements SpanExporter {
        final List<String> texts = new CopyOnWriteArrayList<>();

        @Override
        public CompletableResultCode export(Collection<SpanData> ended) {
            for (var span : ended) texts.add(span.toString());
            return flush();
        }

        @Override
        public CompletableResultCode flush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            return flush();
        }
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    private Tidings.Builder service(String name) {
        return Tidings.builder()
                .source("urn:test:" + name)
                .broker(broker.connect())
                .format(CloudEventsJson.format());
    }

    private Tidings.Builder payouts() {
        var store = PostgresStore.of(pool, schema);
        store.migrate();
        return service("payouts")
                .store(store)
                .types(Asked.class)
                .masterKeys(Base64.getEncoder().encodeToString(new byte[32]));
    }

    private void insert(Message<Asked> message, Transaction tx) throws SQLException {
        try (var insert = tx.connection().prepareStatement("insert into " + schema + ".payout values (?, ?, ?)")) {
            insert.setString(1, message.data().iban());
            insert.setString(2, message.data().note());
            insert.setString(3, message.data().name());
            insert.execute();
        }
    }

    private static void refuse(Message<Asked> message, Transaction tx) {
        throw new IllegalStateException(
                "no payout for " + message.data(), new Exception(message.data().iban()));
    }

    private static Subscription failing(String queue) {
        return Subscription.of(queue).retry(Backoff.fixed(Duration.ofMillis(1)).attempts(2));
    }

    private static List<DeadLetter> deadLetters(Tidings tidings) {
        return tidings.deadLetters().list(UnhandledFilter.ALL, 0, 10);
    }

    @Test
    void only_readers_of_bodies_see_the_values_in_an_exception() throws Exception {
        var tracer = SdkTracerProvider.builder()
                .addSpanProcessor(SimpleSpanProcessor.create(spans))
                .build();
        try (var tidings = payouts()
                        .recordHistory(true)
                        .listener(TidingsMetrics.of(meters))
                        .tracing(TidingsTracing.of(OpenTelemetrySdk.builder()
                                .setTracerProvider(tracer)
                                .build()))
                        .subscribe(failing("rows").on(Asked.class, this::insert))
                        .subscribe(failing("texts").on(Asked.class, ValuesInFailuresTest::refuse))
                        .subscribe(Subscription.of("caches")
                                .broadcast(() -> hasBegun.set(true))
                                .on(Asked.class, ValuesInFailuresTest::refuse))
                        .build();
                var console = Console.start(
                        Services.builder().database("payouts", pool, schema).build())) {
            new JdbcTemplate(pool)
                    .execute("create table " + schema
                            + ".payout (iban text, note text, name text, constraint closed check (false))");
            tidings.start();
            await().untilTrue(hasBegun);

            var sent = tidings.callInTransaction(tx -> tx.publish(new Asked("customer-7", IBAN, NOTE, NAME)));
            await().until(() -> deadLetters(tidings).size() == 2 && log.has("broadcast message dropped"));
            await().until(() ->
                    page(console, "message?id=" + sent.id(), Role.VIEWER).contains("no payout"));

            var shown = new StringBuilder(spans.texts + meters.getMetersAsString() + tidings.troubles());
            for (var address : List.of("", "failed", "message?id=" + sent.id(), "api/v1/dead-letters"))
                shown.append(page(console, address, Role.VIEWER));
            var read = new StringBuilder();
            for (var letter : deadLetters(tidings)) {
                shown.append(page(console, "failed/" + schema + "/" + letter.id(), Role.VIEWER));
                read.append(page(console, "failed/" + schema + "/" + letter.id(), Role.READER));
            }
            assertThat(shown)
                    .doesNotContain(IBAN, "Confidential", NAME)
                    .contains("closed", "customer=customer-7, iban=*");
            assertThat(spans.texts.toString()).contains("closed", "ValuesInFailuresTest.refuse");
            assertThat(List.of(IBAN, "Confidential", NAME)).noneMatch(log::has);
            assertThat(read)
                    .contains("iban=" + IBAN, "Failing row contains (" + IBAN)
                    .doesNotContain(NAME);
        }
    }

    @Test
    void another_service_parks_a_personal_value_unless_it_expects_an_erased_one() {
        var names = new CopyOnWriteArrayList<String>();
        try (var payouts = payouts().build();
                var mails = service("mails")
                        .subscribe(Subscription.of("mails")
                                .on(
                                        Asked.class,
                                        (message, tx) -> names.add(
                                                "mail to " + message.data().name())))
                        .build();
                var counts = service("counts")
                        .expectErased("payout.asked")
                        .subscribe(Subscription.of("counts")
                                .on(
                                        Asked.class,
                                        (message, tx) ->
                                                names.add(message.data().name())))
                        .build()) {
            List.of(payouts, mails, counts).forEach(Tidings::start);

            payouts.inTransaction(tx -> tx.publish(new Asked("customer-7", IBAN, NOTE, NAME)));

            await().until(() -> broker.waiting("mails.dlq") == 1 && !names.isEmpty());
            assertThat(names).containsExactly(Personal.ERASED);
        }
    }

    private static String page(Console console, String address, Role role) {
        var parts = (address + "?").split("\\?", -1);
        var response = console.answer(new Request(
                "GET",
                parts[0],
                parts[1],
                Map.of(),
                InputStream.nullInputStream(),
                new User("ada", role, "secret"),
                Map.of()));
        var text = new String(response.body(), UTF_8);
        assertThat(response.status()).as("%s: %s", address, text).isEqualTo(200);
        return text;
    }
}
