package org.example.outside;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tidings.ForeignMessage;
import dev.tidings.Tidings;
import java.time.Instant;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Configuration
class PaymentListener {

    private final Tidings tidings;

    PaymentListener(Tidings tidings) {
        this.tidings = tidings;
    }

    @KafkaListener(topics = "payments", groupId = "orders", properties = "isolation.level=read_committed")
    void accept(ConsumerRecord<String, String> record) {
        var header = record.headers().lastHeader("payment-id");
        var id = header == null ? null : new String(header.value(), UTF_8);
        var body = record.value() == null ? "" : record.value();
        var payment = ForeignMessage.of("urn:example:bank", id, "payment.received", body);
        tidings.accept("payments", payment.time(Instant.ofEpochMilli(record.timestamp())));
    }

    /** Spring's default gives a record up after ten attempts, so an outage of the database would lose it. */
    @Bean
    static DefaultErrorHandler waitOrPark(KafkaTemplate<?, ?> template) {
        var forEver = new FixedBackOff(1_000, FixedBackOff.UNLIMITED_ATTEMPTS);
        var handler = new DefaultErrorHandler(new DeadLetterPublishingRecoverer(template), forEver);
        handler.addNotRetryableExceptions(IllegalArgumentException.class);
        return handler;
    }
}
