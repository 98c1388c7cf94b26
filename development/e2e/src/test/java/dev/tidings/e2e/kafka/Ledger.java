package dev.tidings.e2e.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventClass;
import dev.tidings.Place;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.Patience;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/** A service with a database and one ordered queue. Another program writes numbered entries to its topic of one partition. */
public final class Ledger implements AutoCloseable {

    public static final Place BY_NUMBER = Place.field("number");
    public static final Place BY_POSITION = Place.messageId();

    private static @Nullable EmbeddedDatabase database;

    /** Of the schema, the topic, the group and the prefix. */
    public final String name = "ledger_" + UUID.randomUUID().toString().substring(0, 8);

    final TopicPartition partition = new TopicPartition(name, 0);

    private final HikariDataSource pool = new HikariDataSource();
    private final JdbcTemplate sql = new JdbcTemplate(pool);
    private final List<Tidings> instances = new ArrayList<>();
    private final Place id;

    public record Entry(int number) {}

    public Ledger(Place id) {
        this.id = id;
        pool.setJdbcUrl(database().jdbcUrl());
        pool.setUsername(database().user());
        pool.setPassword(database().password());
        pool.setMinimumIdle(1);
        PostgresStore.of(pool, name).migrate();
        sql.execute("create table " + name + ".effect (id serial, number int)");
    }

    /** The server ends with the JVM. */
    private static synchronized EmbeddedDatabase database() {
        if (database == null) {
            database = EmbeddedDatabase.at(Path.of("target", "ledger-" + UUID.randomUUID()))
                    .programs(SharedPrograms.POSTGRESQL)
                    .port(0)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(database::close));
        }
        return database;
    }

    public Subscription on(String queue) {
        return Subscription.of(queue)
                .typeFrom(Place.constant("ledger.entry"))
                .idFrom(id)
                .subjectFrom(Place.header("kafka-key"))
                .ordered()
                .on(Entry.class, (message, tx) -> {
                    try (var insert = tx.connection().createStatement()) {
                        insert.execute("insert into " + name + ".effect (number) values ("
                                + message.data().number() + ")");
                    }
                });
    }

    Tidings start(String servers) {
        return start(KafkaBroker.builder(servers, name).prefix(name), on(name));
    }

    public Tidings start(KafkaBroker.Builder broker, Subscription subscription) {
        return start(builder(broker)
                .event(EventClass.of(Entry.class, "ledger.entry").exchange(name).subject(entry -> "all"))
                .subscribe(subscription));
    }

    public Tidings.Builder builder(KafkaBroker.Builder broker) {
        return Tidings.builder()
                .source("urn:test:" + name)
                .startTimeout(Patience.OF_CONTRACTS)
                .failFast(true)
                .broker(broker.partitions(1).build())
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool, name));
    }

    public Tidings start(Tidings.Builder builder) {
        var tidings = builder.build();
        instances.add(tidings);
        tidings.start();
        return tidings;
    }

    /** Writes the entries from one number up to before the other. */
    public void write(String servers, int from, int to) throws Exception {
        write(servers, from, to, Instant.now());
    }

    void write(String servers, int from, int to, Instant time) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "max.in.flight.requests.per.connection", 1),
                new StringSerializer(),
                new StringSerializer())) {
            var sent = IntStream.range(from, to)
                    .mapToObj(number -> producer.send(
                            new ProducerRecord<>(name, 0, time.toEpochMilli(), "all", "{\"number\":" + number + "}")))
                    .toList();
            for (var each : sent) each.get();
        }
    }

    /** Empties a table of the store. */
    void empty(String table) {
        sql.execute("delete from " + name + "." + table);
    }

    /** Returns a step that takes a table of the store back to its present rows. */
    Runnable backUp(String table) {
        sql.execute("create table %1$s.backup as table %1$s.%2$s".formatted(name, table));
        return () -> {
            empty(table);
            sql.execute("insert into %1$s.%2$s table %1$s.backup".formatted(name, table));
        };
    }

    List<Integer> effects() {
        return sql.query("select number from " + name + ".effect order by id", (row, index) -> row.getInt(1));
    }

    /** Waits for the last of so many entries, and then expects each once, in order. */
    public void awaitEffects(int count) {
        await().untilAsserted(() ->
                assertThat(effects()).as(() -> effects().size() + " effects").contains(count - 1));
        assertThat(effects())
                .as(() -> effects().size() + " effects")
                .isEqualTo(IntStream.range(0, count).boxed().toList());
    }

    /** Returns the variables of an operator. */
    public Map<String, String> variables(String servers) {
        return Map.of(
                EnvironmentVariables.KAFKA_SERVERS,
                servers,
                EnvironmentVariables.KAFKA_PREFIX,
                name,
                EnvironmentVariables.DATABASE_URL,
                database().jdbcUrl(),
                "TIDINGS_DATABASE_USER",
                database().user(),
                "TIDINGS_DATABASE_PASSWORD",
                database().password());
    }

    public Service service() {
        return new Service(name, pool, name);
    }

    @Override
    public void close() {
        instances.reversed().forEach(Tidings::close);
        pool.close();
    }
}
