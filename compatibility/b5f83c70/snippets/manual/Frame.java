package manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.MessageHandler;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.spi.Broker;
import dev.tidings.spi.MessageFormat;
import dev.tidings.testkit.memory.InMemoryBroker;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The servers and the checks around the snippets. Each test has a schema of its own. */
public abstract class Frame {

    protected static final HikariDataSource dataSource = new HikariDataSource();

    private static final String URL = System.getProperty("spring.datasource.url");
    private static final URI AMQP = URI.create(System.getProperty("manual.amqp"));

    static {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        dataSource.setJdbcUrl(URL);
        dataSource.setMaximumPoolSize(20);
    }

    protected final String schema = "s" + UUID.randomUUID().toString().replace("-", "");
    protected final List<Object> seen = new CopyOnWriteArrayList<>();
    protected final URI uri = AMQP;
    protected final InMemoryBroker memory = InMemoryBroker.create();
    protected final Tidings.Builder builder = service(memory.connect(), CloudEventsJson.format());
    protected Tidings tidings;

    private final List<AutoCloseable> running = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (var each : running.reversed()) each.close();
    }

    protected Tidings.Builder service(Broker broker, MessageFormat format) {
        return Tidings.builder()
                .source("urn:manual")
                .broker(broker)
                .format(format)
                .store(PostgresStore.of(dataSource, schema).migrate())
                .startTimeout(Duration.ofMinutes(2));
    }

    protected void start(Tidings.Builder application) {
        tidings = closing(application.build());
        tidings.start();
    }

    /** Starts the Spring application in the package of this test, with its queues in PostgreSQL. */
    protected ConfigurableApplicationContext run(Class<?> application, String... properties) {
        var context = closing(new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .properties(
                        "tidings.broker.type=postgres",
                        "tidings.broker.postgres.schema=" + schema + "_queues",
                        "tidings.store.schema=" + schema)
                .properties(properties)
                .run());
        tidings = context.getBean(Tidings.class);
        return context;
    }

    protected <T extends AutoCloseable> T closing(T resource) {
        running.add(resource);
        return resource;
    }

    protected <T> MessageHandler<T> noting() {
        return (message, tx) -> seen.add(message.data());
    }

    protected void publish(Record... events) {
        tidings.inTransaction(tx -> tx.publishAll(List.of(events)));
    }

    protected void expect(Object... effects) {
        await().untilAsserted(() -> assertThat(seen).contains(effects));
    }

    protected static void expectRows(String query, Object... values) {
        await().untilAsserted(() -> assertThat(
                        JdbcClient.create(dataSource).sql(query).query().singleColumn())
                .containsExactly(values));
    }

    protected static void sql(String script) {
        JdbcClient.create(dataSource).sql(script).update();
    }
}
