package dev.tidings.spring.internal.bridge;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.ForeignMessage;
import dev.tidings.ForwardedEvent;
import dev.tidings.Message;
import dev.tidings.Tidings;
import dev.tidings.spring.Database;
import dev.tidings.spring.Fleet.ShipLost;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("faults")
@ExtendWith(OutputCaptureExtension.class)
class ForwardingTest {

    @RegisterExtension
    static final Database database = new Database();

    private static ApplicationContextRunner application(String... entry) {
        var bare = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                .withPropertyValues(
                        "spring.application.name=harbour",
                        "tidings.broker.type=postgres",
                        "tidings.scan-packages=dev.tidings.spring",
                        "tidings.start-timeout=2m");
        return database.under(bare, 10)
                .withPropertyValues(
                        Stream.of(entry).map("tidings.forward[0]."::concat).toArray(String[]::new));
    }

    static class Partner {

        final List<String> received = new CopyOnWriteArrayList<>();

        CompletableFuture<String> send(String key, String body) {
            received.add(body);
            return completedFuture("receipt");
        }
    }

    static class ToPartner {

        private final Partner partner;

        ToPartner(Partner partner) {
            this.partner = partner;
        }

        // snippet: forward-method
        @Subscribe(queue = "to-partner", exchange = "voyage.events", pattern = "#")
        CompletionStage<Void> forward(ForwardedEvent event) {
            return partner.send(event.key(), event.cloudEvent()).thenAccept(receipt -> {});
        }
        // end
    }

    @Test
    void a_method_forwards_in_an_ordered_queue() {
        application().withBean(Partner.class).withBean(ToPartner.class).run(context -> {
            var tidings = context.getBean(Tidings.class);
            var sent = tidings.callInTransaction(tx -> tx.publish(new ShipLost("Pequod")));

            var received = context.getBean(Partner.class).received;
            await().until(() -> !received.isEmpty());
            assertThat(received.getFirst()).contains(sent.id(), "Pequod");
            assertThat(database.count(
                            "select count(*) from tidings_broker.queue where name = 'to-partner' and is_ordered"))
                    .isOne();
        });
    }

    static class Wrecks {

        final List<Object> origins = new CopyOnWriteArrayList<>();

        // snippet: raw-headers
        @Subscribe(queue = "wrecks")
        void note(Message<ShipLost> message) {
            origins.add(message.headers().getOrDefault("x-origin", "unknown"));
        }
        // end
    }

    @Test
    void an_accepted_message_survives_the_rollback_of_the_listeners_transaction() {
        application().withBean(Wrecks.class).run(context -> {
            var lost = ForeignMessage.of("urn:test:coast", "1", "voyage.lost", "{\"name\":\"Pequod\"}");
            new TransactionTemplate(context.getBean(PlatformTransactionManager.class)).executeWithoutResult(status -> {
                context.getBean(Tidings.class).accept("wrecks", lost.header("x-origin", "radio"));
                status.setRollbackOnly();
            });

            await().until(() -> context.getBean(Wrecks.class).origins.equals(List.of("radio")));
        });
    }

    @Test
    @Tag("rabbitmq")
    void properties_alone_forward_to_rabbitmq(CapturedOutput output) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(RabbitNode.shared().uri());
        try (var connection = factory.newConnection();
                var channel = connection.createChannel()) {
            channel.exchangeDeclare("voyage.events", "topic", true);
            var queue = channel.queueDeclare().getQueue();
            channel.queueBind(queue, "voyage.events", "voyage.lost");
            var ids = new CopyOnWriteArrayList<String>();
            channel.basicConsume(
                    queue, true, (tag, each) -> ids.add(each.getProperties().getMessageId()), tag -> {});

            application("queue=to-rabbit", "to=rabbitmq", "exchange=voyage.events", "pattern=voyage.lost, voyage.lust")
                    .withPropertyValues(
                            "spring.rabbitmq.addresses=" + RabbitNode.shared().uri())
                    .run(context -> {
                        var sent = context.getBean(Tidings.class)
                                .callInTransaction(tx -> tx.publish(new ShipLost("Pequod")));
                        await().until(() -> ids.contains(sent.id()));
                    });
        }
        assertThat(output)
                .containsOnlyOnce("forwarder matches no event of this service")
                .contains("pattern=voyage.lust")
                .doesNotContain("is not a setting");
    }

    @ParameterizedTest
    @CsvSource({
        "queue=q to=kafka exchange=e patern=a, lacks queue",
        "queue=q to=kafka exchange=e pattern=, YAML needs the quotes",
        "queue=q to=postgres exchange=e pattern=#, own transport",
        "queue=q to=kafka exchange=e pattern=#, spring.kafka.bootstrap-servers",
        "queue=q to=rabbitmq exchange=e pattern=#, spring.rabbitmq.host"
    })
    void a_wrong_entry_fails_the_start(String entry, String why) {
        application(entry.split(" ", -1))
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(why));
    }

    static class WithoutResult {

        @Subscribe(queue = "q", exchange = "ship.events", pattern = "#")
        void forward(ForwardedEvent event) {}
    }

    static class WithUncheckedAnswer {

        @Subscribe(queue = "q", exchange = "ship.events", pattern = "#")
        CompletableFuture<Integer> forward(ForwardedEvent event) {
            return completedFuture(500);
        }
    }

    static class WithHeader {

        @Subscribe(queue = "q")
        void note(ShipLost lost, @Header("x-origin") String origin) {}
    }

    @Test
    void a_method_that_cannot_confirm_or_asks_for_a_header_fails_the_start_with_its_remedy() {
        for (var bean : List.of(WithoutResult.class, WithUncheckedAnswer.class))
            application()
                    .withBean(bean)
                    .run(context -> assertThat(context).getFailure().hasMessageContaining("CompletionStage<Void>"));
        application()
                .withBean(WithHeader.class)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("headers()"));
    }
}
