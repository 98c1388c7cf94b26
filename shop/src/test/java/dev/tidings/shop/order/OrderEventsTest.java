package dev.tidings.shop.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.shop.demo.Http;
import dev.tidings.shop.demo.Part;
import dev.tidings.shop.demo.World;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The events of orders, as the HTTP API shows them. */
@ExtendWith(World.Extension.class)
@Tag("release-examples")
class OrderEventsTest {

    private final World world;
    private final UUID customer;

    OrderEventsTest(World world) throws Exception {
        this.world = world;
        this.customer = world.newCustomer();
    }

    @Test
    void an_order_can_be_read_at_once() throws Exception {
        var placed = Http.get(orders(place()));

        assertThat(placed.status()).isEqualTo(200);
        assertThat(placed.field("customerId")).isEqualTo(customer.toString());
        assertThat(placed.json().path("lines").path(0).path("productId").asString())
                .isEqualTo("nothing");
    }

    @Test
    void the_history_lists_each_event() throws Exception {
        var id = place();
        await().until(() -> history(id).size() == 2); // the product does not exist

        assertThat(history(id)).containsExactly("1 order.placed", "2 order.rejected");
        var events = Http.get(orders(id + "/history")).json().path("events");
        assertThat(events.path(1).path("data").path("reason").asString()).contains("there is no product");
        assertThat(events.path(0).path("time").asString())
                .isEqualTo(Http.get(orders(id)).field("placedAt"));
    }

    @Test
    void an_unknown_order_has_no_history() throws Exception {
        var answer = Http.get(orders(UUID.randomUUID() + "/history"));

        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.header("Content-Type")).startsWith("application/problem+json");
    }

    @Test
    void a_customer_pages_through_the_orders() throws Exception {
        var placed = List.of(place(), place(), place());
        await().until(() -> page("?customer=" + customer).findValuesAsString("state").stream()
                        .filter("REJECTED"::equals)
                        .count()
                == 3);

        var seen = new ArrayList<String>();
        var next = "?limit=2&customer=" + customer;
        for (int pages = 0; pages < 2; pages++) {
            var page = Http.get(orders(next)).json();
            seen.addAll(page.path("orders").findValuesAsString("id"));
            next = page.path("next").asString("").replace("/orders", "");
        }

        assertThat(seen).containsExactlyElementsOf(placed.reversed());
        assertThat(next).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "limit=1, customer",
        "customer=me, customer",
        "customer=%s&limit=0, limit",
        "customer=%s&limit=101, limit",
        "customer=%s&limit=all, limit",
        "customer=%s&after=1, after",
        "customer=%s&after=%s, after"
    })
    void a_wrong_parameter_of_the_list_is_named(String query, String field) throws Exception {
        var answer = Http.get(orders("?" + query.replace("%s", customer.toString())));

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.header("Content-Type")).startsWith("application/problem+json");
        assertThat(answer.json().path("errors").path(0).path("field").asString())
                .isEqualTo(field);
    }

    @Test
    void the_openapi_document_describes_history_and_list() throws Exception {
        var document = Http.get(world.http(Part.ORDERS, "/openapi")).json();
        var schemas = document.path("components").path("schemas");

        assertThat(document.path("paths").propertyNames()).contains("/orders", "/orders/{id}/history");
        assertThat(schemas.path("Event").path("properties").propertyNames())
                .containsExactlyInAnyOrder("version", "time", "type", "data");
        assertThat(schemas.path("ListedOrder").path("properties").propertyNames())
                .containsExactlyInAnyOrder("id", "placedAt", "state");
    }

    private URI orders(String path) {
        return world.http(Part.ORDERS, "/orders" + (path.startsWith("?") ? path : "/" + path));
    }

    /** Orders a product that does not exist. */
    private String place() throws Exception {
        var answer = Http.post(world.http(Part.ORDERS, "/orders"), """
            {"customerId":"%s","lines":[{"productId":"nothing","quantity":1}],"paymentMethod":"card"}""".formatted(customer));
        return answer.header("Location").replace("/orders/", "");
    }

    /** Returns version and type of each event. */
    private List<String> history(String id) throws Exception {
        var events = new ArrayList<String>();
        for (var event : Http.get(orders(id + "/history")).json().path("events"))
            events.add(event.path("version").asLong() + " " + event.path("type").asString());
        return events;
    }

    private JsonNode page(String query) throws Exception {
        return Http.get(orders(query)).json().path("orders");
    }
}
