package dev.tidings.e2e.repair;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.Pauses;
import dev.tidings.Tidings;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.shop.email.EmailService;
import dev.tidings.shop.gateway.PaymentGateway;
import dev.tidings.shop.inventory.InventoryService;
import dev.tidings.shop.order.OrderService;
import dev.tidings.shop.payment.PaymentService;
import dev.tidings.shop.service.ShopService;
import dev.tidings.shop.user.UserService;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.testkit.rabbit.RabbitNode;
import dev.tidings.torture.process.DatabaseProcess;
import dev.tidings.torture.process.Standby;
import dev.tidings.torture.world.Transport;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.function.Executable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The shop under load. The order service and the email service each have a database server of their own. */
final class RestorableShop implements AutoCloseable {

    static final int ORDERS_A_SECOND = 4;

    /** Those that the shop has accepted. */
    final Set<String> placed = ConcurrentHashMap.newKeySet();

    private final Transport transport;
    private final Path directory;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Map<String, String> settings = new HashMap<>();
    private final Map<ShopService, DatabaseProcess> ownDatabases = new HashMap<>();
    private final Map<ShopService, ShopService.Running> running = new ConcurrentHashMap<>();
    private final DatabaseProcess shared;
    private final PaymentGateway gateway = closeLater(PaymentGateway.start(0));
    private final HttpClient http = closeLater(HttpClient.newHttpClient());
    private final ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    private String broker = "";
    private Executable emptying = () -> {};

    RestorableShop(Transport transport, Path directory) throws Exception {
        this.transport = transport;
        this.directory = directory;
        this.shared = database("shared");
        for (var each : List.of(OrderService.SERVICE, EmailService.SERVICE))
            ownDatabases.put(each, database(each.name()));
    }

    private <T extends AutoCloseable> T closeLater(T part) {
        opened.push(part);
        return part;
    }

    private DatabaseProcess database(String name) throws IOException {
        var database = closeLater(new DatabaseProcess(directory.resolve(name), FreePort.take(), directory, name));
        database.start();
        return database;
    }

