package dev.tidings.e2e;

import static dev.tidings.e2e.Pricing.PATIENT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.BinaryMode;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.Place;
import dev.tidings.ReplyType;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.amqp.core.BindingBuilder;
import org.springframework.amqp.core.DirectExchange;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessageBuilder;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.TopicExchange;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.adapter.MessageListenerAdapter;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.core.ParameterizedTypeReference;

/** Spring AMQP asks Tidings and Tidings asks Spring AMQP, on RabbitMQ and PostgreSQL. */
@Tag("rabbitmq")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // @BeforeAll sets the fields
@Tag("faults")
class SpringAmqpRepliesTest {

    private static final String EXCHANGE = "rates.commands";

    /** The classes of the Spring service. */
    public record RateQuery(String currency) {}

    public record RateAnswer(String currency, int cents) {}

    @CommandType("rates.ask")
    record AskRate(String currency) implements Command<Rate> {}

    @ReplyType("rates.rate")
    record Rate(String currency, int cents) {}

    @CommandType("rates.ask-typed")
    record AskTypedRate(String currency) implements Command<TypedRate> {}

    @ReplyType("rates.typed-rate")
    @BinaryMode(headers = "__TypeId__=dev.tidings.e2e.SpringAmqpRepliesTest$RateAnswer")
    record TypedRate(String currency, int cents) {}

    @CommandType("rates.ask-spring")
    @BinaryMode(headers = "__TypeId__=dev.tidings.e2e.SpringAmqpRepliesTest$RateQuery")
    record AskSpring(String currency) implements Command<Rate> {}

    private final Set<String> handled = ConcurrentHashMap.newKeySet();
    private final JacksonJsonMessageConverter json = new JacksonJsonMessageConverter("dev.tidings.e2e");
    private PooledDatabase database;
    private CachingConnectionFactory connections;
    private RabbitAdmin admin;
    private Tidings tidings;

