package dev.tidings.e2e.kafka;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Trouble;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The topic of a queue gets another id. The queue knows its records only by their positions. */
@Tag("release-large")
class ReplacedTopicTest {

    private final String servers = SharedKafka.servers();
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", servers));
    private final Ledger ledger = new Ledger(Ledger.BY_POSITION);
    private final Instant written = Instant.now();

    @AfterEach
    void close() {
        ledger.close();
        admin.close();
    }

    @Test
    @Tag("sample")
    void a_topic_that_is_filled_anew_under_a_running_subscriber_is_read_once_from_its_beginning() throws Exception {
        replaceUnderSubscriber(1);
    }

    @Test
    void a_running_subscriber_survives_many_replacements() throws Exception {
        replaceUnderSubscriber(8);
    }

    /** Each topic is longer than the one before, so the consumer's old position exists in it. */
    private void replaceUnderSubscriber(int rounds) throws Exception {
        var service = ledger.start(servers);
        int count = 10;
        ledger.write(servers, 0, count);
        ledger.awaitEffects(count);

        for (int round = 1; round <= rounds; round++) {
            replaceTopic();
            ledger.write(servers, count, count + 20 * round);
            count += 20 * round;
            ledger.awaitEffects(count);
        }

        await().untilAsserted(() -> assertThat(service.troubles()).asString().contains("deleted and created again"));
    }

    @Test
    @Tag("sample")
    void a_queue_goes_on_after_its_last_record_in_a_copy_of_its_cluster() throws Exception {
        copyCluster(4, written);

        var service = ledger.start(servers);

        ledger.awaitEffects(10);
        assertThat(service.troubles()).extracting(Trouble::code).doesNotContain("records-lost");
    }

    @Test
    @Tag("sample")
    void a_queue_stops_until_a_person_decides_if_a_copy_has_changed_the_times() throws Exception {
        copyCluster(4, written.plusMillis(1));

        var service = ledger.start(servers);
        await().untilAsserted(() -> assertThat(service.troubles()).asString().contains("would go on at 4"));
        commit(new OffsetAndMetadata(6));

        ledger.awaitEffects(10);
    }

    @Test
    @Tag("sample")
    void the_bookmark_of_a_former_instance_does_not_count_once_another_has_gone_on() throws Exception {
        var former = ledger.start(servers);
        ledger.write(servers, 0, 3, written);
        ledger.awaitEffects(3);
        former.close();
        ledger.write(servers, 3, 6, written);
        var next = ledger.start(servers);
        ledger.awaitEffects(6);
        var backToTheCrash = ledger.backUp("service_broker_note");
        next.close();
        backToTheCrash.run();
        replaceByCopy(4, written);

        var service = ledger.start(servers);

        await().untilAsserted(() -> {
            assertThat(ledger.effects()).hasSize(6);
            assertThat(service.troubles()).asString().contains("would go on at 4");
        });
    }

    /** MirrorMaker keeps the commit of a former program until the translated offset grows. */
    @Test
    @Tag("sample")
    void an_old_offset_of_another_program_in_a_copy_repeats_nothing() throws Exception {
        copyCluster(4, written);
        commit(new OffsetAndMetadata(1));

        ledger.start(servers);

        ledger.awaitEffects(10);
    }

    @Test
    @Tag("sample")
    void a_running_subscriber_does_not_take_an_emptied_cluster_for_a_mirror() throws Exception {
        ledger.start(servers);
        ledger.write(servers, 0, 10);
        ledger.awaitEffects(10);

        admin.deleteTopics(List.of(ledger.name + ".bindings"));
        replaceTopic();
        ledger.write(servers, 10, 40);

        ledger.awaitEffects(40);
    }

    /** Leaves what a mirror has after six of ten entries: a new topic, no bindings, and the commit's old metadata. */
    private void copyCluster(long translatedOffset, Instant timeInCopy) throws Exception {
        var service = ledger.start(servers);
        ledger.write(servers, 0, 6, written);
        ledger.awaitEffects(6);
        service.close();
        replaceByCopy(translatedOffset, timeInCopy);
    }

    private void replaceByCopy(long translatedOffset, Instant timeInCopy) throws Exception {
        var commits = admin.listConsumerGroupOffsets(ledger.name)
                .partitionsToOffsetAndMetadata()
                .get();
        admin.deleteTopics(List.of(ledger.name + ".bindings")).all().get();
        replaceTopic();
        ledger.write(servers, 0, 10, timeInCopy);
        commit(new OffsetAndMetadata(
                translatedOffset, requireNonNull(commits.get(ledger.partition)).metadata()));
    }

    private void commit(OffsetAndMetadata offset) throws Exception {
        admin.alterConsumerGroupOffsets(ledger.name, Map.of(ledger.partition, offset))
                .all()
                .get();
    }

    private void replaceTopic() throws Exception {
        var former = topicId();
        admin.deleteTopics(List.of(ledger.name)).all().get();
        admin.createTopics(List.of(new NewTopic(ledger.name, 1, (short) 1))); // a running service may be quicker
        await().ignoreExceptions().until(() -> !topicId().equals(former));
    }

    private Uuid topicId() throws Exception {
        return requireNonNull(admin.describeTopics(List.of(ledger.name))
                        .allTopicNames()
                        .get()
                        .get(ledger.name))
                .topicId();
    }

    @Test
    @Tag("sample")
    void a_queue_for_events_has_no_topic_of_its_own() throws Exception {
        ledger.start(servers);

        assertThat(admin.listTopics().names().get())
                .filteredOn(name -> name.startsWith(ledger.name))
                .contains(ledger.name, ledger.name + ".bindings")
                .noneMatch(name -> name.contains(".queue."));
    }
}
