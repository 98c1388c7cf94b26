package dev.tidings.shop.demo;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.testkit.rabbit.FreePort;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The complete demo on free ports, started once for all tests, with a plain AMQP client. */
public final class World implements AutoCloseable {

    /** Each JVM has its own directory, because tests run in several. */
    private static final Path STATE =
            Path.of("target", "world", "" + ProcessHandle.current().pid()).toAbsolutePath();

    private static final JsonMapper JSON = JsonMapper.shared();

    private final Demo demo;
    private final Connection connection;
    private final Channel channel;
    private final List<JsonNode> events = new CopyOnWriteArrayList<>();

    private World(Demo demo) throws IOException {
        this.demo = demo;
        this.connection = PlainConnection.open(demo.broker(), "tests");
        this.channel = connection.createChannel();
        var queue = channel.queueDeclare("", false, true, true, null).getQueue();
        for (var exchange : List.of("user.events", "email.events", "order.events", "inventory.events")) {
            channel.exchangeDeclare(exchange, BuiltinExchangeType.TOPIC, true);
            channel.queueBind(queue, exchange, "#");
        }
        channel.basicConsume(queue, true, (tag, delivery) -> events.add(JSON.readTree(delivery.getBody())), tag -> {});
    }

    private static World start() throws IOException {
        var settings = settings(STATE);
        DemoState.of(settings).wipe();
        DemoLog.sendTo(settings.log());
        var demo = new Demo(settings);
        demo.start(part -> {});
        return new World(demo);
    }

    /** Returns settings with embedded parts in this directory, on free ports. */
    public static DemoSettings settings(Path directory) {
        var ports = Ports.each(part -> FreePort.take());
        return new DemoSettings(directory, SharedPrograms.POSTGRESQL, ports, null, null);
    }

    Demo demo() {
        return demo;
    }

    public URI users() {
        return demo.users();
    }

    public URI http(Part part, String path) {
        return demo.http(part, path);
    }

    /** Requests something of an order's saga, like {@code ./tidings saga}. */
    public void askSaga(String order, String request) throws SQLException {
        execute("update order_service_tidings.saga set due_at = clock_timestamp(), request = '" + request
                + "', request_reason = 'a test' where key = '" + order + "'");
    }

    /** Returns the events of a type that the plain client received. */
    public List<JsonNode> events(String type) {
        return events.stream()
                .filter(event -> event.path("type").asString().equals(type))
                .toList();
    }

    /** Publishes with the plain client. */
    public void publish(String exchange, String routingKey, String json) throws IOException {
        var properties = new BasicProperties.Builder()
                .contentType("application/json")
                .deliveryMode(2)
                .build();
        channel.basicPublish(exchange, routingKey, properties, json.getBytes(StandardCharsets.UTF_8));
    }

    /** Registers a user and returns the id. Orders of unknown customers would leave retries for later tests. */
    public UUID newCustomer() throws IOException, InterruptedException {
        var user = "{\"email\":\"%s@example.org\",\"name\":\"Ada\"}".formatted(UUID.randomUUID());
        return UUID.fromString(Http.post(users(), user).field("id"));
    }

    public List<MimeMessage> mailsTo(String recipient) {
        return demo.mailbox().messages().stream()
                .filter(mail -> recipientOf(mail).equals(recipient))
                .toList();
    }

    public void execute(String sql) throws SQLException {
        var access = demo.database();
        try (var database = DriverManager.getConnection(access.jdbcUrl(), access.user(), access.password());
                var statement = database.createStatement()) {
            statement.execute(sql);
        }
    }

    /**
     * Counts rows.
     *
     * @param table name of a table; may be followed by a condition
     */
    public long count(String table) throws SQLException {
        var access = demo.database();
        try (var database = DriverManager.getConnection(access.jdbcUrl(), access.user(), access.password());
                var statement = database.createStatement();
                var row = statement.executeQuery("select count(*) from " + table)) {
            row.next();
            return row.getLong(1);
        }
    }

    @Override
    public void close() {
        connection.abort(1000);
        demo.close();
    }

    private static String recipientOf(MimeMessage mail) {
        try {
            return mail.getAllRecipients()[0].toString();
        } catch (MessagingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts the world for the first test that needs it, and closes it after the last test. */
    public static final class Extension implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == World.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            // With several JVMs, Surefire closes the root context's store after each class.
            return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.GLOBAL)
                    .computeIfAbsent(World.class, key -> {
                        try {
                            return start();
                        } catch (IOException e) {
                            throw new IllegalStateException(e);
                        }
                    });
        }
    }
}
