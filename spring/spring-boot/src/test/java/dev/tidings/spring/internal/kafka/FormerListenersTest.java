package dev.tidings.spring.internal.kafka;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.Subscription;
import dev.tidings.spi.Broker;
import dev.tidings.spi.store.Store;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.spring.internal.messaging.Declarations;
import dev.tidings.spring.internal.messaging.EventClasses;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** A service keeps the threads, the keys and the bodies that it had before its move. */
class FormerListenersTest {
    private static final String SERIALIZER =
            "spring.kafka.producer.key-serializer=org.apache.kafka.common.serialization.";
    private static final String FOREIGN = "tidings.subscriptions.payment.type-from=header:__TypeId__";
    private static final String ID = "tidings.subscriptions.payment.id-from=message-id";

    public record Order(long id) {}

    static class Payments {
        @Subscribe(queue = "payment")
        void on(Order order) {}
    }

    @BinaryMode
    @EventType(value = "order.completed", exchange = "completions")
    record Completed(String orderId) {}

    @ParameterizedTest
    @CsvSource({
        "kafka, spring.kafka.client-id=any, 1",
        "kafka, spring.kafka.listener.concurrency=3, 3",
        "kafka, tidings.subscriptions.payment.concurrency=32, 32",
        "rabbitmq, spring.kafka.listener.concurrency=3, 1",
        "rabbitmq, spring.rabbitmq.listener.simple.concurrency=4, 4"
    })
    void a_former_listener_keeps_its_concurrency(String transport, String setting, int threads) {
        runner(FOREIGN, ID, "tidings.broker.type=" + transport, setting)
                .run(context -> assertThat(context.getBean(Declarations.class).subscriptions())
                        .map(Subscription::concurrency)
                        .containsExactly(threads));
    }

    @ParameterizedTest
    @CsvSource({"LongSerializer, long", "IntegerSerializer, int"})
    void a_serializer_of_numbers_without_a_key_type_is_refused(String serializer, String type) {
        runner(SERIALIZER + serializer)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("[orders, payment-orders]")
                        .hasStackTraceContaining("kafka-key-type=" + type));
    }

    @Test
    void a_forwarder_to_a_topic_of_such_a_serializer_is_refused() {
        runner(
                        SERIALIZER + "LongSerializer",
                        "tidings.broker.type=rabbitmq",
                        "spring.kafka.bootstrap-servers=127.0.0.1:1",
                        "tidings.forward[0].queue=out",
                        "tidings.forward[0].to=kafka",
                        "tidings.forward[0].exchange=completions",
                        "tidings.forward[0].pattern=#")
                .withBean(Store.class, InMemoryStore::create)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("text keys to [completions]"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tidings.events[0].headers=kafka-key-type=long",
                "tidings.broker.kafka.text-key-topics=orders,payment-orders",
                SERIALIZER + "StringSerializer"
            })
    void a_service_starts_once_the_type_of_its_keys_is_clear(String setting) {
        start(SERIALIZER + "LongSerializer", setting);
    }

    @Test
    void bare_records_in_another_spelling_than_the_applications_json_are_refused_until_one_is_chosen() {
        var application = runner().withBean(
                        Subscription.class, () -> Subscription.of("books").on(Completed.class, (message, tx) -> {}))
                .withBean(
                        JsonMapper.class,
                        () -> JsonMapper.builder()
                                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                                .build());

        application.run(context -> assertThat(context).getFailure().hasStackTraceContaining("names such as order_id"));
        application
                .withPropertyValues("tidings.member-names=snake-case")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @ParameterizedTest
    @CsvSource({
        "spring.kafka.producer.properties.spring.json.add.type.headers=false, ''",
        "spring.kafka.properties[spring.json.add.type.headers]=false, ''",
        "tidings.events[0].headers=__TypeId__=, ''",
        "spring.kafka.producer.properties.spring.json.add.type.headers=true, __TypeId__"
    })
    void the_type_header_can_be_turned_off(String setting, String headers) {
        runner(setting).run(context -> {
            var type =
                    requireNonNull(context.getBean(EventClasses.class).types().named("order.changed"));
            assertThat(String.join("", type.headers().keySet())).isEqualTo(headers);
        });
    }

    private static void start(String... properties) {
        runner(properties).run(context -> assertThat(context).hasNotFailed());
    }

    private static ApplicationContextRunner runner(String... properties) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                .withBean(Broker.class, () -> InMemoryBroker.create().connect())
                .withBean(Payments.class)
                .withPropertyValues(
                        "spring.application.name=payment",
                        "tidings.broker.type=kafka",
                        "tidings.events[0].type=" + Order.class.getName(),
                        "tidings.events[0].name=order.changed",
                        "tidings.events[0].exchange=orders",
                        "tidings.events[0].other-exchanges=payment-orders")
                .withPropertyValues(properties);
    }
}
