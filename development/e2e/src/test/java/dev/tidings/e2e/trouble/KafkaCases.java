package dev.tidings.e2e.trouble;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventClass;
import dev.tidings.Message;
import dev.tidings.MessageProperties;
import dev.tidings.Subscription;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.e2e.trouble.Case.Remedy;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.kafka.KafkaBroker;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.access.KafkaAccess;
import dev.tidings.spi.OutgoingMessage;
import dev.tidings.spi.Topology;
import dev.tidings.testkit.contract.broker.BrokerSteps;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Troubles on Kafka. The cases share a node, so each has its own group, and harms only the topic of its own queue. */
final class KafkaCases {
    private final Ward ward;
    private final String queue;
    private final String topic;
    private final Admin admin;
    private final KafkaAccess operator;

    /** Goes straight to the queue, so the service creates the queue's own topic. */
    record Direct(String text) {}

    private KafkaCases(Ward ward) throws Exception {
        this.ward = ward;
        this.queue = ward.name() + ".mails";
        this.topic = ward.name() + ".queue." + queue;
        this.admin = ward.closeLater(Admin.create(Map.of("bootstrap.servers", SharedKafka.servers())));
        this.operator = KafkaAccess.of(new EnvironmentVariables(ward.brokerVariables()));
        var subscription = Subscription.of(queue)
                .on(Mail.UserCreated.class, (message, tx) -> ward.mail.send())
                .on(Direct.class, (message, tx) -> {});
        var direct = EventClass.of(Direct.class, "mail.direct").exchange("").routingKey(queue);
        ward.start(builder -> builder.event(direct).subscribe(subscription));
    }

    static Map<TroubleKind, Case> all() {
        return Map.of(
                TroubleKind.REPLICAS_FEW,
                ward -> new KafkaCases(ward).unflushed(),
                TroubleKind.PARTITIONS_CHANGED,
                ward -> new KafkaCases(ward).enlarged(),
                TroubleKind.TOPIC_COMPACTED,
                ward -> new KafkaCases(ward).compacted(),
                TroubleKind.RETENTION_NEAR,
                ward -> new KafkaCases(ward).nearlyFull(),
                TroubleKind.TRANSACTION_OPEN,
                ward -> new KafkaCases(ward).uncommitted(),
                TroubleKind.RECORDS_LOST,
                ward -> new KafkaCases(ward).deleted());
    }

    private Remedy unflushed() throws Exception {
        set("flush.messages", "1000");
        return () -> set("flush.messages", "1");
    }

    private Remedy enlarged() throws Exception {
        admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all().get();
        return () -> operator.once(kafka -> kafka.acceptPartitions(topic));
    }

    private Remedy compacted() throws Exception {
        set("cleanup.policy", "compact");
        return () -> set("cleanup.policy", "delete");
    }

    private Remedy nearlyFull() throws Exception {
        set("retention.bytes", "10000");
        ward.mail.hang();
        var event = Message.builder(
                        "m1", URI.create("urn:test"), "user.created", new Mail.UserCreated("a".repeat(6_000)))
                .time(Instant.now())
                .build();
        var publisher = ward.closeLater(KafkaBroker.builder(SharedKafka.servers(), "publisher")
                .prefix(ward.name())
                .build());
        publisher.start();
        BrokerSteps.declared(publisher, Topology.empty());
        var properties = new MessageProperties(null, null, null, null, null, null, null, null, Map.of());
        publisher
                .publish(
                        new OutgoingMessage(
                                "",
                                queue,
                                properties,
                                CloudEventsJson.format().encode(event).body()),
                        null,
                        true)
                .toCompletableFuture()
                .join();
        Faces.patiently()
                .untilAsserted(() -> assertThat(ward.scrape())
                        .containsPattern("tidings_pending\\{.*place=\"queue\"} 1.0")
                        .containsPattern("tidings_oldest_age_seconds\\{certainty=\"exact\".*place=\"queue\"} [1-9]")
                        .contains("messaging_system=\"kafka\"")
                        .doesNotContain("rabbit", "amq."));
        return ward.mail::work;
    }

    private Remedy uncommitted() throws Exception {
        var other = ward.closeLater(new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        SharedKafka.servers(),
                        "transactional.id",
                        queue,
                        "transaction.timeout.ms",
                        600_000),
                new ByteArraySerializer(),
                new ByteArraySerializer()));
        other.initTransactions();
        other.beginTransaction();
        other.send(new ProducerRecord<>(
                        topic, 0, Instant.now().minusSeconds(120).toEpochMilli(), null, new byte[1]))
                .get();
        return other::abortTransaction;
    }

    /** The instance creates the topic again. */
    private Remedy deleted() throws Exception {
        admin.deleteTopics(List.of(topic)).all().get();
        return () -> operator.once(kafka -> kafka.clearLost(queue));
    }

    private void set(String name, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all()
                .get();
    }
}
