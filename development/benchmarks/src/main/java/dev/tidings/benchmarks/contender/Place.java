package dev.tidings.benchmarks.contender;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import java.net.URI;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/**
 * Addresses of broker and database for a contender.
 *
 * @param jdbcUrl empty if there is no database
 */
public record Place(URI broker, String jdbcUrl, String user, String password) {

    /** Placeholder for contenders without a broker. */
    public static final URI NOWHERE = URI.create("amqp://127.0.0.1");

    private static final String QUEUES = "postgres";
    private static final String KAFKA = "kafka";
    private static final String JDBC = "jdbc:";
    private static final int USUAL_PORT = 5432;

    /**
     * Idle connections of a pool. It opens others when needed, because a server has only a hundred for all contenders
     * by default.
     */
    private static final int MOST_IDLE = 12;

    /** Returns a place without a database. */
    public static Place of(URI broker) {
        return new Place(broker, "", "", "");
    }

    /** Returns the address of queues in this schema of the place's database. */
    public static URI queuesIn(String schema) {
        return URI.create(QUEUES + ":" + schema);
    }

    /** Returns the address of a Kafka cluster. */
    public static URI kafkaAt(String bootstrapServers) {
        return URI.create(KAFKA + ":" + bootstrapServers);
    }

    public String bootstrapServers() {
        return broker.getSchemeSpecificPart();
    }

    /** Returns the properties that lead a Spring Boot application to the broker. */
    Map<String, String> brokerProperties() {
        if (broker.getScheme().equals(QUEUES))
            return Map.of("tidings.broker.postgres.schema", broker.getSchemeSpecificPart());
        return broker.getScheme().equals(KAFKA)
                ? Map.of("spring.kafka.bootstrap-servers", bootstrapServers(), "tidings.broker.type", KAFKA)
                : Map.of("spring.rabbitmq.addresses", broker.toString(), "tidings.broker.uri", broker.toString());
    }

    /** @param pool only queues in PostgreSQL use it */
    public Broker newBroker(DataSource pool) {
        if (!broker.getScheme().equals(QUEUES))
            return RabbitBroker.builder(broker).build();
        return PostgresBroker.builder(pool)
                .schema(broker.getSchemeSpecificPart())
                .build();
    }

    /** Parses {@link #arguments()}, which follow the name of the library. */
    public static Place of(String[] arguments) {
        return new Place(URI.create(arguments[1]), arguments[2], arguments[3], arguments[4]);
    }

    public List<String> arguments() {
        return List.of(broker.toString(), jdbcUrl, user, password);
    }

    /** Returns a copy with another broker. */
    public Place at(URI otherBroker) {
        return new Place(otherBroker, jdbcUrl, user, password);
    }

    public String host() {
        return database().getHost();
    }

    public int port() {
        return database().getPort() < 0 ? USUAL_PORT : database().getPort();
    }

    public String databaseName() {
        return database().getPath().substring(1);
    }

    private URI database() {
        return URI.create(jdbcUrl.substring(JDBC.length()));
    }

    public HikariDataSource pool(int size) {
        return new HikariDataSource(config(size));
    }

    /** Returns a pool for libraries whose SQL names no schema. */
    public HikariDataSource pool(int size, String schema) {
        var config = config(size);
        config.setSchema(schema);
        return new HikariDataSource(config);
    }

    private HikariConfig config(int size) {
        var config = new HikariConfig();
        config.setJdbcUrl(jdbcUrl);
        config.setUsername(user);
        config.setPassword(password);
        config.setMaximumPoolSize(size);
        config.setMinimumIdle(Math.min(size, MOST_IDLE));
        return config;
    }
}
