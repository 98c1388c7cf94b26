package org.example.outside;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest
@EmbeddedKafka(
        topics = {"payments", "payments-dlt", "order.events"},
        partitions = 1)
@DirtiesContext
@Import({TestDatabase.class, KafkaOutsideTest.Neighbour.class})
class KafkaOutsideTest {

    /** A service without Tidings. */
    static class Neighbour {

        final BlockingQueue<String> orderEvents = new LinkedBlockingQueue<>();
        final BlockingQueue<String> parked = new LinkedBlockingQueue<>();

        @KafkaListener(topics = "order.events", groupId = "shipping")
        void ship(String cloudEvent) {
            orderEvents.add(cloudEvent);
        }

        @KafkaListener(topics = "payments-dlt", groupId = "support")
        void look(String payment) {
            parked.add(payment);
        }
    }

    @Autowired
    KafkaTemplate<String, String> bank;

    @Autowired
    Neighbour neighbour;

    @Test
    void each_payment_from_kafka_confirms_its_order_once_and_only_the_confirmation_leaves() throws Exception {
        pay("p1", "a");
        pay("p1", "a"); // a duplicate
        assertThat(neighbour.orderEvents.poll(2, MINUTES)).contains("order.confirmed", "{\"order\":\"a\"}");

        pay(null, "b"); // Tidings refuses a message without an id
        pay("p3", "c");
        assertThat(neighbour.parked.poll(2, MINUTES)).contains("\"b\"");
        assertThat(neighbour.orderEvents.poll(2, MINUTES)).contains("order.confirmed", "{\"order\":\"c\"}");
    }

    private void pay(@Nullable String id, String order) {
        var record = new ProducerRecord<>("payments", order, "{\"order\":\"" + order + "\"}");
        if (id != null) record.headers().add("payment-id", id.getBytes(UTF_8));
        bank.send(record).join();
    }
}
