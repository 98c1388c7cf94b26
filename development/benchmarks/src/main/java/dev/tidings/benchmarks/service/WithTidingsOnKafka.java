package dev.tidings.benchmarks.service;

import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.spring.Subscribe;
import java.util.UUID;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The services of {@link WithTidings} with a topic for each subscription, so that only one group reads a record. */
public final class WithTidingsOnKafka {

    public static final String TOPIC = "deposit.events";
    public static final String BATCHED_TOPIC = "payment.events";

    /** An earlier release shares the node, so it has topics and groups of its own. */
    public static final String EARLIER_TOPIC = "earlier.events";

    public static final String EARLIER_BATCHED_TOPIC = "batches.events";
    static final String EARLIER_BATCHED_QUEUE = "books.earlier.bulk.queue";
    static final boolean IS_EARLIER = !System.getProperty("bench.schemas", "").isEmpty();

    private WithTidingsOnKafka() {}

    @EventType("payment.bulk")
    public record Bulk(@Subject UUID account, long dueAt, String filler) {}

    @EventType("earlier.made")
    public record Earlier(@Subject UUID account, long dueAt, String filler) {}

    @EventType("batches.bulk")
    public record EarlierBulk(@Subject UUID account, long dueAt, String filler) {}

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
            var filler = WithTidings.FILLER;
            if (variant == Variant.BATCHED)
                publisher.publish(
                        IS_EARLIER ? new EarlierBulk(account, dueAt, filler) : new Bulk(account, dueAt, filler));
            else
                publisher.publish(
                        IS_EARLIER
                                ? new Earlier(account, dueAt, filler)
                                : new WithTidings.Made(account, dueAt, filler));
        }
    }

    @EnableAutoConfiguration
    @Component
    record SubscribingEarlier(Books books) {

        @Subscribe(queue = "books.earlier.made.queue")
        void on(Earlier deposit) {
            books.receive(deposit.account(), deposit.dueAt());
        }

        @Subscribe(queue = EARLIER_BATCHED_QUEUE)
        void on(EarlierBulk deposit) {
            books.receive(deposit.account(), deposit.dueAt());
        }
    }

    @EnableAutoConfiguration
    @Component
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
