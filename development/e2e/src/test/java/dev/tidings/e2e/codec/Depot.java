package dev.tidings.e2e.codec;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Int32Value;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.Backoff;
import dev.tidings.Codec;
import dev.tidings.EventClass;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.deadletter.DeadLetter;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.change.SharedDatabase;
import dev.tidings.e2e.change.Transport;
import dev.tidings.fixtures.StubRegistry;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaCodec;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.testkit.Patience;
import io.apicurio.registry.serde.avro.AvroKafkaDeserializer;
import io.apicurio.registry.serde.avro.AvroKafkaSerializer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** A service with parcels in Avro and scans in Protobuf. Its name is also its schema and its exchange. */
final class Depot implements AfterEachCallback {

    final String name = "depot_" + UUID.randomUUID().toString().substring(0, 8);
    final String queue = name + ".queue";
    final StubRegistry registry = new StubRegistry();
    final Map<String, Object> settings = new HashMap<>(StubRegistry.settingsFor(registry.url()));
    final List<Parcel> parcels = new CopyOnWriteArrayList<>();
    final List<Integer> scans = new CopyOnWriteArrayList<>();
    final HikariDataSource pool = new HikariDataSource(SharedDatabase.poolOf(10));
    final JdbcTemplate sql = new JdbcTemplate(pool);
    private final Transport transport;
    private final List<Tidings> instances = new ArrayList<>();

    Depot(Transport transport) {
        this.transport = transport;
        settings.put("apicurio.registry.use-specific-avro-reader", "true");
        PostgresStore.of(pool, name).migrate();
    }

    /** Returns a serializer with an empty cache. */
    Serializer<Object> serializer() {
        var serializer = new AvroKafkaSerializer<Object>();
        serializer.configure(settings, false);
        return serializer;
    }

    Deserializer<Object> deserializer() {
        var deserializer = new AvroKafkaDeserializer<Object>();
        deserializer.configure(settings, false);
        return deserializer;
    }

    EventClass<Parcel> parcelClass() {
        return EventClass.of(Parcel.class, "parcel.sent")
                .exchange(name)
                .subject(Parcel::getVan)
                .codec(KafkaCodec.of(serializer(), deserializer()));
    }

    EventClass<Int32Value> scanClass() {
        return EventClass.of(Int32Value.class, "parcel.scanned")
                .exchange(name)
                .subject(scan -> "van-" + scan.getValue())
                .codec(Codec.of(Int32Value::toByteArray, Int32Value::parseFrom));
    }

    /** The first attempt that fails makes a dead letter. */
    Subscription subscription() {
        return Subscription.of(queue).ordered().retry(Backoff.none());
    }

    Subscription notingParcels() {
        return subscription().on(Parcel.class, (message, tx) -> parcels.add(message.data()));
    }

    Subscription noting() {
        return notingParcels()
                .on(Int32Value.class, (message, tx) -> scans.add(message.data().getValue()));
    }

    Tidings.Builder bare() {
        return Tidings.builder()
                .source("urn:test:depot")
                .startTimeout(Patience.OF_CONTRACTS)
                .drainTimeout(Duration.ofMillis(200))
                .broker(transport.connect(pool, name))
                .format(CloudEventsJson.format())
                .store(PostgresStore.of(pool, name));
    }

    Tidings.Builder builder() {
        return bare().event(parcelClass()).event(scanClass());
    }

    Tidings start(Tidings.Builder builder) {
        var tidings = builder.build();
        instances.add(tidings);
        tidings.start();
        return tidings;
    }

    Tidings start(Subscription subscription) {
        return start(builder().subscribe(subscription));
    }

    /** Publishes as a client does that tries again. A cold serializer may miss the deadline on a busy machine. */
    static void publish(Tidings tidings, Object... events) {
        await().ignoreExceptionsInstanceOf(UnavailableException.class)
                .untilAsserted(() -> tidings.inTransaction(tx -> {
                    for (var each : events) tx.publish(each);
                }));
    }

    static Object[] parcels(int from, int to, int vans) {
        return IntStream.range(from, to)
                .mapToObj(number -> new Parcel(number, vans))
                .toArray();
    }

    void awaitEachOnceInOrder(int count, int vans) {
        await().until(() -> parcels.size() >= count);
        assertEachOnceInOrder(parcels.stream().map(Parcel::getNumber).toList(), count, vans);
    }

    static void assertEachOnceInOrder(List<Integer> numbers, int count, int vans) {
        assertThat(numbers.stream().collect(Collectors.groupingBy(number -> number % vans)))
                .isEqualTo(IntStream.range(0, count).boxed().collect(Collectors.groupingBy(number -> number % vans)));
    }

    /** @param from a table of the store, with a condition */
    int count(String from) {
        return requireNonNull(sql.queryForObject("select count(*) from " + name + "." + from, Integer.class));
    }

    /** Lets the hour pass for the messages that wait for their codec, and returns the dead letter. */
    DeadLetter.Content afterAnHour(Tidings tidings) {
        await().until(() -> {
            sql.update(
                    "update " + name + ".unhandled set awaits_version_since = awaits_version_since - interval '1 hour',"
                            + " due_at = now() where state = 'RETRY' and attempts = ended");
            return count("unhandled where state = 'DEAD'") > 0;
        });
        return deadLetter(tidings);
    }

    static DeadLetter.Content deadLetter(Tidings tidings) {
        var letters = await().until(() -> tidings.deadLetters().list(UnhandledFilter.ALL, 0, 1), all -> !all.isEmpty());
        return tidings.deadLetters().find(letters.getFirst().id()).orElseThrow();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        registry.wake();
        instances.reversed().forEach(Tidings::close);
        registry.close();
        pool.close();
    }
}
