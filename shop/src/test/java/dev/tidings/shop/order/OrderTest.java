package dev.tidings.shop.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.shop.demo.Http;
import dev.tidings.shop.demo.Http.Answer;
import dev.tidings.shop.demo.Part;
import dev.tidings.shop.demo.World;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@ExtendWith(World.Extension.class)
@Tag("faults")
class OrderTest {

    /** Customer of the invalid orders. */
    private static final String NOBODY = UUID.randomUUID().toString();

    private final World world;
    private final UUID buyer;
    private final String product = "p" + UUID.randomUUID();

    OrderTest(World world) throws Exception {
        this.world = world;
        this.buyer = world.newCustomer();
    }

    @AfterEach
    void mendGateway() throws Exception {
        Http.put(world.http(Part.GATEWAY, "/faults"), "{}");
    }

    @ParameterizedTest
    @MethodSource
    void an_invalid_field_is_named_and_changes_nothing(String customer, String lines, String method, String field)
            throws Exception {
        var answer = Http.post(orders(), "{" + customer + lines + method + "}");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.header("Content-Type")).startsWith("application/problem+json");
        assertThat(answer.json().path("errors").path(0).path("field").asString())
                .isEqualTo(field);
        assertThat(world.count("order_service_tidings.event where data like '%" + NOBODY + "%'"))
                .isZero();
    }

    static Stream<Arguments> an_invalid_field_is_named_and_changes_nothing() {
        var customer = "\"customerId\":\"" + NOBODY + "\",";
        var lines = "\"lines\":[{\"productId\":\"tea\",\"quantity\":1}],";
        var method = "\"paymentMethod\":\"card\"";
        var customers = Stream.of("", "\"customerId\":null,", "\"customerId\":\"me\",", "\"customerId\":1,")
                .map(wrong -> Arguments.of(wrong, lines, method, "customerId"));
        var lists = Stream.of("", "\"lines\":null,", "\"lines\":[],", "\"lines\":\"tea\",")
                .map(wrong -> Arguments.of(customer, wrong, method, "lines"));
        var quantities = Stream.of("0", "-1", "1001", "1.5", "\"2\"", "99999999999", "null")
                .map(wrong -> Arguments.of(
                        customer,
                        "\"lines\":[{\"productId\":\"tea\",\"quantity\":" + wrong + "}],",
                        method,
                        "lines[0].quantity"));
        var products = Stream.of("Tea", "-tea", "t ea", "", "é", "a".repeat(65), "a'--")
                .map(wrong -> Arguments.of(
                        customer,
                        "\"lines\":[{\"productId\":\"" + wrong + "\",\"quantity\":1}],",
                        method,
                        "lines[0].productId"));
        var twice = Stream.of(Arguments.of(
                customer,
                "\"lines\":[{\"productId\":\"tea\",\"quantity\":1},{\"productId\":\"tea\",\"quantity\":2}],",
                method,
                "lines"));
        var methods = Stream.of("\"paymentMethod\":\"my card\"", "\"paymentMethod\":\"\"", "\"paymentMethod\":null")
                .map(wrong -> Arguments.of(customer, lines, wrong, "paymentMethod"));
        return Stream.of(customers, lists, quantities, products, twice, methods).flatMap(all -> all);
    }

    @Test
    void an_invalid_idempotency_key_is_refused() throws Exception {
        var answer = Http.post(orders(), order("tea", 1, "card"), "Idempotency-Key", "a b");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.field("detail")).contains("Idempotency-Key");
    }

    @Test
    void simultaneous_requests_with_one_key_place_one_order() throws Exception {
        var key = UUID.randomUUID().toString();
        var locations = new ConcurrentLinkedQueue<String>();
        atOnce(
                8,
                () -> locations.add(Http.post(orders(), order(product, 1, "card"), "Idempotency-Key", key)
                        .header("Location")));

        assertThat(locations).hasSize(8).containsOnly(String.valueOf(locations.peek()));
    }

    @Test
    void a_placed_order_is_the_answer_also_to_a_repeated_request() throws Exception {
        var key = UUID.randomUUID().toString();

        var first = Http.post(orders(), order(product, 1, "card"), "Idempotency-Key", key);
        var again = Http.post(orders(), order(product, 1, "card"), "Idempotency-Key", key);

        assertThat(first.field("customerId")).isEqualTo(buyer.toString());
        assertThat(again.json()).isEqualTo(first.json());
        assertThat(Http.get(orders(first.field("id"))).json().properties())
                .containsAll(first.json().properties());
    }

    @Test
    void another_order_under_a_used_key_is_refused() throws Exception {
        var key = UUID.randomUUID().toString();
        Http.post(orders(), order(product, 1, "card"), "Idempotency-Key", key);

        var answer = Http.post(orders(), order(product, 2, "card"), "Idempotency-Key", key);

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.field("type")).endsWith("idempotency-key-reused");
    }

    @Test
    void an_order_that_nobody_placed_is_not_found() throws Exception {
        assertThat(Http.get(orders(UUID.randomUUID().toString())).status()).isEqualTo(404);
        assertThat(Http.post(orders(UUID.randomUUID() + "/cancellation"), "").status())
                .isEqualTo(404);
        assertThat(review(UUID.randomUUID().toString(), true).status()).isEqualTo(404);
        assertThat(Http.get(orders("mine")).status()).isEqualTo(400);
    }

    @Test
    void an_order_that_has_ended_is_not_cancelled() throws Exception {
        var id = place(1, "card");
        await().until(() -> state(id).equals("REJECTED")); // the product does not exist

        var answer = Http.post(orders(id + "/cancellation"), "");

        assertThat(answer.status()).isEqualTo(409);
        assertThat(answer.field("detail")).contains("REJECTED");
        assertThat(view(id).path("reason").asString()).contains("there is no product");
    }

    @Test
    void stock_is_never_promised_twice() throws Exception {
        stock(10);
        var placed = new ConcurrentLinkedQueue<String>();
        atOnce(30, () -> placed.add(place(1, "card")));
        assertThat(placed).hasSize(30);

        await().until(() -> placed.stream().map(this::state).noneMatch("PENDING"::equals));

        assertThat(placed.stream().map(this::state))
                .containsOnly("CONFIRMED", "REJECTED")
                .filteredOn("CONFIRMED"::equals)
                .hasSize(10);
        assertThat(product().path("onHand").asInt()).isZero();
        assertThat(product().path("reserved").asInt()).isZero();
    }

    @Test
    void an_order_survives_a_gateway_outage_with_one_charge() throws Exception {
        stock(1);
        Http.put(world.http(Part.GATEWAY, "/faults"), "{\"error\":1}");
        var id = place(1, "card");
        await().until(() -> charge(id).path("attempts").asInt(0) > 0);

        Http.put(world.http(Part.GATEWAY, "/faults"), "{}");

        await().until(() -> state(id).equals("CONFIRMED"));
        assertThat(charge(id).path("state").asString()).isEqualTo("CHARGED");
        assertThat(Http.get(world.http(Part.PAYMENTS, "/payments/" + id)).field("state"))
                .isEqualTo("CHARGED");
    }

    @Test
    void a_refused_refund_leaves_the_order_stuck_until_resumed() throws Exception {
        stock(1);
        Http.put(world.http(Part.GATEWAY, "/faults"), "{\"refuseRefunds\":1}");
        var id = place(1, "card-of-a-slow-bank");
        await().until(() -> charge(id).path("attempts").asInt(0) > 0);
        assertThat(Http.post(orders(id + "/cancellation"), "").status()).isEqualTo(202);
        await().until(() -> state(id).equals("STUCK"));
        assertThat(charge(id).path("state").asString()).isEqualTo("CHARGED");

        Http.put(world.http(Part.GATEWAY, "/faults"), "{}");
        world.askSaga(id, "RESUME");

        await().until(() -> state(id).equals("CANCELLED"));
        assertThat(charge(id).path("state").asString()).isEqualTo("REFUNDED");
        assertThat(product().path("onHand").asInt()).isEqualTo(1);
        assertThat(product().path("reserved").asInt()).isZero();
    }

    @Test
    void a_large_order_waits_for_a_valid_decision() throws Exception {
        stock(1, OrderSaga.LARGE);
        var id = place(1, "card");
        await().until(() -> steps(id).contains("review"));

        for (var invalid : List.of("{}", "{\"approved\":null}", "{\"approved\":\"true\"}", "{\"approved\":1}"))
            assertThat(Http.post(orders(id + "/review"), invalid).field("detail"))
                    .matches("approved (is missing|has the wrong JSON type).");
        assertThat(review(id, false).status()).isEqualTo(202);

        await().until(() -> state(id).equals("REJECTED"));
        assertThat(view(id).path("reason").asString()).isEqualTo("the reviewer declined it");
        assertThat(product().path("reserved").asInt()).isZero();
        assertThat(charge(id).isMissingNode()).isTrue();
        assertThat(review(id, true).status()).isEqualTo(409);
    }

    @Test
    void a_customer_cancels_during_the_review() throws Exception {
        stock(1, OrderSaga.LARGE);
        var id = place(1, "card");
        await().until(() -> steps(id).contains("review"));

        Http.post(orders(id + "/cancellation"), "");

        assertThat(review(id, true).status()).isEqualTo(409);
        await().until(() -> state(id).equals("CANCELLED"));
        assertThat(product().path("reserved").asInt()).isZero();
    }

    @Test
    void ordinary_orders_show_no_review_and_take_none() throws Exception {
        stock(1, OrderSaga.LARGE - 1);
        var confirmed = place(1, "card");
        var rejected = place(2, "card");
        await().until(() ->
                state(confirmed).equals("CONFIRMED") && state(rejected).equals("REJECTED"));

        assertThat(steps(confirmed)).containsExactly("accept", "inventory", "payment", "confirm", "complete");
        assertThat(steps(rejected)).containsExactly("accept", "inventory");
        assertThat(review(confirmed, false).field("type")).endsWith("order-not-in-review");
    }

    private Answer review(String id, boolean approved) throws Exception {
        return Http.post(orders(id + "/review"), "{\"approved\":" + approved + "}");
    }

    private List<String> steps(String id) throws Exception {
        return view(id).path("steps").findValuesAsString("name");
    }

    private static void atOnce(int times, Callable<?> request) throws InterruptedException {
        var threads = Stream.generate(() -> Thread.ofVirtual().start(() -> {
                    try {
                        request.call();
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                }))
                .limit(times)
                .toList();
        for (var thread : threads) thread.join();
    }

    private URI orders() {
        return world.http(Part.ORDERS, "/orders");
    }

    private URI orders(String path) {
        return world.http(Part.ORDERS, "/orders/" + path);
    }

    private String order(String product, int quantity, String method) {
        return "{\"customerId\":\"%s\",\"lines\":[{\"productId\":\"%s\",\"quantity\":%d}],\"paymentMethod\":\"%s\"}"
                .formatted(buyer, product, quantity, method);
    }

    private String place(int quantity, String method) throws Exception {
        Answer answer = Http.post(orders(), order(product, quantity, method));
        assertThat(answer.status()).isEqualTo(202);
        return answer.header("Location").replace("/orders/", "");
    }

    private void stock(int quantity) throws Exception {
        stock(quantity, 100);
    }

    private void stock(int quantity, long unitPrice) throws Exception {
        var stock = world.http(Part.INVENTORY, "/products/" + product + "/stock");
        assertThat(Http.put(stock, "{\"quantity\":" + quantity + ",\"unitPrice\":" + unitPrice + "}")
                        .status())
                .isEqualTo(200);
    }

    private JsonNode product() throws Exception {
        return Http.get(world.http(Part.INVENTORY, "/products/" + product)).json();
    }

    private JsonNode view(String id) throws Exception {
        return Http.get(orders(id)).json();
    }

    private String state(String id) {
        try {
            return view(id).path("state").asString("");
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private JsonNode charge(String id) throws Exception {
        for (var entry : Http.get(world.http(Part.GATEWAY, "/books")).json().path("entries"))
            if (entry.path("key").asString("").equals(id)) return entry;
        return JsonMapper.shared().missingNode();
    }
}
