package dev.tidings.shop.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Leaves an order in each state, for {@link ReleasedShopDataTest}. {@code scripts/freeze-release} runs it. */
final class ShopWriter {

    private static final String ADA = "ada@example.org";
    private static final String ZOE = "zoe@example.org";
    private static final String SLOW_BANK = "card-of-a-slow-bank";

    private final Demo demo;
    private final ShopClient shop;

    /** The ids of the orders, by their idempotency keys. */
    private final Map<String, String> orders = new LinkedHashMap<>();

    private ShopWriter(Demo demo) {
        this.demo = demo;
        this.shop = demo.client();
    }

    /** @param arguments the JDBC URL of an empty database of the user tidings, and the file for the orders */
    public static void main(String[] arguments) throws Exception {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        // Reservations and reviews must still be open when a test reads the dump.
        System.setProperty("inventory.reservation-time", "36500d");
        System.setProperty("order.review-time", "36000d");
        var settings = new DemoSettings(
                Files.createTempDirectory(Path.of("target").toAbsolutePath(), "shop"),
                SharedPrograms.POSTGRESQL,
                Ports.each(part -> FreePort.take()),
                null,
                new DatabaseAccess(arguments[0], "tidings", "tidings"));
        try (var demo = new Demo(settings)) {
            demo.start(part -> {});
            var writer = new ShopWriter(demo);
            writer.parkMalformedEvent();
            writer.placeOrders();
            writer.saveOrders(Path.of(arguments[1]));
        }
    }

    private void parkMalformedEvent() throws Exception {
        try (var connection = PlainConnection.open(demo.broker(), "writer")) {
            var json = new BasicProperties.Builder().contentType("application/json");
            connection
                    .createChannel()
                    .basicPublish("user.events", "user.created", json.build(), "{not".getBytes(UTF_8));
            await("dead letters").until(() -> count("email_service_tidings.unhandled where state = 'DEAD'") == 2);
        }
    }

    private void placeOrders() throws Exception {
        var ada = register(ADA, "Ada");
        var zoe = register(ZOE, "Zoë");
        shop.stock("tea", 100, 500, 0);
        shop.stock("cup", 100, 500, 0);
        shop.stock("samovar", 100, 1_000_000, 0);

        awaitState(place("confirmed", ada, "card"), "CONFIRMED");
        awaitState(place("rejected", ada, "card-declined"), "REJECTED");
        var large =
                remember("large", shop.order(zoe, "samovar", 1, "card", "large").location());
        await("review").until(() -> shop.order(large).findValuesAsString("name").contains("review"));
        cancelDuringThePayment(place("cancelled", ada, SLOW_BANK), "CANCELLED");
        breakGateway("{\"refuseRefunds\":1}");
        cancelDuringThePayment(place("stuck", ada, SLOW_BANK), "STUCK");
        // The dump does not have the broker's queues, so no message may be on its way.
        await("a welcome, and a mail for each ended order").until(() -> shop.sentTo(ADA) == 4);

        breakGateway("{\"error\":1}");
        var undoing = place("undoing", ada, "card");
        awaitRetry("payment.process", undoing);
        cancel(undoing, "UNDOING");
        awaitRetry("payment.refund", undoing);
        var pending = place("pending", ada, "card");
        var doomed = place("doomed", ada, "card-declined");
        awaitRetry("payment.process", pending);
        awaitRetry("payment.process", doomed);
    }

    private String register(String email, String name) throws InterruptedException {
        var id = shop.register(email, name, "registration").json().get("id").asString();
        await("the welcome").until(() -> shop.sentTo(email) == 1);
        return id;
    }

    private String place(String key, String customer, String paymentMethod) throws Exception {
        var order = """
            {"customerId": "%s", "paymentMethod": "%s",
             "lines": [{"productId": "tea", "quantity": 2}, {"productId": "cup", "quantity": 1}]}""".formatted(customer, paymentMethod);
        var answer = Http.post(demo.http(Part.ORDERS, "/orders"), order, "Idempotency-Key", key);
        return remember(key, answer.header("Location"));
    }

    private String remember(String key, String location) {
        assertThat(location).as("the order %s", key).startsWith("/orders/");
        var id = location.substring("/orders/".length());
        orders.put(key, id);
        return id;
    }

    private void breakGateway(String faults) throws Exception {
        assertThat(Http.put(demo.http(Part.GATEWAY, "/faults"), faults).status())
                .isBetween(200, 204);
    }

    private void cancelDuringThePayment(String order, String state) throws InterruptedException {
        await("the charge").until(() -> !shop.charge(order).isMissingNode());
        cancel(order, state);
    }

    private void cancel(String order, String state) throws InterruptedException {
        assertThat(shop.cancel(order).status()).isEqualTo(202);
        awaitState(order, state);
    }

    private void awaitState(String order, String state) {
        await(state).until(() -> shop.order(order).path("state").asString(""), state::equals);
    }

    private void awaitRetry(String type, String order) {
        var rows = "payment_service_tidings.unhandled where type = '%s' and subject = '%s'".formatted(type, order);
        await(rows).until(() -> count(rows) > 0);
    }

    private void saveOrders(Path file) throws InterruptedException {
        var answers = new LinkedHashMap<String, JsonNode>();
        for (var order : orders.entrySet()) answers.put(order.getKey(), shop.order(order.getValue()));
        JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValue(file, answers);
    }

    private long count(String from) throws SQLException {
        var access = demo.database();
        try (var database = DriverManager.getConnection(access.jdbcUrl(), access.user(), access.password());
                var statement = database.createStatement();
                var row = statement.executeQuery("select count(*) from " + from)) {
            row.next();
            return row.getLong(1);
        }
    }
}
