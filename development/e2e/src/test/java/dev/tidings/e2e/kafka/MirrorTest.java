package dev.tidings.e2e.kafka;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Trouble;
import dev.tidings.kafkaserver.KafkaCluster;
import dev.tidings.kafkaserver.MirrorMaker;
import dev.tidings.testkit.rabbit.FreePort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each service has handled 60 entries, and 40 wait, when it fails over to a cluster that MirrorMaker 2 has filled. */
@Tag("release-large")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MirrorTest {

    private static final int EXPIRED = 20;

    private final Path directory = Path.of("target", "kafka-" + UUID.randomUUID());
    private final String source = SharedKafka.servers();
    private final KafkaCluster cluster = KafkaCluster.at(directory, FreePort::take)
            .settings(id -> Map.of("cluster.id", Uuid.randomUuid().toString()))
            .start();
    private final String mirror = cluster.bootstrapServers();
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", mirror));
    private final Map<Case, Ledger> ledgers = new EnumMap<>(Case.class);

    /** Its backlog precedes MirrorMaker, which then translates its offset to a lower one. */
    private final Ledger lagging = new Ledger(Ledger.BY_NUMBER);

    enum Case {
        EQUAL,
        SHIFTED,
        EQUAL_BY_POSITION,
        EQUAL_BY_POSITION_WITH_BINDINGS,
        SHIFTED_WITH_BINDINGS,
        SHIFTED_BY_POSITION,
        SHIFTED_BY_POSITION_WITH_BINDINGS;

        int shift() {
            return name().startsWith("SHIFTED") ? EXPIRED : 0;
        }
    }

    @BeforeAll
    @SuppressWarnings("try") // it works by itself
    void mirror() throws Exception {
        var topics = new ArrayList<String>();
        for (var each : Case.values()) {
            var ledger = new Ledger(each.name().contains("POSITION") ? Ledger.BY_POSITION : Ledger.BY_NUMBER);
            ledgers.put(each, ledger);
            handleSixty(ledger, each.shift());
            topics.add(ledger.name);
            if (each.name().endsWith("BINDINGS")) topics.add(ledger.name + ".bindings");
        }
        handleSixty(lagging, 0);
        lagging.write(source, 60, 300);
        topics.add(lagging.name);
        try (var running = new MirrorMaker(directory, source, mirror, topics)) {
            await().ignoreExceptions().until(() -> endOf(lagging) == 300 && offsetOf(lagging) > 0);
            for (var each : ledgers.entrySet()) {
                var ledger = each.getValue();
                int shift = each.getKey().shift();
                await().ignoreExceptions().until(() -> offsetOf(ledger) == 60 - shift);
                ledger.write(source, 60, 100);
                await().until(() -> endOf(ledger) == 100 - shift);
            }
        }
    }

    private long offsetOf(Ledger ledger) throws Exception {
        return requireNonNull(admin.listConsumerGroupOffsets(ledger.name)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(ledger.partition))
                .offset();
    }

    private long endOf(Ledger ledger) throws Exception {
        return admin.listOffsets(Map.of(ledger.partition, OffsetSpec.latest()))
                .partitionResult(ledger.partition)
                .get()
                .offset();
    }

    private void handleSixty(Ledger ledger, int expired) throws Exception {
        var service = ledger.start(source);
        ledger.write(source, 0, 60);
        ledger.awaitEffects(60);
        service.close();
        try (var ofSource = Admin.create(Map.of("bootstrap.servers", source))) {
            ofSource.deleteRecords(Map.of(ledger.partition, RecordsToDelete.beforeOffset(expired)))
                    .all()
                    .get();
        }
    }

    @AfterAll
    void close() {
        ledgers.values().forEach(Ledger::close);
        lagging.close();
        admin.close();
        cluster.close();
    }

    @Test
    void entries_that_the_inbox_has_forgotten_do_not_repeat() {
        lagging.empty("inbox");

        lagging.start(mirror);

        lagging.awaitEffects(300);
    }

    @ParameterizedTest
    @EnumSource
    void the_waiting_entries_take_effect_once_also_after_the_way_back(Case setup) throws Exception {
        var ledger = requireNonNull(ledgers.get(setup));

        try (var service = ledger.start(mirror)) {
            ledger.awaitEffects(100);
            assertThat(service.troubles()).extracting(Trouble::code).doesNotContain("records-lost");
        }

        ledger.write(source, 100, 110);
        try (var service = ledger.start(source)) {
            ledger.awaitEffects(110);
            assertThat(service.troubles()).extracting(Trouble::code).doesNotContain("records-lost");
        }
    }
}
