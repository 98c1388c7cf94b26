package dev.tidings.shop.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.Checkout;
import dev.tidings.fixtures.FrozenRelease;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.saga.SagaRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The demo on the database that the demo of a release left behind. */
@Tag("faults")
class ReleasedShopDataTest {

    /** The last state of each order, by its idempotency key. */
    private static final Map<String, String> ENDS = Map.of(
            "confirmed", "CONFIRMED",
            "rejected", "REJECTED",
            "cancelled", "CANCELLED",
            "stuck", "CANCELLED",
            "undoing", "CANCELLED",
            "pending", "CONFIRMED",
            "doomed", "REJECTED");

    @Test
    void the_shop_opens_the_newest_data(@TempDir Path directory) throws Exception {
        the_shop_shows_the_data_of_a_release_and_ends_its_orders(FrozenRelease.newest(), directory);
    }

    @ParameterizedTest
    @Tag("release-versions")
    @MethodSource("dev.tidings.fixtures.FrozenRelease#older")
    void the_shop_shows_the_data_of_a_release_and_ends_its_orders(FrozenRelease release, @TempDir Path directory)
            throws Exception {
        var files = Checkout.file("compatibility", release.commit());
        var orders = JsonMapper.shared().readTree(files.resolve("shop-orders.json"));
        var settings = World.settings(directory);
        restore(files.resolve("shop.sql.gz"), settings);

        try (var demo = new Demo(settings)) {
            demo.start(part -> {});

            assertThat(get(demo, Part.USERS, "/users").findValuesAsString("name"))
                    .containsExactly("Ada", "Zoë");
            assertThat(store(demo, "email").parts().deadLetters().count(UnhandledFilter.ALL))
                    .isEqualTo(2);
            for (var key : List.of("confirmed", "rejected", "cancelled"))
                assertThat(now(demo, orders.get(key))).isEqualTo(orders.get(key));
            resume(demo, orders.get("stuck"));
            for (var end : ENDS.entrySet()) assertEnds(demo, end.getKey(), orders.get(end.getKey()), end.getValue());
            assertEachTookEffectOnce(demo, orders.get("stuck").get("customerId").asString());
            if (orders.has("large")) assertEndsAfterItsReview(demo, orders.get("large"));
        }
    }

    private static void assertEndsAfterItsReview(Demo demo, JsonNode order) throws Exception {
        assertThat(now(demo, order)).isEqualTo(order);
        Http.post(demo.http(Part.ORDERS, "/orders/" + order.get("id").asString() + "/review"), "{\"approved\":true}");
        assertEnds(demo, "large", order, "CONFIRMED");
    }

    private static void restore(Path dump, DemoSettings settings) throws Exception {
        try (var server = EmbeddedDatabase.at(settings.databaseDirectory())
                        .programs(settings.programs())
                        .port(0)
                        .start();
                var connection = DriverManager.getConnection(server.jdbcUrl(), server.user(), server.password());
                var statement = connection.createStatement();
                var script = new GZIPInputStream(Files.newInputStream(dump))) {
            statement.execute(new String(script.readAllBytes(), UTF_8));
        }
    }

    private static void resume(Demo demo, JsonNode order) throws Exception {
        assertThat(now(demo, order).get("reason")).isEqualTo(order.get("reason"));
        var sagas = store(demo, "order").parts().sagas();
        var saga = requireNonNull(sagas.find("order", order.get("id").asString()));
        assertThat(sagas.request(saga.id(), SagaRequest.RESUME, "the card takes refunds"))
                .isTrue();
    }

    private static void assertEnds(Demo demo, String key, JsonNode order, String state) throws Exception {
        await(key).until(() -> now(demo, order).get("state").asString(), state::equals);
        assertThat(now(demo, order).get("placedAt")).isEqualTo(order.get("placedAt"));

        var request = ((ObjectNode) order.deepCopy()).retain("customerId", "lines", "paymentMethod");
        var repeated = Http.post(demo.http(Part.ORDERS, "/orders"), request.toString(), "Idempotency-Key", key);
        assertThat(repeated.header("Location"))
                .isEqualTo("/orders/" + order.get("id").asString());
    }

    private static void assertEachTookEffectOnce(Demo demo, String customer) throws Exception {
        await().untilAsserted(() -> assertThat(
                        get(demo, Part.ORDERS, "/orders?customer=" + customer).findValuesAsString("state"))
                .containsExactlyInAnyOrderElementsOf(ENDS.values()));
        await().untilAsserted(() -> assertThat(get(demo, Part.EMAILS, "/emails?recipient=ada@example.org")
                        .get("emails"))
                .as("a welcome, and a mail for each order")
                .hasSize(1 + ENDS.size()));
        var tea = get(demo, Part.INVENTORY, "/products/tea");
        assertThat(tea.get("onHand").asInt()).as("100, less two orders of two").isEqualTo(96);
        assertThat(tea.get("reserved").asInt()).isZero();
    }

    private static JsonNode now(Demo demo, JsonNode order) throws Exception {
        return get(demo, Part.ORDERS, "/orders/" + order.get("id").asString());
    }

    private static JsonNode get(Demo demo, Part part, String path) throws Exception {
        return Http.get(demo.http(part, path)).json();
    }

    private static PostgresStore store(Demo demo, String service) {
        var access = demo.database();
        var dataSource = new DriverManagerDataSource(access.jdbcUrl(), access.user(), access.password());
        return PostgresStore.of(dataSource, service + "_service_tidings");
    }
}
