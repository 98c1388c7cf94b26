package dev.tidings.spring.internal.kafka;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spi.Broker;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.spring.internal.messaging.EventClasses;
import dev.tidings.testkit.memory.InMemoryBroker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class SpringKafkaDifferencesTest {
    private static final String SERIALIZER =
            "spring.kafka.producer.key-serializer=org.apache.kafka.common.serialization.";
    private static final String FOREIGN = "tidings.subscriptions.payment.type-from=header:__TypeId__";
    private static final String ID = "tidings.subscriptions.payment.id-from=message-id";

    public record Order(long id) {}

    static class Payments {
        @Subscribe(queue = "payment")
        void on(Order order) {}
    }

    @Test
    void a_former_listener_without_a_concurrency_gets_a_warning(CapturedOutput log) {
        start(FOREIGN, ID);

        assertThat(log).contains("Set tidings.subscriptions.\"payment\".concurrency to 1");
    }

    @ParameterizedTest
    @CsvSource({"LongSerializer, long", "IntegerSerializer, int"})
    void a_serializer_of_numbers_without_a_key_type_gets_a_warning(String serializer, String type, CapturedOutput log) {
        start(SERIALIZER + serializer);

        assertThat(log).contains("topics=[orders, payment-orders]", "kafka-key-type=" + type);
    }

    @ParameterizedTest
    @CsvSource({"1, long", "32, text"})
    void each_advice_ends_its_warning(int concurrency, String type, CapturedOutput log) {
        start(
                FOREIGN,
                ID,
                SERIALIZER + "LongSerializer",
                "tidings.subscriptions.\"payment\".concurrency=" + concurrency,
                "tidings.events[0].headers=kafka-key-type=" + type);

        assertThat(log).doesNotContain(".concurrency", "kafka-key-type");
    }

    @Test
    void a_service_with_its_own_events_and_text_keys_gets_no_warning(CapturedOutput log) {
        start(SERIALIZER + "StringSerializer");

        assertThat(log).doesNotContain(".concurrency", "kafka-key-type");
    }

    @Test
    void a_former_listener_of_spring_amqp_gets_the_same_warning(CapturedOutput log) {
        start(FOREIGN, ID, "tidings.broker.type=rabbitmq");

        assertThat(log).contains("@RabbitListener", "Set tidings.subscriptions.\"payment\".concurrency to 1");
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
