package dev.tidings.e2e.repair;

import static dev.tidings.e2e.repair.Company.noting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.kafka.KafkaBroker;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.springframework.util.FileSystemUtils;

/** The cases beyond {@link LossesTest} and {@link RestraintTest}. */
@Tag("release-large")
@Tag("rabbitmq")
class FurtherLossesTest {

    private static final String MAILS = "healed-mails";

    @TestFactory
    Stream<DynamicTest> a_queue_gets_what_it_is_owed_and_nothing_else() {
        return new Cases()
                .add("messages that a length limit drops heal", company -> dropped(company, "{\"max-length\":30}"))
                .add("messages that expire heal", company -> dropped(company, "{\"message-ttl\":1}"))
                .add("a queue that is deleted and imported again heals", FurtherLossesTest::imported)
                .add("the lost end of a Kafka log heals", FurtherLossesTest::endOfLog)
                .add("a Kafka group that is taken over repeats nothing", FurtherLossesTest::takenGroup)
                .run();
    }

    private static void dropped(Company company, String policy) throws Exception {
        var vhost = new Vhost(company, ".*");
        var mails = company.open("mails", noting(MAILS));
        var shop = company.open("shop", builder -> builder);
        shop.place(0, 10);
        mails.awaitEachOnceInOrder(10);
        mails.stop();
        vhost.setPolicy(MAILS, policy);
        shop.place(10, 110);
        await().untilAsserted(() ->
                vhost.with(channel -> assertThat(channel.messageCount(MAILS)).isLessThanOrEqualTo(31)));

        mails.start();

        mails.awaitEachOnceInOrder(110);
        assertThat(mails.troubles()).isEmpty();
    }

    private static void imported(Company company) throws Exception {
        var vhost = new Vhost(company, ".*");
        var mails = company.open("mails", noting(MAILS));
        var shop = company.open("shop", builder -> builder);
        mails.stop();
        shop.place(0, 20);
        vhost.with(channel -> channel.queueDelete(MAILS));
        vhost.declare(MAILS);

        mails.start();

        mails.awaitEachOnceInOrder(20);
    }

    /** Kafka returns with an older copy of its disk, and the log grows beyond the lost offsets. */
    private static void endOfLog(Company company) throws Exception {
        var directory = Path.of("target", "kafka-" + UUID.randomUUID());
        var copy = Path.of(directory + "-copy");
        try (var kafka = kafkaOf(company, directory)) {
            var mails = company.open("mails", noting(MAILS));
            var shop = company.open("shop", builder -> builder);
            shop.place(0, 10);
            mails.awaitEachOnceInOrder(10);
            mails.stop();
            whileDown(kafka, () -> {
                FileSystemUtils.copyRecursively(directory, copy);
                return copy;
            });
            shop.place(10, 40);
            whileDown(kafka, () -> {
                FileSystemUtils.deleteRecursively(directory);
                return Files.move(copy, directory);
            });
            shop.place(40, 80);

            mails.start();

            mails.awaitEachOnceInOrder(80);
            company.stop();
        }
    }

    private static KafkaCluster kafkaOf(Company company, Path directory) {
        var kafka = KafkaCluster.at(directory, FreePort::take).start();
        company.use(
                () -> KafkaBroker.builder(kafka.bootstrapServers(), "company").build());
        return kafka;
    }

    private static void whileDown(KafkaCluster kafka, Callable<Path> work) throws Exception {
        kafka.nodes().getFirst().stop();
        work.call();
        kafka.start();
    }

    private static void takenGroup(Company company) {
        try (var kafka = kafkaOf(company, Path.of("target", "kafka-" + UUID.randomUUID()))) {
            var shop = company.open("shop", builder -> builder);
            shop.place(0, 20);
            var settings = Map.<String, Object>of(
                    "bootstrap.servers", kafka.bootstrapServers(), "group.id", MAILS, "auto.offset.reset", "earliest");
            try (var old = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                old.subscribe(List.of("order.events"));
                for (int read = 0; read < 20; )
                    read += old.poll(Duration.ofSeconds(1)).count();
                old.commitSync();
            }
            shop.place(20, 30);

            var mails = company.open("mails", noting(MAILS));
            await().until(() -> mails.effects().size() >= 10);
            await().until(() -> company.audit().queues().getFirst().completeUntil() != null);
            company.awaitCursors();

            assertThat(mails.effects()).hasSize(10).allMatch(number -> number >= 20);
            company.stop();
        }
    }
}
