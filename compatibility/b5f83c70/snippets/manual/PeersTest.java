package manual;

import static dev.tidings.Place.field;
import static dev.tidings.Place.header;
import static dev.tidings.Place.messageId;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.BinaryMode;
import dev.tidings.EventClass;
import dev.tidings.EventType;
import dev.tidings.Limits;
import dev.tidings.MessageHandler;
import dev.tidings.ShortForm;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.json.MemberNames;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.rabbitmq.RabbitCredentials;
import dev.tidings.spi.Broker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The pages about brokers, and about programs without Tidings. */
class PeersTest extends Frame {

    @EventType(value = "customer.created", exchange = "customers")
    @BinaryMode(headers = "__TypeId__=com.acme.Customer")
    record Customer(@Subject long id, String email) {}

    @ShortForm
    @EventType("user.scored")
    record UserScored(@Subject String user, int points) {}

    @EventType("user.created")
    record UserCreated(@Subject UUID userId, String email, String name) {}

    record User(UUID id, String email, String name) {}

    static final User ADA = new User(UUID.randomUUID(), "ada@example.org", "Ada");

    interface Users {
        void insert(Connection connection, User user);
    }

    interface Mails {
        void welcome(UserCreated user);
    }

    public static class OrderPlaced {
        public String id;

        public String getId() {
            return id;
        }
    }

    EventClass<OrderPlaced> orderPlaced() {
        return EventClass.of(OrderPlaced.class, "order.placed")
                .exchange("orders")
                .routingKey("placed")
                .subject(OrderPlaced::getId);
    }

    static Broker withPasswordFrom(Path file, URI uri) {
        return RabbitBroker.builder(uri)
                .credentials(() -> {
                    try {
                        return new RabbitCredentials(
                                "rotating", Files.readString(file).strip());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .build();
    }

    /** Only compiled, because it needs a server. */
    static Broker onKafka(String servers) {
        var broker = KafkaBroker.of(servers, "billing");
        return broker;
    }

    @Test
    void ten_lines_make_a_service() {
        Users users = (connection, user) -> {};
        Mails mails = user -> seen.add(user.name());
        sql("drop schema if exists tidings cascade");

        var tidings = Tidings.builder()
                .source("urn:shop:user-service")
                .broker(RabbitBroker.builder(uri).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(dataSource).migrate())
                .subscribe(Subscription.of("email.user.created.queue")
                        .on(UserCreated.class, (message, tx) -> mails.welcome(message.data())))
                .build();
        tidings.start();

        tidings.inTransaction(tx -> {
            users.insert(tx.connection(), ADA);
            tx.publish(new UserCreated(ADA.id(), ADA.email(), ADA.name()));
        });
        closing(tidings);

        expect("Ada");
    }

    @Test
    void a_service_reads_bare_json_and_the_short_form() throws Exception {
        MessageHandler<Customer> handler = noting();
        var subscription = Subscription.of("mail.customers")
                .typeFrom(header("__TypeId__"))
                .idFrom(field("meta.eventId"))
                .subjectFrom(field("id"))
                .on(Customer.class, handler);
        start(service(RabbitBroker.builder(uri).build(), CloudEventsJson.format())
                .event(orderPlaced())
                .subscribe(subscription)
                .subscribe(Subscription.of("scores")
                        .on(UserScored.class, noting())
                        .on(OrderPlaced.class, (message, tx) -> seen.add(message.subject()))));
        var channel = channel();
        var order = new OrderPlaced();
        order.id = "order-7";

        var bare = new AMQP.BasicProperties.Builder()
                .headers(Map.of("__TypeId__", "com.acme.Customer"))
                .build();
        channel.basicPublish("customers", "customer.created", bare, """
            {"meta": {"eventId": "e-1"}, "id": 7, "email": "ada@example.org"}""".getBytes(UTF_8));
        channel.basicPublish(
                "user.events", "user.scored", null, """
            {"id": "42", "timestamp": "%s", "type": "user.scored", "data": {"user": "zoe", "points": 2}}""".formatted(Instant.now()).getBytes(UTF_8));
        publish(new UserScored("ada", 3));
        tidings.inTransaction(tx -> tx.publish(order));

        expect(new Customer(7, "ada@example.org"), new UserScored("zoe", 2), new UserScored("ada", 3), "order-7");
    }

    @Test
    void a_service_uses_existing_queues_and_writes_snake_case() throws Exception {
        var channel = channel();
        channel.exchangeDeclare("crm", "topic", true);
        for (var queue : List.of("billing.customers", "billing.customers.dlq"))
            channel.queueDeclare(queue, true, false, false, null);
        var broker = RabbitBroker.builder(uri)
                .existingQueues("billing.customers", "billing.customers.dlq")
                .existingExchanges("crm");
        var format = CloudEventsJson.with(MemberNames.SNAKE_CASE.mapper(), Limits.DEFAULT);
        var subscription = Subscription.of("mail.customers")
                .typeFrom(header("__TypeId__"))
                .idFrom(messageId())
                .assumeSource(URI.create("urn:acme:customers"), Customer.class);
        start(service(broker.build(), format)
                .types(UserCreated.class)
                .subscribe(subscription.on(Customer.class, noting()))
                .subscribe(Subscription.of("billing.customers")
                        .onPattern(
                                "user.events",
                                "user.created",
                                (message, tx) -> seen.add(message.data().text().contains("user_id")))));

        publish(new UserCreated(ADA.id(), ADA.email(), ADA.name()), new Customer(8, "zoe@example.org"));

        expect(true, new Customer(8, "zoe@example.org"));
    }

    private Channel channel() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(uri);
        return closing(factory.newConnection()).createChannel();
    }
}
