package dev.tidings.benchmarks.service;

import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.spring.Subscribe;
import java.util.UUID;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.transaction.annotation.Transactional;

/** The services of {@link WithTidings} with a topic for each subscription, so that only one group reads a record. */
public final class WithTidingsOnKafka {

    public static final String TOPIC = "deposit.events";
    public static final String BATCHED_TOPIC = "payment.events";

    private WithTidingsOnKafka() {}

    @EventType("payment.bulk")
    public record Bulk(@Subject UUID account, long dueAt, String filler) {}

    @EnableAutoConfiguration
    static class Publishing implements Deposits {

        private final Books books;
        private final Publisher publisher;

        Publishing(Books books, Publisher publisher) {
            this.books = books;
            this.publisher = publisher;
        }

        @Override
        @Transactional
        public void make(UUID account, long dueAt, Variant variant) {
            books.send(account);
            publisher.publish(
                    variant == Variant.BATCHED
                            ? new Bulk(account, dueAt, WithTidings.FILLER)
                            : new WithTidings.Made(account, dueAt, WithTidings.FILLER));
        }
    }

    @EnableAutoConfiguration
    static class Subscribing {

        private final Books books;

        Subscribing(Books books) {
            this.books = books;
        }

        @Subscribe(queue = "books.deposit.made.queue")
        void on(WithTidings.Made deposit) {
            books.receive(deposit.account(), deposit.dueAt());
        }

        @Subscribe(queue = WithTidings.BATCHED_QUEUE)
        void on(Bulk deposit) {
            books.receive(deposit.account(), deposit.dueAt());
        }
    }
}
