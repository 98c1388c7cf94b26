package dev.tidings.e2e.trouble;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.tidings.console.Console;
import dev.tidings.console.web.Request;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.User;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.HttpEndpoint;
import dev.tidings.operations.access.KafkaAccess;
import dev.tidings.operations.access.UnreachableException;
import dev.tidings.operations.doctor.Doctor;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.services.Services;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.awaitility.core.ConditionFactory;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import tools.jackson.databind.json.JsonMapper;

/** The metric, the health, the doctor and the console of one service. */
final class Faces implements AutoCloseable {

    private final Ward ward;
    private final Console console;

    Faces(Ward ward) throws UnreachableException {
        this.ward = ward;
        var services = Services.builder().database("walk", ward.servers().forPeople(), ward.name());
        var variables = new EnvironmentVariables(ward.brokerVariables());
        if (variables.brokerUri() != null) services.broker(ward.brokerUri());
        if (variables.kafkaServers() != null) services.kafka(KafkaAccess.of(variables));
        this.console = Console.start(services.build());
    }

    /** Asks rarely, because all cases run at once. */
    static ConditionFactory patiently() {
        return await().pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }

    void awaitInAll(TroubleKind kind) throws IOException {
        patiently()
                .alias("metric")
                .untilAsserted(
                        () -> assertThat(ward.scrape().lines().filter(line -> line.startsWith("tidings_trouble{")))
                                .anyMatch(line -> line.contains("code=\"" + kind.code() + "\"")));
        patiently().alias("health").untilAsserted(() -> {
            var health = ward.health();
            assertThat(health.getDetails()).containsKey(kind.healthKey());
            assertThat(health.getStatus().getCode()).isNotEqualTo("UP");
        });
        var endpoints = kind.whyUnseenInConsole() == null ? List.<HttpEndpoint>of() : List.of(serveHealth());
        var finding = awaitInDoctor(kind, endpoints);
        assertThat(finding.code()).isEqualTo(kind.findingCode());
        assertThat(finding.remedy()).isNotBlank();
        // A finding can pass from one queue to another.
        if (kind.whyUnseenInConsole() == null)
            patiently().alias("console").untilAsserted(() -> assertInConsole(awaitInDoctor(kind, endpoints)));
    }

    private Finding awaitInDoctor(TroubleKind kind, List<HttpEndpoint> endpoints) {
        return patiently()
                .alias("doctor")
                .until(() -> doctor(endpoints), all -> all.stream().anyMatch(each -> each.kind() == kind))
                .stream()
                .filter(each -> each.kind() == kind)
                .findFirst()
                .orElseThrow();
    }

    private void assertInConsole(Finding finding) {
        var address = String.valueOf(finding.page());
        // Topics and the tables of the queues belong to no service.
        var service =
                finding.kind() == TroubleKind.SNAPSHOT_OLD || finding.about().startsWith("topic ")
                        ? ""
                        : "[data-service=" + ward.name() + "]";
        assertThat(page("").select("li.finding[data-code=" + finding.code() + "]" + service + " a")
                        .eachAttr("href"))
                .contains(address);
        assertThat(page(address).select("main h1")).as(address).isNotEmpty();
    }

    /** @return a scrape without trouble */
    String awaitAllClear() {
        var scrape = ward.awaitHealthy();
        patiently()
                .alias("doctor")
                .untilAsserted(() -> assertThat(doctor(List.of())).isEmpty());
        patiently()
                .alias("console")
                .untilAsserted(() -> assertThat(page("").select("li.finding")).isEmpty());
        return scrape;
    }

    private List<Finding> doctor(List<HttpEndpoint> health) {
        var database = ward.servers().database();
        var variables = new HashMap<>(ward.brokerVariables());
        variables.putAll(Map.of(
                "TIDINGS_DATABASE_URL", database.jdbcUrl(),
                "TIDINGS_DATABASE_USER", database.user(),
                "TIDINGS_DATABASE_PASSWORD", database.password()));
        var request =
                new Doctor.Request(List.of(ward.name()), List.of(), Set.of(), health, null, TroubleKind.LATE_AFTER);
        return new Doctor(new EnvironmentVariables(variables), request, InstantSource.system())
                .diagnose()
                .findings();
    }

    private Document page(String address) {
        var parts = address.split("\\?", 2);
        var response = console.answer(new Request(
                "GET",
                parts[0],
                parts.length == 1 ? "" : parts[1],
                Map.of(),
                InputStream.nullInputStream(),
                new User("ada", Role.OPERATOR, "secret"),
                Map.of()));
        var page = Jsoup.parse(new String(response.body(), UTF_8));
        assertThat(response.status()).as("%s: %s", address, page.text()).isEqualTo(200);
        return page;
    }

    private HttpEndpoint serveHealth() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                var health = ward.health();
                var status = health.getStatus().getCode();
                var tidings = Map.of("status", status, "details", health.getDetails());
                var body = JsonMapper.shared()
                        .writeValueAsBytes(Map.of("status", status, "components", Map.of("tidings", tidings)));
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        ward.closeLater(() -> server.stop(0));
        return Objects.requireNonNull(
                HttpEndpoint.parse("http://127.0.0.1:" + server.getAddress().getPort() + "/"));
    }

    @Override
    public void close() {
        console.close();
    }
}
