package dev.tidings.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.fixtures.Checkout;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code ./tidings demo --observe} on Debian's Prometheus and Alertmanager. */
@Tag("prometheus")
@Tag("release-prometheus")
@Tag("sample")
class ObservationTest {

    private static final Path OPERATIONS = Checkout.file("ops");

    private static final String SAMPLED = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final String LISTED_USERS = "http_server_requests_seconds_count{method='GET',uri='/users'}";

    @Test
    void alerts_are_loaded_and_each_panel_has_data(@TempDir Path directory) throws Exception {
        var rules = OPERATIONS.resolve("prometheus").resolve("rules.yml");
        var dashboard = JsonMapper.shared().readTree(Files.readString(OPERATIONS.resolve("grafana/tidings.json")));
        try (var demo = new Demo(World.settings(directory))) {
            demo.observeWith(Observation.Programs.find(), rules);
            demo.start(part -> {});
            assertThat(demo.listeners()).extracting(Demo.Listener::name).contains("Prometheus", "Alertmanager");
            Rehearsal.run(demo, event -> {});
            // A sampled trace could add exemplars, which an old Prometheus refuses.
            Http.send(HttpRequest.newBuilder(demo.users()).header("traceparent", SAMPLED));

            assertThat(ask(demo, "/api/v1/rules").path("groups").path(0).path("rules"))
                    .hasSameSizeAs(Files.readAllLines(rules).stream()
                            .filter(line -> line.contains("- alert:"))
                            .toList());
            for (var panel : dashboard.path("panels"))
                for (var target : panel.path("targets")) {
                    var query = everything(target.path("expr").asString());
                    await().untilAsserted(() -> assertThat(ask(demo, "/api/v1/query?query=" + encoded(query))
                                    .path("result"))
                            .as(query)
                            .isNotEmpty());
                }
            await().untilAsserted(() -> assertThat(ask(demo, "/api/v1/query?query=" + encoded(LISTED_USERS))
                            .path("result"))
                    .isNotEmpty());
            await().untilAsserted(() -> assertThat(ask(demo, "/api/v1/targets").findValuesAsString("lastError"))
                    .containsOnly(""));
        }
    }

    /** Changes the panel's query to cover all services, and healthy states too, so that it always finds data. */
    private static String everything(String expression) {
        return expression.replace("$job", ".*").replaceAll(" (>|==) \\d+$", "").replace(",state!=\"closed\"", "");
    }

    private static String encoded(String query) {
        return URLEncoder.encode(query, StandardCharsets.UTF_8);
    }

    private static JsonNode ask(Demo demo, String path) throws Exception {
        return Http.get(URI.create(demo.http(Part.PROMETHEUS, "") + path))
                .json()
                .path("data");
    }
}
