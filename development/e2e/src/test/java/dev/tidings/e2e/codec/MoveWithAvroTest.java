package dev.tidings.e2e.codec;

import static org.awaitility.Awaitility.await;

import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.spring.Subscribe;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.stereotype.Component;

/** A service on Spring Kafka moves to Tidings under load. The registry falls silent before the new version starts. */
@Tag("release-examples")
class MoveWithAvroTest {

    private static final int VANS = 20;
    private static final int STEP = 500;
    private static final Duration OUTAGE = Duration.ofSeconds(Integer.getInteger("codec.outage", 5));
    private static final Duration PATIENCE = OUTAGE.plusMinutes(3);
    private static final String NOTE = "insert into depot_effect (number) values (?)";

    @RegisterExtension
    final Depot depot = new Depot(Transport.KAFKA);

    private final Map<String, Object> client =
            Map.of("bootstrap.servers", SharedKafka.servers(), "auto.offset.reset", "earliest");
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger allowed = new AtomicInteger(10 * STEP);
    private final AtomicBoolean isOver = new AtomicBoolean();

    @Component
    record Vans(JdbcTemplate sql) {

        @Subscribe(queue = "vans")
        void on(Parcel parcel) {
            sql.update(NOTE, parcel.getNumber());
        }
    }

    @Test
    void each_record_takes_effect_once_in_the_order_of_its_key() throws Exception {
        depot.sql.execute("create table depot_effect (id serial, number int)");
        try (var admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic(depot.name, 4, (short) 1)))
                    .all()
                    .get();
        }
        depot.settings.put("apicurio.registry.check-period-ms", "3600000");
        var old = onSpringKafka();
        var load = new FutureTask<>(this::send);
        Thread.ofPlatform().daemon().start(load);
        await().until(() -> effects().size() >= STEP);
        old.stop();
        int handled = effects().size();
        allowed.addAndGet(2 * STEP);
        await().until(() -> sent.get() >= handled + STEP);

        depot.registry.fallSilent();
        var moved = SpringDepot.start(
                depot,
                List.of(Vans.class),
                "tidings.subscriptions.vans.type-from=routing-key",
                "tidings.subscriptions.vans.id-from=message-id",
                "tidings.subscriptions.vans.subject-from=header:kafka-key",
                "tidings.subscriptions.vans.ordered=block",
                "tidings.subscriptions.vans.concurrency=1");
        try (moved) {
            var end = Instant.now().plus(OUTAGE);
            await().atMost(PATIENCE)
                    .until(() -> depot.count("unhandled where reason = 'undecodable'") > 0
                            && Instant.now().isAfter(end));
            depot.registry.wake();
            allowed.addAndGet(STEP);
            isOver.set(true);
            int count = load.get();

            await().atMost(PATIENCE).until(() -> effects().size() >= count && depot.count("unhandled") == 0);
            Depot.assertEachOnceInOrder(effects(), count, VANS);
        }
    }

    private KafkaMessageListenerContainer<String, Object> onSpringKafka() {
        var properties = new ContainerProperties(depot.name);
        properties.setGroupId("vans");
        properties.setMessageListener((MessageListener<String, Parcel>)
                record -> depot.sql.update(NOTE, record.value().getNumber()));
        var container = new KafkaMessageListenerContainer<>(
                new DefaultKafkaConsumerFactory<>(client, new StringDeserializer(), depot.deserializer(), false),
                properties);
        container.start();
        return container;
    }

    /** Returns the number of records. */
    private int send() throws Exception {
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), depot.serializer())) {
            while (!isOver.get() || sent.get() < allowed.get()) {
                if (sent.get() >= allowed.get())
                    await().atMost(PATIENCE).until(() -> isOver.get() || sent.get() < allowed.get());
                var parcel = new Parcel(sent.get(), VANS);
                producer.send(new ProducerRecord<>(depot.name, parcel.getVan().toString(), parcel))
                        .get();
                sent.incrementAndGet();
            }
        }
        return sent.get();
    }

    private List<Integer> effects() {
        return depot.sql.query("select number from depot_effect order by id", (row, index) -> row.getInt(1));
    }
}
