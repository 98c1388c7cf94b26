package dev.tidings.e2e.trouble;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.Tidings;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.e2e.trouble.Mail.UserCreated;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.micrometer.TidingsMetrics;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import dev.tidings.spi.monitoring.Sample;
import dev.tidings.spi.monitoring.TidingsListener;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** The service of one case: a schema, a vhost, and one instance with Spring's health and Prometheus' metrics. */
final class Ward implements AutoCloseable {

    final Mail mail = new Mail();

    private final String name;
    private final Servers servers;
    private final Service service;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<String> earlierScrapes = new ArrayList<>();
    private int brokerPort;
    private int databasePort;
    private final Transport transport;
    private UnaryOperator<Tidings.Builder> settings = UnaryOperator.identity();
    private volatile @Nullable Instance instance;
    private String healthyScrape = "";

    enum Transport {
        RABBITMQ,
        POSTGRES,
        KAFKA
    }

    private record Instance(Tidings tidings, Scraper scraper, HealthIndicator health, AutoCloseable all) {}

    /**
     * Scrapes when the gauges have taken a whole sample. At another moment, a scrape can mix two samples, and a
     * {@link Timeline} would make that mix last for minutes.
     */
    private static final class Scraper implements TidingsListener {

        final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        volatile String last = "";

        @Override
        public void sampled(Sample sample) {
            last = metrics.scrape();
        }
    }

    Ward(String name, Servers servers, Transport transport) {
        this.transport = transport;
        this.name = name;
        this.servers = servers;
        this.service = new Service(name, servers.forPeople(), name);
        this.brokerPort = servers.rabbit().port();
        this.databasePort = servers.database().port();
        PostgresStore.of(servers.forPeople(), name).migrate();
    }

    /** Returns the name of the schema, the vhost and the service. */
    String name() {
        return name;
    }

    Servers servers() {
        return servers;
    }

    Service service() {
        return service;
    }

    String brokerUri() {
        return brokerUri(servers.rabbit().port());
    }

    private String brokerUri(int port) {
        return "amqp://guest:guest@127.0.0.1:" + port + "/" + name;
    }

    /** Makes the instance use these ports. The doctor and the console still reach the servers. */
    void connectTo(int brokerPort, int databasePort) {
        this.brokerPort = brokerPort;
        this.databasePort = databasePort;
    }

    /** Returns the variables that name the broker for an operator. */
    Map<String, String> brokerVariables() {
        return switch (transport) {
            case RABBITMQ -> Map.of(EnvironmentVariables.BROKER_URI, brokerUri());
            case POSTGRES -> Map.of();
            case KAFKA ->
                Map.of(
                        EnvironmentVariables.KAFKA_SERVERS,
                        SharedKafka.servers(),
                        EnvironmentVariables.KAFKA_PREFIX,
                        name);
        };
    }

    Broker broker(DataSource pool) {
        return switch (transport) {
            case RABBITMQ ->
                RabbitBroker.builder(URI.create(brokerUri(brokerPort))).build();
            case POSTGRES ->
                PostgresBroker.builder(pool).schema(name + "_queues").build();
            case KAFKA ->
                KafkaBroker.builder(SharedKafka.servers(), name).prefix(name).build();
        };
    }

    <T extends AutoCloseable> T closeLater(T resource) {
        opened.push(resource);
        return resource;
    }

    Tidings start() throws Exception {
        return start(builder -> builder.subscribe(mail.subscription()));
    }

    /** Starts the instance, and waits until it shows no trouble. */
    Tidings start(UnaryOperator<Tidings.Builder> settings) throws Exception {
        restart(settings);
        healthyScrape = awaitHealthy();
        return tidings();
    }

    void restart() throws Exception {
        restart(settings);
    }

    void restart(UnaryOperator<Tidings.Builder> other) throws Exception {
        settings = other;
        run(other, true);
    }

    void restartWithoutStore() throws Exception {
        run(settings, false);
    }

    private void run(UnaryOperator<Tidings.Builder> chosen, boolean hasStore) throws Exception {
        stop();
        var pool = servers.pool(databasePort, 5);
        var scraper = new Scraper();
        var builder = Tidings.builder()
                .source("urn:test:" + name)
                .broker(broker(pool))
                .format(CloudEventsJson.format())
                .types(UserCreated.class)
                .listener(TidingsMetrics.of(scraper.metrics))
                .listener(scraper);
        var tidings = chosen.apply(hasStore ? builder.store(PostgresStore.of(pool, name)) : builder)
                .build();
        var spring = new AnnotationConfigApplicationContext();
        spring.registerBean(Tidings.class, () -> tidings);
        spring.register(Class.forName("dev.tidings.spring.internal.monitoring.HealthConfiguration"));
        spring.refresh();
        instance = new Instance(tidings, scraper, spring.getBean(HealthIndicator.class), () -> {
            try (pool;
                    spring) {
                tidings.close();
            }
        });
        tidings.start();
    }

    /** Returns a scrape without trouble. */
    String awaitHealthy() {
        var checked = new AtomicReference<>("");
        Faces.patiently().untilAsserted(() -> {
            checked.set(scrape());
            assertThat(checked.get()).contains("\ntidings_lanes_owned 64.0").doesNotContain("\ntidings_trouble{");
            assertThat(health().getStatus().getCode()).as("%s", health()).isEqualTo("UP");
        });
        return requireNonNull(checked.get());
    }

    Tidings tidings() {
        return requireNonNull(instance).tidings();
    }

    Health health() {
        return requireNonNull(requireNonNull(instance).health().health());
    }

    String scrape() {
        return requireNonNull(instance).scraper().last;
    }

    String healthyScrape() {
        return healthyScrape;
    }

    /** Waits for a state of the trouble. Prometheus then sees it and the last state in turns. */
    void alternateWith(String series) {
        earlierScrapes.add(Faces.patiently().until(this::scrape, scrape -> scrape.contains(series)));
    }

    List<String> troubledScrapes() {
        return Stream.concat(earlierScrapes.stream(), Stream.of(scrape())).toList();
    }

    void publish(Record message) {
        tidings().inTransaction(tx -> tx.publish(message));
    }

    void publishMalformed() throws Exception {
        onBroker(channel -> {
            channel.confirmSelect();
            channel.basicPublish("", Mail.QUEUE, null, "{not json".getBytes(StandardCharsets.UTF_8));
            channel.waitForConfirms();
        });
    }

    interface BrokerWork {
        void on(Channel channel) throws Exception;
    }

    void onBroker(BrokerWork work) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(brokerUri());
        try (var connection = factory.newConnection()) {
            work.on(connection.createChannel());
        }
    }

    /** Runs a statement as soon as it finds a row. It moves times, so that no test waits for minutes. */
    void change(String sql) {
        await().alias(sql).until(() -> service.update(sql) > 0);
    }

    private void stop() throws Exception {
        var running = instance;
        if (running != null) running.all().close();
    }

    @Override
    public void close() {
        mail.work();
        try {
            stop();
            for (var each : opened) each.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
