package dev.tidings.e2e.wire;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.Backoff;
import dev.tidings.BrokerStatus;
import dev.tidings.EventType;
import dev.tidings.MessageHandler;
import dev.tidings.Publisher;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.WaitingMessage;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Topology;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.memory.InMemoryStore;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.AmqpConnectException;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.BindingBuilder;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.DirectExchange;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.support.GenericApplicationContext;

/** The guarantees that remain on the queue of another application. */
@Tag("rabbitmq")
@SuppressWarnings("NullAway.Init") // JUnit calls the method that sets the field
@Tag("faults")
class ExistingQueuesTest {

    private static final String QUEUE = "billing.customers";
    private static final String DLQ = QUEUE + ".dlq";

    @EventType(value = "customer.imported", exchange = "crm", routingKey = "imported")
    record CustomerImported(int number) {}

    private final URI uri = RabbitNode.shared().uri();
    private final InMemoryStore store = InMemoryStore.create();
    private final List<Tidings> started = new CopyOnWriteArrayList<>();
    private final List<Integer> handled = new CopyOnWriteArrayList<>();
    private Channel owner;

    @BeforeEach
    void connect() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(uri);
        owner = factory.newConnection().createChannel();
        owner.exchangeDeclare("crm", "direct", true);
        owner.queueDeclare(DLQ, true, false, false, Map.of());
    }

    @AfterEach
    void delete() throws IOException {
        started.forEach(Tidings::close);
        owner.queueDelete(QUEUE);
        owner.queueDelete(DLQ);
        owner.exchangeDelete("crm");
        owner.getConnection().abort();
    }

    @Test
    void retries_use_neither_the_delivery_limit_nor_the_dead_letter_exchange() throws Exception {
        declareQueue(Map.of("x-queue-type", "quorum", "x-delivery-limit", 1));
        var attempts = new AtomicInteger();
        var tidings = start(builder()
                .store(store)
                .subscribe(on((message, tx) -> {
                            attempts.incrementAndGet();
                            throw new IllegalStateException("the ledger is closed");
                        })
                        .retry(Backoff.exponential(Duration.ofMillis(1)).attempts(4))));

        tidings.publisher().publish(new CustomerImported(1));

        await().until(() -> tidings.deadLetters().list(ALL, 0, 10).size() == 1);
        assertThat(attempts).hasValue(4);
        assertThat(owner.messageCount(DLQ)).isZero();
    }

    @Test
    void without_a_store_a_failed_message_goes_to_the_existing_dead_letter_queue() throws Exception {
        declareQueue(Map.of());
        var tidings = start(builder()
                .subscribe(on((message, tx) -> {
                            throw new IllegalStateException("the ledger is closed");
                        })
                        .retry(Backoff.none())));

        tidings.publisher().publish(new CustomerImported(1));

        await().until(() -> owner.messageCount(DLQ) == 1);
    }

    @Test
    void the_store_counts_the_attempts_at_a_message_that_a_classic_queue_delivers_again() throws Exception {
        declareQueue(Map.of());
        start(builder().types(CustomerImported.class)).publisher().publish(new CustomerImported(1));
        try (var dying = owner.getConnection().createChannel()) {
            await().until(() -> dying.basicGet(QUEUE, false) != null);
        }
        var mayEnd = new CountDownLatch(1);

        var tidings = start(builder().store(store).subscribe(on((message, tx) -> mayEnd.await())));

        await().untilAsserted(() -> assertThat(tidings.retries().list(ALL, 0, 10))
                .extracting(WaitingMessage::attempts)
                .containsExactly(1));
        mayEnd.countDown();
    }

    @Test
    void a_full_queue_that_rejects_publishes_loses_nothing_from_an_outbox() throws Exception {
        declareQueue(Map.of("x-max-length", 2, "x-overflow", "reject-publish"));
        var publisher = start(builder().store(InMemoryStore.create()).types(CustomerImported.class));
        publisher.inTransaction(tx -> {
            for (int number = 1; number <= 4; number++) tx.publish(new CustomerImported(number));
        });
        await().until(() -> owner.messageCount(QUEUE) == 2);

        start(builder()
                .store(store)
                .subscribe(on((message, tx) -> handled.add(message.data().number()))));

        await().untilAsserted(() -> assertThat(handled).containsExactlyInAnyOrder(1, 2, 3, 4));
    }

    @Test
    void an_expired_message_goes_to_the_dead_letter_exchange_of_the_queue() throws Exception {
        declareQueue(Map.of("x-message-ttl", 1));

        start(builder().types(CustomerImported.class)).publisher().publish(new CustomerImported(1));

        await().until(() -> owner.messageCount(DLQ) == 1);
    }

    @Test
    void spring_names_existing_parts_in_properties() throws Exception {
        declareQueue(Map.of());

        try (var context = new SpringApplicationBuilder(TidingsAutoConfiguration.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.application.name=billing",
                        "--tidings.scan-packages=dev.tidings.none",
                        "--tidings.broker.uri=" + uri,
                        "--tidings.broker.existing-queues=" + QUEUE + ", " + DLQ,
                        "--tidings.broker.existing-exchanges=crm")) {
            var declared = context.getBean(Broker.class)
                    .declare(Topology.empty().queue(DLQ).bind("crm", "imported", QUEUE))
                    .toCompletableFuture();

            await().until(declared::isDone);
            assertThat(declared).isNotCompletedExceptionally();
        }
    }

    @Test
    void kept_beans_of_spring_amqp_create_the_parts_on_an_empty_broker_before_tidings_connects() throws Exception {
        owner.exchangeDelete("crm");
        var attempts = new AtomicInteger();
        var queue = new Queue(QUEUE);
        var exchange = new DirectExchange("crm");
        var connections = new CachingConnectionFactory(uri);
        try (var context = new SpringApplicationBuilder(TidingsAutoConfiguration.class)
                .web(WebApplicationType.NONE)
                .initializers((GenericApplicationContext beans) -> {
                    beans.registerBean(CachingConnectionFactory.class, () -> connections);
                    beans.registerBean(
                            AmqpAdmin.class,
                            () -> new RabbitAdmin(connections) {
                                @Override
                                public void initialize() {
                                    if (attempts.incrementAndGet() == 1)
                                        throw new AmqpConnectException(new ConnectException("not up yet"));
                                    super.initialize();
                                }
                            },
                            bean -> bean.setLazyInit(true));
                    beans.registerBean(
                            Declarables.class,
                            () -> new Declarables(
                                    queue,
                                    exchange,
                                    BindingBuilder.bind(queue).to(exchange).with("imported")));
                    beans.registerBean(
                            Subscription.class,
                            () -> on((message, tx) -> handled.add(message.data().number())));
                })
                .run(
                        "--spring.application.name=billing",
                        "--spring.rabbitmq.addresses=" + uri,
                        "--tidings.fail-fast=true",
                        "--tidings.start-timeout=2m",
                        "--tidings.broker.confirm-timeout=2m",
                        "--tidings.broker.existing-queues=" + QUEUE + ", " + DLQ,
                        "--tidings.broker.existing-exchanges=crm")) {
            context.getBean(Publisher.class).publish(new CustomerImported(1));

            await().until(() -> handled.contains(1));
        }
    }

    /** Sorts as a quorum queue of RabbitMQ 4.3 does, where a missing priority counts as 4. */
    @Test
    void messages_with_priority_0_stay_behind_those_of_spring_amqp() throws Exception {
        declareQueue(Map.of());
        var connections = new CachingConnectionFactory(uri);
        new RabbitTemplate(connections).convertAndSend("crm", "imported", "old");
        await().until(() -> owner.messageCount(QUEUE) == 1);
        connections.destroy();
        var broker = RabbitBroker.builder(uri)
                .existingExchanges("crm")
                .confirmTimeout(Patience.OF_CONTRACTS)
                .priority(0);

        start(builder().broker(broker.build()).types(CustomerImported.class))
                .publisher()
                .publish(new CustomerImported(1));

        assertThat(Stream.of(
                                owner.basicGet(QUEUE, true).getProps(),
                                owner.basicGet(QUEUE, true).getProps())
                        .sorted(Comparator.comparingInt(each -> -Objects.requireNonNullElse(each.getPriority(), 4)))
                        .map(each -> String.valueOf(each.getType())))
                .containsExactly("null", "customer.imported");
    }

    private void declareQueue(Map<String, Object> more) throws IOException {
        var arguments = new HashMap<>(more);
        arguments.put("x-dead-letter-exchange", "");
        arguments.put("x-dead-letter-routing-key", DLQ);
        owner.queueDeclare(QUEUE, true, false, false, arguments);
        owner.queueBind(QUEUE, "crm", "imported");
    }

    private static Subscription on(MessageHandler<CustomerImported> handler) {
        return Subscription.of(QUEUE).on(CustomerImported.class, handler);
    }

    private Tidings.Builder builder() {
        // snippet: existing-queues
        var broker = RabbitBroker.builder(uri)
                .existingQueues("billing.customers", "billing.customers.dlq")
                .existingExchanges("crm");
        // end
        return Tidings.builder()
                .source("urn:tidings:app:billing")
                .broker(broker.confirmTimeout(Patience.OF_CONTRACTS).build())
                .format(CloudEventsJson.format());
    }

    private Tidings start(Tidings.Builder builder) {
        var tidings = builder.build();
        started.add(tidings);
        tidings.start();
        await().until(() -> tidings.status() instanceof BrokerStatus.Connected);
        return tidings;
    }
}
