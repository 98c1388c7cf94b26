package dev.tidings.torture.bank;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.spi.Broker;
import dev.tidings.torture.bug.SeededBug;
import dev.tidings.torture.world.BoundQueue;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Start arguments of a process.
 *
 * @param broker address of the broker's proxy; a JDBC URL for queues in PostgreSQL, or {@code kafka:SERVERS}
 * @param database JDBC URL of the database's proxy, with user, password and search path
 * @param port HTTP port of a producer
 */
public record WorkerSettings(String name, URI broker, String database, int port) {

    /** System property that names the planted defect. */
    public static final String BUG = "tidings.torture.bug";

    static final String ARCHIVE = "tidings.torture.archive";

    private static final String CONCURRENCY = "tidings.torture.concurrency";
    private static final String GROUP_PROTOCOL = "tidings.torture.group.protocol";
    private static final String SOURCE = "urn:tidings:torture:";

    /** Returns the arguments for {@code main}. */
    public List<String> words() {
        return List.of(name, broker.toString(), database, Integer.toString(port));
    }

    public static boolean hasBug() {
        return System.getProperty(BUG) != null;
    }

    public static WorkerSettings parse(String[] words) {
        return new WorkerSettings(words[0], URI.create(words[1]), words[2], Integer.parseInt(words[3]));
    }

    /** Returns the options of a JVM whose bookings and receipts have this concurrency. */
    public static List<String> withConcurrency(int concurrency) {
        return List.of("-D" + CONCURRENCY + "=" + concurrency);
    }

    /** Returns the options of a JVM whose consumers of Kafka have this {@code group.protocol}. */
    public static List<String> withGroupProtocol(String protocol) {
        return List.of("-D" + GROUP_PROTOCOL + "=" + protocol);
    }

    static Subscription subscription(BoundQueue queue) {
        var subscription = Subscription.of(queue.queue());
        var concurrency = Integer.getInteger(CONCURRENCY);
        return concurrency == null ? subscription : subscription.concurrency(concurrency);
    }

    boolean hasQueuesInPostgres() {
        return broker.getScheme().equals("jdbc");
    }

    /** Returns a pool with the default settings. */
    HikariDataSource pool() {
        return pool(database);
    }

    private static HikariDataSource pool(String url) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        return pool;
    }

    /** @param pools makes a pool for a JDBC URL */
    public Broker client(String role, Function<String, HikariDataSource> pools) {
        return switch (broker.getScheme()) {
            case "jdbc" -> PostgresBroker.of(pools.apply(broker.toString()));
            case "kafka" ->
                KafkaBroker.builder(broker.getSchemeSpecificPart(), role)
                        .properties(Map.of("client.id", name))
                        .consumer(Map.of("group.protocol", System.getProperty(GROUP_PROTOCOL, "classic")))
                        .build();
            default -> RabbitBroker.builder(broker).connectionName(name).build();
        };
    }

    /** Builds Tidings. Defects are planted only here. */
    Tidings.Builder tidings(HikariDataSource pool, String role) {
        var bug = SeededBug.planted();
        var store = PostgresStore.of(pool, role);
        System.out.println(name + " runs on " + Tidings.class.getResource("Tidings.class"));
        var builder = Tidings.builder();
        boolean hasArchive = Stream.of(Tidings.Builder.class.getMethods())
                .anyMatch(method -> method.getName().equals("archive"));
        if (hasArchive && Boolean.getBoolean(ARCHIVE)) builder.archive(Duration.ofDays(7));
        return builder.source(SOURCE + role)
                .broker(bug.ofBroker().apply(client(role, WorkerSettings::pool)))
                .format(CloudEventsJson.format())
                .transactions(bug.ofTransactions().apply(store.parts().transactions()))
                .store(bug.ofStore().apply(store));
    }
}
