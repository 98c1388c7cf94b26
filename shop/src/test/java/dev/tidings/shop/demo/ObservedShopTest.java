package dev.tidings.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.cli.explain.ExplainCommand;
import dev.tidings.cli.unhandled.DeadLetterCommand;
import dev.tidings.embedded.EmbeddedBroker;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.shop.email.FickleMailServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * The shop as a person on call sees it: stories, a trace and metrics. The test writes them to {@code target/observed}.
 * Copy them into the documentation if they changed on purpose.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release-examples")
class ObservedShopTest {

    private static final Path PAGE = Checkout.file("docs", "operations", "explain.md");
    private static final Path OBSERVED = Path.of("target", "observed");
    private static final String ENDPOINT = "management.opentelemetry.tracing.export.otlp.endpoint";
    private static final Pattern STORY = Pattern.compile("<!-- story: (\\S+) -->\\n```\\n(.*?)```", Pattern.DOTALL);
    private static final Pattern OURS = Pattern.compile("^(tidings|messaging)_.*", Pattern.MULTILINE);
    private static final Pattern TIME = Pattern.compile("^ *\\+\\d+\\.\\d{3} s");
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}|@example");

    private static EmbeddedBroker broker;
    private static TraceReceiver traces;
    private static Demo demo;
    private static FickleMailServer mails;
    private static String tea = "tea";

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Files.createDirectories(OBSERVED);
        broker = EmbeddedBroker.at(directory.resolve("broker")).port(0).start();
        traces = TraceReceiver.start();
        var free = World.settings(directory);
        demo = new Demo(new DemoSettings(directory, SharedPrograms.POSTGRESQL, free.ports(), broker.uri(), null));
        System.setProperty(ENDPOINT, traces.endpoint());
        try {
            demo.start(part -> {});
        } finally {
            System.clearProperty(ENDPOINT);
        }
        int smtp = demo.mailbox().port();
        demo.mailbox().close();
        mails = FickleMailServer.on(smtp);
        demo.client().stock(tea, 100, 1290, 1);
    }

    @AfterAll
    static void end() throws IOException {
        demo.close();
        mails.close();
        traces.close();
        broker.close();
    }

    private static String register(String name) throws InterruptedException {
        return demo.client()
                .register(name + "@example.org", name, "registration-of-" + name)
                .json()
                .path("id")
                .asString();
    }

    private static String order(String customer, String paymentMethod) throws InterruptedException {
        return demo.client()
                .order(customer, tea, 2, paymentMethod, UUID.randomUUID().toString())
                .location()
                .replace("/orders/", "");
    }

    private static String run(CommandLine command, String... arguments) {
        var out = new StringWriter();
        command.setOut(new PrintWriter(out)).setErr(new PrintWriter(out)).execute(arguments);
        return out.toString();
    }

    private static Map<String, String> environment() {
        var database = demo.database();
        return Map.of(
                "TIDINGS_DATABASE_URL", database.jdbcUrl(),
                "TIDINGS_DATABASE_USER", database.user(),
                "TIDINGS_DATABASE_PASSWORD", database.password());
    }

    /** Repeats the command until the story contains all facts. Services write it about once a second. */
    private static String explain(String id, String... facts) {
        return await().until(
                        () -> run(new CommandLine(new ExplainCommand(environment(), InstantSource.system())), id),
                        story -> List.of(facts).stream().allMatch(story::contains));
    }

    /**
     * Causes the events of the guide.
     *
     * @return the id of each story
     */
    private static Map<String, String> events() throws Exception {
        var ids = new LinkedHashMap<String, String>();
        var ada = register("ada");
        ids.put("order", order(ada, "card"));
        explain(ids.get("order"), "COMPLETED", "email.sent");
        ids.put("compensated-order", order(ada, "card-declined"));
        explain(ids.get("compensated-order"), "COMPENSATED", "email.sent");

        mails.answerNext("451 4.3.0 try again later");
        ids.put("retried-mail", register("grace"));
        explain(ids.get("retried-mail"), "at attempt 2", "email.sent");

        mails.answerNext("550 5.1.1 no such mailbox");
        var mary = register("mary");
        ids.put("replayed-dead-letter", mary);
        explain(mary, "waits for a person");
        run(DeadLetterCommand.commandLine(environment()), "replay", "--all", "--schema", "email_service_tidings");
        explain(mary, "replayed", "email.sent");

        broker.close();
        ids.put("outbox", register("emmy"));
        ids.put("unknown", "4711");
        return ids;
    }

    /** Returns the sorted lines of a story without ids and times, because services work in parallel. */
    private static List<String> lines(String story) {
        return story.lines()
                .map(line -> line.replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "ID")
                        .replaceAll("\\d{4}-\\d\\d-\\d\\dT\\S+", "TIME")
                        .replaceAll("for \\d.*", "for")
                        .replaceAll("(?<=\\S)\\s+", " "))
                .map(line -> TIME.matcher(line).replaceAll(found -> " ".repeat(found.end()) + "later"))
                .filter(line -> !line.isBlank())
                .sorted()
                .toList();
    }

    @Test
    @Order(3) // stops the broker
    void the_guide_shows_the_actual_stories() throws Exception {
        var shown = new HashMap<String, String>();
        for (var story : STORY.matcher(Files.readString(PAGE)).results().toList())
            shown.put(story.group(1), story.group(2));
        var events = events();
        assertThat(shown.keySet()).isNotEmpty().isSubsetOf(events.keySet());

        await().untilAsserted(() -> {
            var told = new HashMap<String, List<String>>();
            for (var event : events.entrySet()) {
                var story = explain(event.getValue());
                Files.writeString(OBSERVED.resolve(event.getKey() + ".txt"), story);
                told.put(event.getKey(), lines(story));
            }
            assertThat(shown)
                    .allSatisfy((name, story) -> assertThat(told.get(name)).isEqualTo(lines(story)));
        });
    }

    @Test
    @Order(1)
    void one_trace_covers_all_services() throws Exception {
        var trace = UUID.randomUUID().toString().replace("-", "");
        var parent = "00-" + trace + "-00f067aa0ba902b7-01";
        var customer = Http.post(
                        demo.users(), "{\"email\":\"lise@example.org\",\"name\":\"Lise\"}", "traceparent", parent)
                .field("id");
        Http.post(
                demo.http(Part.ORDERS, "/orders"),
                "{\"customerId\":\"%s\",\"lines\":[{\"productId\":\"tea\",\"quantity\":1}],\"paymentMethod\":\"card\"}"
                        .formatted(customer),
                "Idempotency-Key",
                UUID.randomUUID().toString(),
                "traceparent",
                parent);

        await().untilAsserted(() -> assertThat(traces.spansOf(trace))
                .extracting(TraceReceiver.Span::service)
                .contains("user-service", "email-service", "order-service", "inventory-service", "payment-service"));
        await().untilAsserted(() -> assertThat(traces.spansOf(trace))
                .extracting(TraceReceiver.Span::name)
                .contains("process email.order.queue"));
        Files.writeString(OBSERVED.resolve("trace.svg"), TraceDrawing.of(traces.spansOf(trace)));
    }

    @Test
    @Order(2)
    void no_metric_series_contains_an_id() throws Exception {
        var table = new StringBuilder("| Service | Series of Tidings |\n|---|---|\n");
        for (var part : List.of(Part.USERS, Part.EMAILS, Part.ORDERS, Part.INVENTORY, Part.PAYMENTS)) {
            var scraped = Http.get(demo.http(part, "/actuator/prometheus"));
            var series = OURS.matcher(scraped.response().body())
                    .results()
                    .map(found -> found.group())
                    .toList();
            assertThat(series).isNotEmpty().noneMatch(line -> ID.matcher(line).find());
            table.append("| ")
                    .append(part.label())
                    .append(" | ")
                    .append(series.size())
                    .append(" |\n");
        }
        Files.writeString(OBSERVED.resolve("series.md"), table);
    }
}
