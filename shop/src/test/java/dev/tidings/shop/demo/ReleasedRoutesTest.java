package dev.tidings.shop.demo;

import static org.awaitility.Awaitility.await;

import dev.tidings.fixtures.Surface;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** HTTP clients that were written for a release keep working. */
@ExtendWith(World.Extension.class)
@Tag("faults")
class ReleasedRoutesTest {

    private static final String KEY = "Idempotency-Key";

    private final World world;
    private final Surface surface = new Surface("shop-routes");

    /** Names this test's product, address and keys. No user or order has this id. */
    private final String unique = UUID.randomUUID().toString();

    private final String address = unique + "@example.org";

    ReleasedRoutesTest(World world) {
        this.world = world;
    }

    @Test
    void released_routes_keep_their_statuses_and_fields() throws Exception {
        var customer = users();
        products();
        var order = confirmedOrder(customer);
        declinedOrder(customer);
        orderEvents(customer, order);
        add(
                "GET /emails",
                once(
                        Part.EMAILS,
                        "/emails?recipient=" + address,
                        json -> json.findValues("recipient").size() == 3),
                "type");
        gateway();
        for (var service : List.of(Part.USERS, Part.EMAILS, Part.ORDERS, Part.INVENTORY, Part.PAYMENTS))
            describe(service);

        surface.assertKeepsReleases();
    }

    private String users() throws Exception {
        var user = "{\"email\":\"%s\",\"name\":\"Ada\"}".formatted(address);
        var id = add("POST /users", Http.post(world.users(), user)).field("id");
        Http.post(world.users(), user.replace("@", "-2@")); // for a second page
        add("POST /users (taken)", Http.post(world.users(), user), "type");
        add("POST /users (invalid)", Http.post(world.users(), "{}"), "type", "field");
        add("POST /users (malformed)", Http.post(world.users(), "["), "type");
        add("GET /users/{id}", get(Part.USERS, "/users/" + id));
        add("GET /users/{id} (unknown)", get(Part.USERS, "/users/" + unique), "type");
        add("GET /users", get(Part.USERS, "/users?limit=1"));
        return id;
    }

    private void products() throws Exception {
        var stock = "{\"quantity\":100,\"unitPrice\":5,\"lowAt\":1}";
        for (var product : List.of(unique, unique + "-2"))
            add(
                    "PUT /products/{id}/stock",
                    Http.put(world.http(Part.INVENTORY, "/products/" + product + "/stock"), stock));
        add("GET /products/{id}", get(Part.INVENTORY, "/products/" + unique));
        add("GET /products", get(Part.INVENTORY, "/products?limit=1"));
    }

    private String confirmedOrder(String customer) throws Exception {
        var order = add("POST /orders", place(customer, "card", unique)).header("Location");
        add("POST /orders (key reused)", place(customer, "cash", unique), "type");
        add("GET /orders/{id} (confirmed)", ended(order), "state", "name");
        add("GET /payments/{orderId} (paid)", get(Part.PAYMENTS, order.replace("orders", "payments")), "state");
        add(
                "POST /orders/{id}/cancellation (late)",
                Http.post(world.http(Part.ORDERS, order + "/cancellation"), ""),
                "type");
        return order;
    }

    private void declinedOrder(String customer) throws Exception {
        var order = place(customer, "card-declined", unique + "-2").header("Location");
        add("GET /orders/{id} (declined)", ended(order), "state");
        add("GET /payments/{orderId} (declined)", get(Part.PAYMENTS, order.replace("orders", "payments")), "state");
    }

    private void orderEvents(String customer, String order) throws Exception {
        add("GET /orders/{id}/history", get(Part.ORDERS, order + "/history"), "type");
        var list = "/orders?customer=" + customer;
        add(
                "GET /orders",
                once(
                        Part.ORDERS,
                        list,
                        json -> json.findValuesAsString("state").containsAll(List.of("CONFIRMED", "REJECTED"))));
        add("GET /orders", get(Part.ORDERS, list + "&limit=1"));
    }

    private void gateway() throws Exception {
        var charge = "{\"amount\":5,\"method\":\"card\"}";
        add("POST /charges", Http.post(world.http(Part.GATEWAY, "/charges"), charge, KEY, unique), "state");
        add("POST /refunds", Http.post(world.http(Part.GATEWAY, "/refunds"), "{}", KEY, unique), "state");
        add("GET /books", get(Part.GATEWAY, "/books"));
        add("PUT /faults", Http.put(world.http(Part.GATEWAY, "/faults"), "{}"));
        add("GET /faults", get(Part.GATEWAY, "/faults"));
    }

    /** Adds the endpoints for operators, and the names on which generated clients depend. */
    private void describe(Part service) throws Exception {
        surface.add(service.label(), "port=" + service.documentedPort());
        for (var path : List.of("/actuator/health/tidings", "/actuator/prometheus", "/actuator/asyncapi"))
            if (get(service, path).status() != 404) surface.add(service.label(), path);
        var document = get(service, "/openapi").json();
        for (var path : document.path("paths").properties())
            for (var method : path.getValue().properties()) {
                var route = "openapi " + method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                var operation = method.getValue();
                surface.add(route, operation.path("operationId").asString());
                for (var status : operation.path("responses").propertyNames()) surface.add(route, status);
                for (var parameter : operation.path("parameters"))
                    surface.add(
                            route,
                            parameter.path("in").asString() + ":"
                                    + parameter.path("name").asString());
            }
        for (var schema : document.at("/components/schemas").properties())
            for (var field : schema.getValue().path("properties").properties()) {
                var type = "openapi " + service.label() + " " + schema.getKey();
                surface.add(type, field.getKey());
                for (var value : field.getValue().path("enum"))
                    surface.add(type, field.getKey() + "=" + value.asString());
            }
    }

    private Http.Answer place(String customer, String method, String key) throws Exception {
        var order = "{\"customerId\":\"%s\",\"lines\":[{\"productId\":\"%s\",\"quantity\":1}],\"paymentMethod\":\"%s\"}"
                .formatted(customer, unique, method);
        return Http.post(world.http(Part.ORDERS, "/orders"), order, KEY, key);
    }

    /** Asks once more after the end, because the steps of an answer may be older than its state. */
    private Http.Answer ended(String order) throws Exception {
        once(Part.ORDERS, order, json -> !json.path("state").asString("").matches("PENDING|UNDOING"));
        return get(Part.ORDERS, order);
    }

    private Http.Answer once(Part service, String path, Predicate<JsonNode> condition) {
        return await("GET " + path)
                .until(() -> get(service, path), answer -> answer.status() == 404 || condition.test(answer.json()));
    }

    private Http.Answer get(Part service, String path) throws Exception {
        return Http.get(world.http(service, path));
    }

    private Http.Answer add(String route, Http.Answer answer, String... codes) {
        surface.add(route, "status=" + answer.status());
        for (var header : List.of("Location", "X-Correlation-Id"))
            if (!answer.header(header).isEmpty()) surface.add(route, header);
        var body = answer.response().body();
        if (!body.isEmpty()) {
            surface.add(route, answer.header("Content-Type"));
            surface.addJson(route, JsonMapper.shared().readValue(body, Map.class), Set.of(codes));
        }
        return answer;
    }
}
