package org.example.codecs;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import com.acme.avro.InvoiceIssued;
import com.acme.avro.OrderPlaced;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.consumer.ConsumerRecord;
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
        topics = {"orders", "invoices"},
        partitions = 2)
@DirtiesContext
@Import({Servers.class, AvroOnKafkaTest.Peer.class})
class AvroOnKafkaTest {

    /** A service on plain Spring Kafka. */
    static class Peer {

        final BlockingQueue<ConsumerRecord<String, InvoiceIssued>> invoices = new LinkedBlockingQueue<>();

        @KafkaListener(topics = "invoices", groupId = "mail")
        void send(ConsumerRecord<String, InvoiceIssued> record) {
            invoices.add(record);
        }
    }

    @Autowired
    KafkaTemplate<String, OrderPlaced> shop;

    @Autowired
    Peer peer;

    @Test
    void an_order_of_a_peer_leads_to_an_invoice_that_the_peer_reads() throws Exception {
        shop.send("orders", "o-1", new OrderPlaced("o-1", 1_999L)).join();

        assertThat(peer.invoices.poll(2, MINUTES))
                .returns("o-1", ConsumerRecord::key)
                .returns(new InvoiceIssued("o-1", 1_999L), ConsumerRecord::value);
    }
}