    /** Starts the services and the load. */
    void open() throws Exception {
        var smtp = new GreenMail(new ServerSetup(FreePort.take(), "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
        smtp.start();
        opened.push(smtp::stop);
        settings.putAll(Map.of(
                "server.port",
                "0",
                "email.smtp.host",
                "127.0.0.1",
                "email.smtp.tls",
                "none",
                "email.smtp.username",
                "",
                "email.smtp.port",
                String.valueOf(smtp.getSmtp().getPort()),
                "payment.gateway",
                "http://127.0.0.1:" + gateway.port(),
                "payment.gateway-timeout",
                "30s",
                "logging.level.dev.tidings",
                "info"));
        settings.putAll(startBroker());
        for (var each : List.of(
                EmailService.SERVICE,
                InventoryService.SERVICE,
                PaymentService.SERVICE,
                OrderService.SERVICE,
                UserService.SERVICE)) start(each);
        send(
                InventoryService.SERVICE,
                "PUT",
                "/products/tea/stock",
                "{\"quantity\": 100000, \"unitPrice\": 100, \"lowAt\": 10}");
        var customer =
                send(UserService.SERVICE, "POST", "/users", "{\"email\": \"ada@example.org\", \"name\": \"Ada\"}");
        await().until(() -> !ask(EmailService.SERVICE, "select email from email_service.recipient")
                .isEmpty());
        var unused =
                load.scheduleWithFixedDelay(() -> order(customer), 0, 1_000 / ORDERS_A_SECOND, TimeUnit.MILLISECONDS);
    }

    private Map<String, String> startBroker() {
        broker = switch (transport) {
            case RABBITMQ -> startRabbit();
            case KAFKA -> startKafka();
            case POSTGRES -> {
                emptying = () -> new JdbcTemplate(shared.dataSource())
                        .execute("drop schema tidings_broker cascade;" + PostgresBroker.script("tidings_broker"));
                yield shared.url();
            }
        };
        return switch (transport) {
            case RABBITMQ -> Map.of("tidings.broker.uri", broker);
            case KAFKA -> Map.of("tidings.broker.type", "kafka", "spring.kafka.bootstrap-servers", broker);
            case POSTGRES ->
                Map.of(
                        "tidings.broker.type",
                        "postgres",
                        "tidings.broker.postgres.url",
                        broker,
                        "tidings.broker.postgres.username",
                        shared.user(),
                        "tidings.broker.postgres.password",
                        shared.password());
        };
    }

    private String startRabbit() {
        var node = closeLater(RabbitNode.start());
        emptying = () -> {
            node.ctl("delete_vhost", "/");
            node.ctl("add_vhost", "/");
            node.ctl("set_permissions", "guest", ".*", ".*", ".*");
        };
        return node.uri().toString();
    }

    private String startKafka() {
        var home = directory.resolve("kafka");
        var kafka = closeLater(KafkaCluster.at(home, FreePort::take).start());
        emptying = () -> {
            kafka.close();
            FileSystemUtils.deleteRecursively(kafka.nodes().getFirst().log().resolveSibling("data"));
            kafka.start();
        };
        return kafka.bootstrapServers();
    }

    /** Lets the broker lose its messages, queues and bindings. */
    void emptyBroker() {
        assertDoesNotThrow(emptying);
    }

    private synchronized void order(String customer) {
        if (!running.containsKey(OrderService.SERVICE)) return;
        try {
            placed.add(send(
                    OrderService.SERVICE,
                    "POST",
                    "/orders",
                    "{\"customerId\": \"%s\", \"paymentMethod\": \"card\", \"lines\": [{\"productId\": \"tea\", \"quantity\": 1}]}"
                            .formatted(customer)));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the id of the new thing. */
    private String send(ShopService service, String method, String path, String json)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:"
                        + requireNonNull(running.get(service)).port() + path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(json));
        var response = http.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.headers().firstValue("Location").orElse("").replaceFirst(".*/", "");
    }

    void awaitMoreOrders(int count) {
        for (int i = 0; i < count; i++) {
            int before = placed.size();
            await().until(() -> placed.size() > before);
        }
    }

    void endLoad() {
        load.close();
    }

    void start(ShopService service) {
        var database = databaseOf(service);
        var own = new HashMap<>(settings);
        own.putAll(Map.of(
                "tidings.database.url",
                database.url(),
                "tidings.database.user",
                database.user(),
                "tidings.database.password",
                database.password()));
        running.put(service, service.start(own));
    }

    synchronized void stop(ShopService service) {
        requireNonNull(running.remove(service)).close();
    }

    Pauses pausesOf(ShopService service) {
        return requireNonNull(running.get(service))
                .context()
                .getBean(Tidings.class)
                .pauses();
    }

    private DatabaseProcess databaseOf(ShopService service) {
        return ownDatabases.getOrDefault(service, shared);
    }

    /** Returns a copy of the running database as it is now. */
    Standby backUp(ShopService service) throws Exception {
        var backup = closeLater(Standby.of(databaseOf(service), directory));
        backup.cutOff();
        return backup;
    }

    /** Deletes the waiting messages of a queue, which on Kafka must be its topic's only reader. */
    void purge(String queue, String topic) throws Exception {
        switch (transport) {
            case POSTGRES ->
                new JdbcTemplate(shared.dataSource())
                        .update(
                                "delete from tidings_broker.message where queue = (select id from tidings_broker.queue where name = ?)",
                                queue);
            case RABBITMQ -> {
                var factory = new ConnectionFactory();
                factory.setUri(broker);
                try (var connection = factory.newConnection()) {
                    connection.createChannel().queuePurge(queue);
                }
            }
            case KAFKA -> {
                try (var admin = Admin.create(Map.of("bootstrap.servers", broker))) {
                    for (var each : requireNonNull(admin.describeTopics(List.of(topic))
                                    .allTopicNames()
                                    .get()
                                    .get(topic))
                            .partitions())
                        admin.deleteRecords(Map.of(
                                        new TopicPartition(topic, each.partition()), RecordsToDelete.beforeOffset(-1)))
                                .all()
                                .get();
                }
            }
        }
    }

    List<String> ask(ShopService service, String query) {
        return new JdbcTemplate(databaseOf(service).dataSource()).query(query, (row, index) -> row.getString(1));
    }

    /** Returns the gateway's entry for each order. */
    JsonNode charges() throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.port() + "/books"))
                .build();
        return JsonMapper.shared()
                .readTree(http.send(request, BodyHandlers.ofString()).body())
                .path("entries");
    }

    Operator operator() {
        return new Operator(Stream.concat(Stream.of(shared), ownDatabases.values().stream())
                .map(each -> each.url() + "?user=" + each.user() + "&password=" + each.password())
                .toList());
    }

    @Override
    public void close() {
        load.close();
        running.values().forEach(ShopService.Running::close);
        try {
            for (var each : opened) each.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
