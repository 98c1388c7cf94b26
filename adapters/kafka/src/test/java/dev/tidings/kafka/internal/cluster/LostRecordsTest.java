package dev.tidings.kafka.internal.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Trouble;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.kafka.OperatedQueue;
import dev.tidings.kafka.internal.client.Calls;
import dev.tidings.spi.QueueDepth;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No record leaves Kafka unread without a report. */
@Tag("faults")
class LostRecordsTest {
    private final OperatedQueue it = new OperatedQueue();

    @AfterEach
    void close() {
        it.close();
    }

    @Test
    void lost_records_are_reported_until_a_person_clears_them() {
        it.publish("a", "b", "c");
        it.deleteBefore(it.topic, 2);
        var lost = TroubleKind.RECORDS_LOST.at(it.queue, 2, "Kafka has deleted 2 unread records of " + it.topic);
        it.awaitTroubles(lost); // before any consumer has missed them

        it.drain();
        it.restart();
        assertThat(it.received).containsExactly("c");
        it.awaitTroubles(lost);

        assertThat(it.operator.clearLost(it.queue).isDone()).isTrue();
        it.awaitTroubles();
        assertThat(it.operator.clearLost(it.queue).isDone()).isFalse();
    }

    @Test
    void a_loss_that_was_cleared_without_members_skips_nothing_and_does_not_return() {
        it.drain();
        it.publish("a", "b", "c");
        it.deleteBefore(it.topic, 1);

        assertThat(it.operator.clearLost(it.queue).text()).contains("1 unread record of");
        it.awaitTroubles();
        it.drain();

        assertThat(it.received).containsExactly("b", "c");
        it.awaitTroubles();
    }

    @Test
    void expired_offsets_are_logged_and_the_group_goes_on_from_their_copy() {
        it.publish("a", "b");
        it.drain();
        it.restart();
        Calls.answer(it.admin.deleteConsumerGroups(List.of(it.queue)).all());
        it.deleteBefore(it.topic, 1);
        it.publish("c");
        it.awaitDepth(1, 0);

        var log = new ByteArrayOutputStream();
        var terminal = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            it.drain();
        } finally {
            System.setErr(terminal);
        }

        assertThat(log.toString(UTF_8)).contains("offset has expired or was deleted, queue=" + it.queue);
        assertThat(it.received).containsExactly("a", "b", "c");
        it.awaitTroubles();
    }

    @Test
    void a_topic_that_is_deleted_and_created_again_is_reported_and_read_from_its_beginning() {
        it.consume();
        it.publish("a", "b");
        it.awaitDepth(0, 1);

        Calls.answer(it.admin.deleteTopics(List.of(it.topic)).all()); // the instance creates it again
        it.awaitTroubles(replaced(it.topic));
        it.publish("c", "d", "e");

        await().untilAsserted(() -> assertThat(it.received).containsExactly("a", "b", "c", "d", "e"));
        it.operator.clearLost(it.queue);
        it.awaitTroubles();
    }

    @Test
    void topics_that_are_replaced_while_the_service_is_stopped_are_reported_once() {
        var topics = List.of(it.topic, it.prefix + ".queue." + it.queue);
        it.broker.close();
        Calls.answer(it.admin.deleteTopics(topics).all());
        await().untilAsserted(
                        () -> assertThat(it.operator.readAll().missingTopics()).containsAll(topics));

        Calls.answer(it.admin
                .createTopics(topics.stream()
                        .map(name -> new NewTopic(name, 1, (short) 1).configs(Map.of("flush.messages", "1")))
                        .toList())
                .all());
        await().untilAsserted(() -> assertThat(it.operator.readAll().troubles())
                .extracting(Trouble::reason)
                .containsExactly(replaced(topics.getFirst()).reason() + "; "
                        + replaced(topics.getLast()).reason()));

        it.operator.clearLost(it.queue);
        it.restart();
        it.awaitTroubles();
    }

    @Test
    void deleted_dead_letters_are_no_loss() {
        var dead = it.queue + ".dlq";
        for (var text : List.of("a", "b", "c")) it.publishTo("", dead, text);

        it.deleteBefore(it.prefix + ".queue." + dead, 2);

        assertThat(it.broker.depths(List.of(dead))).containsEntry(dead, new QueueDepth(1, 0));
        it.awaitTroubles();
    }

    private Trouble replaced(String topic) {
        return TroubleKind.RECORDS_LOST.at(it.queue, 1, "the topic " + topic + " was deleted and created again");
    }
}
