package dev.tidings.e2e.moving;

import static dev.tidings.Place.field;
import static dev.tidings.Place.header;
import static dev.tidings.Place.messageId;
import static dev.tidings.Place.routingKey;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.acme.Gift;
import com.acme.Order;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.EventClass;
import dev.tidings.Subscription;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.postgres.Migrations;
import dev.tidings.postgres.PostgresStore;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** No record stops its partition, and none vanishes. */
@Tag("faults")
class OddRecordsTest {

    private static final String ORDER = "{\"customerId\":7,\"total\":10}";
    private static final byte[] BINARY = {(byte) 0xFF, 0, (byte) 0xC3};

    @RegisterExtension
    final SharedTopic topic = new SharedTopic(1);

    private Subscription byTopic() {
        return topic.subscription()
                .typeFrom(routingKey())
                .idFrom(messageId())
                .subjectFrom(header("kafka-key"))
                .ordered()
                .on(Order.class, topic.handler());
    }

    private void sendWithOddHeaders(ProducerRecord<byte[], byte[]> record) throws Exception {
        record.headers()
                .add("none", null)
                .add("twice", new byte[0])
                .add("twice", BINARY)
                .add("", BINARY)
                .add("zero\0", new byte[8])
                .add("traceparent", BINARY)
                .add("content-type", BINARY);
        topic.send(record);
    }

    @Test
    void each_is_handled_or_a_dead_letter_in_postgresql(@TempDir Path directory) throws Exception {
        try (var database = EmbeddedDatabase.at(directory)
                        .programs(SharedPrograms.POSTGRESQL)
                        .port(0)
                        .start();
                var pool = new HikariDataSource()) {
            pool.setJdbcUrl(database.jdbcUrl());
            pool.setUsername(database.user());
            pool.setPassword(database.password());
            try (var connection = pool.getConnection();
                    var statement = connection.createStatement()) {
                statement.execute(Migrations.script("tidings"));
            }
            try (var tidings = topic.start(application -> application
                    .store(PostgresStore.of(pool))
                    .event(topic.orders())
                    .subscribe(byTopic()))) {
                sendWithOddHeaders(topic.record("removed", null));
                sendWithOddHeaders(topic.record(null, null));
                for (var value : List.of("", "null", "<order/>", "{\"customerId\":"))
                    sendWithOddHeaders(topic.record(value, value));
                sendWithOddHeaders(new ProducerRecord<>(topic.name(), BINARY, BINARY));
                sendWithOddHeaders(topic.record("removed", ORDER));
                sendWithOddHeaders(topic.record(null, ORDER));

                var message = topic.next();
                assertThat(message.data()).isEqualTo(new Order(7, BigDecimal.TEN));
                assertThat(message.subject()).isNull();
                var tombstone = SharedTopic.deadLetters(tidings, 7).stream()
                        .filter(each -> "removed".equals(each.message().subject()))
                        .findAny()
                        .orElseThrow();
                assertThat(tombstone.failure().detail()).contains("is a tombstone", "pattern kafka.tombstone");
                tidings.deadLetters().discard(UnhandledFilter.ALL, "not needed");
                assertThat(topic.next().subject()).isEqualTo("removed");
            }
        }
    }

    @Test
    void a_record_without_a_type_holds_up_its_key() throws Exception {
        var tidings = topic.read(byTopic().typeFrom(header("type")));

        topic.send(topic.record("7", ORDER));
        for (var key : List.of("7", "8")) {
            var typed = topic.record(key, ORDER);
            typed.headers().add("type", "order.placed".getBytes(UTF_8));
            topic.send(typed);
        }

        assertThat(topic.next().subject()).isEqualTo("8");
        await().until(() -> tidings.retries().status(UnhandledFilter.ALL).behind() == 1);
        tidings.deadLetters().discard(UnhandledFilter.ALL, "not needed");
        assertThat(topic.next().subject()).isEqualTo("7");
    }

    @Test
    void a_corrected_record_may_have_another_subject_than_its_key() throws Exception {
        var tidings = topic.read(byTopic().subjectFrom(field("customerId")));
        topic.send(topic.record("customer-7", "<order/>"));
        var letter = SharedTopic.deadLetters(tidings, 1).getFirst();

        tidings.deadLetters().replay(letter.id(), ORDER.getBytes(UTF_8));

        assertThat(topic.next().subject()).isEqualTo("7");
    }

    @Test
    void a_topic_with_two_types_cannot_name_the_type() throws Exception {
        var tidings = topic.start(application -> application
                .event(topic.orders())
                .event(EventClass.of(Gift.class, "order.gift-added").exchange(topic.name()))
                .subscribe(byTopic().on(Gift.class, topic.handler())));

        topic.send(topic.record("7", ORDER));

        assertThat(SharedTopic.deadLetters(tidings, 1).getFirst().failure().detail())
                .contains("[order.gift-added, order.placed]", "type-from");
    }
}
