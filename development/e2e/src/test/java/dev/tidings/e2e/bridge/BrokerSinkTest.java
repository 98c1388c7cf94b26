package dev.tidings.e2e.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.tidings.BrokerStatus;
import dev.tidings.Message;
import dev.tidings.PublishOptions;
import dev.tidings.Sink;
import dev.tidings.Tidings;
import dev.tidings.Trouble;
import dev.tidings.e2e.change.Transport;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.testkit.ForwardingBroker;
import dev.tidings.testkit.Patience;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.rabbit.FreePort;
import dev.tidings.testkit.rabbit.RabbitNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A service with its queues in PostgreSQL forwards to Kafka or RabbitMQ. */
@Tag("faults")
class BrokerSinkTest {

    @RegisterExtension
    final Harbour harbour = new Harbour(Transport.POSTGRES);

    @Test
    void the_records_on_kafka_are_those_that_tidings_would_have_written() {
        var tidings = harbour.start(harbour.forwarder(Sink.to(Transport.KAFKA.connect(harbour.pool, harbour.name))));
        var direct = harbour.start(Tidings.builder()
                .source("urn:test:harbour")
                .startTimeout(Patience.OF_CONTRACTS)
                .broker(Transport.KAFKA.connect(harbour.pool, harbour.name))
                .format(CloudEventsJson.format())
                .placeholders(text -> text.replace("${harbour}", harbour.name))
                .types(Harbour.Loaded.class, Harbour.Weighed.class, Harbour.Left.class));
        for (var event : List.<Record>of(
                new Harbour.Loaded("Zoë", 1), new Harbour.Weighed("a", BigDecimal.TEN), new Harbour.Left("b"))) {
            var sent = tidings.callInTransaction(tx -> tx.publish(event));
            direct.publisher()
                    .publish(event, PublishOptions.none().id(sent.id()).time(sent.time()));
        }

        var copies = records(6).stream().collect(Collectors.groupingBy(BrokerSinkTest::textOf, Collectors.counting()));

        assertThat(copies)
                .hasSize(3)
                .allSatisfy((record, count) -> assertThat(count).isEqualTo(2));
    }

    @Test
    void the_troubles_of_a_sinks_broker_are_those_of_the_service() {
        var grown = TroubleKind.PARTITIONS_CHANGED.at(harbour.name, 1, "it has 5 partitions");
        var broker = new ForwardingBroker(InMemoryBroker.create().connect()) {
            @Override
            public List<Trouble> troubles() {
                return List.of(grown);
            }
        };

        var tidings = harbour.start(harbour.forwarder(Sink.to(broker)));

        await().untilAsserted(() -> assertThat(tidings.troubles()).contains(grown));
    }

    private static String textOf(ConsumerRecord<String, String> record) {
        var headers = Stream.of(record.headers().toArray())
                .map(each -> each.key() + "=" + new String(each.value(), UTF_8))
                .sorted()
                .toList();
        return record.partition() + " " + record.key() + " " + headers + " " + record.value();
    }

    private List<ConsumerRecord<String, String>> records(int count) {
        var records = new ArrayList<ConsumerRecord<String, String>>();
        var settings =
                Map.<String, Object>of("bootstrap.servers", SharedKafka.servers(), "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(consumer.partitionsFor(harbour.name).stream()
                    .map(each -> new TopicPartition(each.topic(), each.partition()))
                    .toList());
            await().until(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(records::add);
                return records.size() >= count;
            });
        }
        return records;
    }

    @Test
    @Tag("rabbitmq")
    void an_event_waits_until_a_queue_on_rabbitmq_takes_it_also_behind_a_wrapper() throws Exception {
        var rabbit = Sink.to(Transport.RABBITMQ.connect(harbour.pool, harbour.name));
        var tidings = harbour.start(harbour.forwarder(event -> rabbit.send(event)));
        var sent = Harbour.publish(tidings, 0, 3, 1);
        await().until(() -> Harbour.awaitSinkTrouble(tidings).reason().contains("no queue on rabbitmq is bound"));

        var factory = new ConnectionFactory();
        factory.setUri(RabbitNode.shared().uri());
        try (var connection = factory.newConnection();
                var channel = connection.createChannel()) {
            var queue = channel.queueDeclare().getQueue();
            var ids = new CopyOnWriteArrayList<String>();
            channel.basicConsume(
                    queue, true, (tag, each) -> ids.add(each.getProperties().getMessageId()), tag -> {});
            channel.queueBind(queue, harbour.name, "ship.loaded");

            await().until(() -> ids.size() == 3);
            assertThat(ids)
                    .containsExactlyElementsOf(sent.stream().map(Message::id).toList());
        }
    }

    @Test
    void the_service_starts_and_works_while_the_other_broker_is_away_and_closes_its_client() {
        var kafka = KafkaBroker.builder("127.0.0.1:" + FreePort.take(), harbour.name)
                .build();
        var tidings = harbour.start(harbour.forwarder(Sink.to(kafka)), harbour.noting(harbour.name + ".own"));
        Harbour.publish(tidings, 0, 3, 1);

        await().until(() -> harbour.effects().size() == 3);
        assertThat(Harbour.awaitSinkTrouble(tidings).reason()).contains("no connection to kafka");
        tidings.close();
        assertThat(kafka.status()).isInstanceOf(BrokerStatus.Stopped.class);
    }
}
