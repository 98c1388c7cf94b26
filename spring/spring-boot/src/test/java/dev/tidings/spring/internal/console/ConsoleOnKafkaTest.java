package dev.tidings.spring.internal.console;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import dev.tidings.spi.Topology;
import dev.tidings.spring.Database;
import dev.tidings.spring.TidingsAutoConfiguration;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.jdbc.support.JdbcTransactionManager;

@Tag("release-large")
class ConsoleOnKafkaTest {
    @RegisterExtension
    static final Database database = new Database();

    @Test
    void the_console_reads_kafka_with_the_settings_of_the_application(@TempDir Path directory) throws Exception {
        var source = database.another();
        PostgresStore.of(source, "tidings").migrate();
        try (var kafka = KafkaCluster.at(directory, FreePort::take).start();
                var admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("ships", 1, (short) 1)))
                    .all()
                    .get();
            new WebApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(TidingsAutoConfiguration.class))
                    .withPropertyValues(
                            "spring.application.name=harbour",
                            "spring.kafka.bootstrap-servers=" + kafka.bootstrapServers(),
                            "tidings.broker.type=kafka",
                            "tidings.broker.kafka.prefix=harbour",
                            "tidings.console.enabled=true")
                    .withBean(DataSource.class, () -> source)
                    .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(source))
                    .run(context -> {
                        BrokerSteps.declared(
                                context.getBean(Broker.class), Topology.empty().exchange("ships"));
                        var console = requireNonNull(
                                context.getBean(ConsoleLifecycle.class).console());

                        await().untilAsserted(() -> assertThat(ConsoleWithoutAmqpTest.Application.page(console, ""))
                                .contains("topic ships", "too few replicas")
                                .doesNotContain("--management", "TIDINGS_BROKER_URI", "RabbitMQ"));
                    });
        }
    }
}
