package dev.tidings.benchmarks.service;

import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import java.util.Map;
import java.util.UUID;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.transaction.annotation.Transactional;

/** A publisher with its queues in PostgreSQL, which forwards to the listener of {@link KafkaStack}. */
@EnableAutoConfiguration
class WithBridge implements Deposits {

    static final Map<String, String> SETTINGS = Map.of(
            "tidings.broker.type", "postgres",
            "tidings.forward[0].queue", "to-kafka",
            "tidings.forward[0].to", "kafka",
            "tidings.forward[0].exchange", KafkaStack.TOPIC,
            "tidings.forward[0].pattern", "#");

    /** Its body equals that of Modulith's event. */
    @BinaryMode
    @EventType(value = "deposit.forwarded", exchange = KafkaStack.TOPIC)
    public record Forwarded(UUID id, @Subject UUID account, long dueAt, String filler) {}

    private final Books books;
    private final Publisher publisher;

    WithBridge(Books books, Publisher publisher) {
        this.books = books;
        this.publisher = publisher;
    }

    @Override
    @Transactional
    public void make(UUID account, long dueAt, Variant variant) {
        books.send(account);
        publisher.publish(new Forwarded(UUID.randomUUID(), account, dueAt, SpringStack.FILLER));
    }
}