    @BeforeAll
    void start(@TempDir Path directory) throws SQLException {
        database = new PooledDatabase(directory);
        connections = new CachingConnectionFactory(RabbitNode.shared().uri());
        admin = new RabbitAdmin(connections);
        // snippet: reply-to
        var subscription = Subscription.of("rates.queries.queue")
                .typeFrom(Place.routingKey())
                .atLeastOnce()
                .allowReplyTo("checkout.replies.*", "replies/checkout")
                .answer(AskRate.class, (message, tx) -> rateOf(message.data().currency()));
        // end
        tidings = Tidings.builder()
                .source("urn:test:rates")
                .broker(RabbitBroker.builder(RabbitNode.shared().uri())
                        .confirmTimeout(PATIENT)
                        .build())
                .startTimeout(PATIENT)
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(database.pool()).migrate())
                .types(AskSpring.class)
                .subscribe(subscription
                        .concurrency(1) // when a handler runs, the commands before it have committed
                        .allowReplyTo("missing-exchange/checkout")
                        .answer(AskTypedRate.class, (message, tx) -> new TypedRate("CHF", 94)))
                .build();
        tidings.start();
    }

    private Rate rateOf(String currency) {
        handled.add(currency);
        return new Rate(currency, 108);
    }

    @AfterAll
    void close() {
        tidings.close();
        connections.destroy();
        database.close();
    }

    private RabbitTemplate template() {
        var template = new RabbitTemplate(connections);
        template.setMessageConverter(json);
        template.setReplyTimeout(PATIENT.toMillis());
        return template;
    }

    private static @Nullable RateAnswer ask(RabbitTemplate template, String currency) {
        try {
            return template.convertSendAndReceiveAsType(
                    EXCHANGE, "rates.ask", new RateQuery(currency), new ParameterizedTypeReference<RateAnswer>() {});
        } finally {
            template.stop();
        }
    }

    private void send(String currency, String replyTo, String correlationId) {
        template().convertAndSend(EXCHANGE, "rates.ask", new RateQuery(currency), message -> {
            message.getMessageProperties().setReplyTo(replyTo);
            message.getMessageProperties().setCorrelationId(correlationId);
            return message;
        });
    }

    private Message receive(String queue) {
        return requireNonNull(template().receive(queue, PATIENT.toMillis()));
    }

    private Queue declared(String name) {
        var queue = new Queue(name);
        admin.declareQueue(queue);
        return queue;
    }

    private void awaitEmptyOutbox() {
        await().until(() -> database.count("select count(*) from tidings.outbox") == 0);
    }

    @Test
    void a_template_gets_its_reply_by_direct_reply_to() {
        assertThat(ask(template(), "USD")).isEqualTo(new RateAnswer("USD", 108));
    }

    @Test
    void a_template_gets_its_reply_in_a_temporary_queue() {
        var template = template();
        template.setUseTemporaryReplyQueues(true);

        assertThat(ask(template, "JPY")).isEqualTo(new RateAnswer("JPY", 108));
    }

    @Test
    void a_template_gets_its_reply_through_an_allowed_exchange() {
        var exchange = new DirectExchange("replies");
        admin.declareExchange(exchange);
        admin.declareBinding(
                BindingBuilder.bind(declared("checkout.inbox")).to(exchange).with("checkout"));
        var template = template();
        template.setReplyAddress("replies/checkout");
        var replies = new SimpleMessageListenerContainer(connections);
        replies.setReceiveTimeout(50);
        replies.setQueueNames("checkout.inbox");
        replies.setMessageListener(template);
        replies.afterPropertiesSet();
        replies.start();
        try {
            assertThat(ask(template, "SEK")).isEqualTo(new RateAnswer("SEK", 108));
        } finally {
            replies.stop();
        }
    }

    @Test
    void a_reply_with_a_type_header_becomes_the_class_of_the_caller() {
        var template = template();

        var answer = template.convertSendAndReceive(EXCHANGE, "rates.ask-typed", new RateQuery("CHF"));

        template.stop();
        assertThat(answer).isEqualTo(new RateAnswer("CHF", 94));
    }

    @Test
    void a_cloud_event_gets_a_cloud_event() {
        var template = template();
        var event = """
            {"specversion":"1.0","id":"ask-1","source":"urn:node","type":"rates.ask","data":{"currency":"NOK"}}""";

        var reply = requireNonNull(template.sendAndReceive(
                EXCHANGE,
                "rates.ask",
                MessageBuilder.withBody(event.getBytes(UTF_8))
                        .setContentType("application/cloudevents+json")
                        .build()));

        template.stop();
        assertThat(new String(reply.getBody(), UTF_8))
                .contains("\"type\":\"rates.rate\"", "\"causationid\":\"ask-1\"", "\"cents\":108");
    }

    @Test
    void an_allowed_queue_gets_the_correlation_id_unchanged() {
        declared("checkout.replies.7");

        send("DKK", "checkout.replies.7", "Größe 'zwei' \\ {}");

        var reply = receive("checkout.replies.7");
        assertThat(reply.getMessageProperties().getCorrelationId()).isEqualTo("Größe 'zwei' \\ {}");
        assertThat(new String(reply.getBody(), UTF_8)).isEqualTo("{\"currency\":\"DKK\",\"cents\":108}");
    }

    @Test
    void a_command_with_a_forged_address_is_handled_and_reaches_no_other_queue() {
        var exchange = new TopicExchange("checkout.replies.events");
        admin.declareExchange(exchange);
        admin.declareBinding(
                BindingBuilder.bind(declared("rates.bystander")).to(exchange).with("#"));
        var forged = List.of("rates.bystander", "/rates.bystander", "checkout.replies.events/rate.changed");

        for (var address : forged) send(address, address, "1");

        await().until(() -> handled.containsAll(forged));
        assertThat(ask(template(), "EUR")).isNotNull();
        awaitEmptyOutbox();
        assertThat(template().receive("rates.bystander")).isNull();
    }

    @Test
    void replies_that_nobody_can_get_leave_the_outbox_and_hold_up_no_other() throws SQLException {
        var nowhere = List.of(
                "amq.gen-gone",
                "missing-exchange/checkout",
                "amq.rabbitmq.reply-to.AAAA.BBBB", // RabbitMQ 3 closes the connection for it
                "amq.gen-\0");

        for (var address : nowhere) send(address, address, "1");
        send("binary", "amq.gen-gone", "\0\1");

        await().until(() -> handled.containsAll(nowhere) && handled.contains("binary"));
        awaitEmptyOutbox();
        assertThat(ask(template(), "GBP")).isNotNull();
        assertThat(database.count("select count(*) from tidings.unhandled")).isZero();
    }

    /** The listener of the Spring service. */
    public static final class Rates {

        public RateAnswer handleMessage(RateQuery query) {
            return new RateAnswer(query.currency(), 86);
        }
    }

    @Test
    void a_requester_reads_the_bare_reply_of_a_spring_listener() {
        admin.declareBinding(BindingBuilder.bind(declared("rates.spring"))
                .to(new TopicExchange(EXCHANGE))
                .with("rates.ask-spring"));
        var listener = new DirectMessageListenerContainer(connections);
        listener.setQueueNames("rates.spring");
        listener.setMessageListener(new MessageListenerAdapter(new Rates(), json));
        listener.afterPropertiesSet();
        listener.start();
        try {
            assertThat(tidings.requester().request(new AskSpring("GBP"), PATIENT))
                    .isEqualTo(new Rate("GBP", 86));
        } finally {
            listener.stop();
        }
    }
}
