package dev.tidings.spring.internal.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.rabbit.FreePort;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** {@code spring.kafka.*} without Spring Kafka. The tests with a server are in {@code e2e}. */
class KafkaSettingsTest {
    private final String servers = "127.0.0.1:" + FreePort.take();
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
            .withPropertyValues(
                    "spring.application.name=harbour",
                    "tidings.broker.type=kafka",
                    "spring.kafka.bootstrap-servers=" + servers);

    @Test
    void no_default_of_boot_and_no_setting_of_a_listener_reaches_a_client() {
        var settings = of(
                "bootstrap-servers[0]=a:1",
                "bootstrap-servers[1]=b:1",
                "consumer.group-id=old",
                "producer.value-serializer=org.example.Avro");

        assertThat(List.of(settings.producer(), settings.consumer(), settings.admin()))
                .containsOnly(Map.of("bootstrap.servers", "a:1,b:1"));
    }

    @ParameterizedTest
    @CsvSource({
        "producer.acks=1, acks, 1",
        "producer.batch-size=2KB, batch.size, 2048",
        "producer.compressionType=lz4, compression.type, lz4",
        "producer.properties[linger.ms]=3, linger.ms, 3",
        "consumer.auto-offset-reset=earliest, auto.offset.reset, earliest",
        "consumer.fetch-max-wait=2s, fetch.max.wait.ms, 2000",
        "consumer.max-poll-interval=700, max.poll.interval.ms, 700",
        "consumer.isolation-level=read-committed, isolation.level, read_committed",
        "ssl.key-store-certificate-chain=pem, ssl.keystore.certificate.chain, pem",
        "ssl.trust-store-location=file:/trust.p12, ssl.truststore.location, /trust.p12"
    })
    void a_property_gets_the_name_and_the_unit_of_kafka(String property, String name, String value) {
        var settings = of("bootstrap-servers=a:1", property);

        assertThat(property.startsWith("producer") ? settings.producer() : settings.consumer())
                .containsEntry(name, value);
    }

    @Test
    void the_property_of_one_client_wins_over_the_common_one() {
        var settings = of("bootstrap-servers=a:1", "properties.client.id=all", "admin.client-id=own");

        assertThat(settings.admin()).containsEntry("client.id", "own");
        assertThat(settings.producer()).containsEntry("client.id", "all");
    }

    @Test
    void all_clients_connect_like_the_only_one_that_is_configured() {
        var settings = of(
                "consumer.bootstrap-servers=a:1",
                "consumer.security.protocol=SASL_SSL",
                "consumer.properties.sasl.jaas.config=s3cret",
                "consumer.fetch-max-wait=1s");

        assertThat(List.of(settings.producer(), settings.admin()))
                .containsOnly(Map.of(
                        "bootstrap.servers", "a:1", "security.protocol", "SASL_SSL", "sasl.jaas.config", "s3cret"));
        assertThat(settings.toString()).doesNotContain("s3cret");
    }

    @Test
    void the_admin_client_logs_in_like_the_producer_if_only_the_protocol_is_common() {
        var settings = of(
                "bootstrap-servers=a:1",
                "security.protocol=SASL_SSL",
                "producer.properties.sasl.jaas.config=writer",
                "consumer.properties.sasl.jaas.config=reader");

        assertThat(settings.admin()).containsEntry("sasl.jaas.config", "writer");
        assertThat(settings.consumer()).containsEntry("sasl.jaas.config", "reader");
    }

    @Test
    void environment_variables_apply() {
        var context = new GenericApplicationContext();
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        "systemEnvironment",
                        Map.of(
                                "SPRING_KAFKA_BOOTSTRAP_SERVERS",
                                "a:1",
                                "SPRING_KAFKA_PROPERTIES_SASL_MECHANISM",
                                "PLAIN")));

        assertThat(KafkaSettings.of(context).admin())
                .isEqualTo(Map.of("bootstrap.servers", "a:1", "sasl.mechanism", "PLAIN"));
    }

    @ParameterizedTest
    @CsvSource({
        "tidings.broker.uri=amqp://127.0.0.1, is a setting for RabbitMQ",
        "tidings.broker.ssl-bundle=kafka, spring.kafka.ssl.bundle",
        "tidings.broker.existing-exchanges=orders, topology=verify",
        "tidings.broker.postgres.url=jdbc:postgresql:queues, is not postgres",
        "tidings.broker.confirm-timeout=1s, delivery.timeout.ms",
        "tidings.broker.max-in-flight=1, buffer-memory",
        "tidings.broker.kafka.partitions=0, tidings.broker.kafka.partitions is 0",
        "spring.kafka.bootstrap-servers=, SPRING_KAFKA_BOOTSTRAP_SERVERS",
        "spring.kafka.consumer.bootstrap-servers=127.0.0.1:1, one cluster",
        "spring.kafka.ssl.bundle=none, which does not exist",
        "spring.kafka.ssl.trust-store-location=classpath:none, trust-store-location is no file"
    })
    void a_wrong_setting_fails_the_start(String setting, String why) {
        application
                .withPropertyValues(setting)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(why));
    }

    @Test
    void the_start_names_the_missing_adapter() {
        application
                .withClassLoader(new FilteredClassLoader("dev.tidings.kafka"))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("dev.tidings:tidings-kafka"));
    }

    private static KafkaSettings of(String... properties) {
        var context = new GenericApplicationContext();
        TestPropertyValues.of(Stream.of(properties).map(each -> "spring.kafka." + each))
                .applyTo(context);
        return KafkaSettings.of(context);
    }
}
