package dev.tidings.benchmarks.service;

import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.spring.Subscribe;
import java.util.List;
import java.util.UUID;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Import;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Services as the getting-started page writes them. */
final class WithTidings {

    static final String BATCHED_QUEUE = "books.deposit.bulk.queue";
    static final String ORDERED_QUEUE = "books.deposit.next.queue";

    /** Together with data and envelope, it gives a body of 1,024 bytes, sometimes a digit more or less. */
    static final String FILLER = "x".repeat(576);

    private WithTidings() {}

    @EventType("deposit.made")
    public record Made(@Subject UUID account, long dueAt, String filler) {}

    /** A second type lets the same two processes serve the subscription with batches. */
    @EventType("deposit.bulk")
    public record Bulk(@Subject UUID account, long dueAt, String filler) {}

    @EventType("deposit.list")
    public record Listed(@Subject UUID account, long dueAt, String filler) {}

    @EventType("deposit.next")
    public record Ordered(@Subject UUID account, long dueAt, String filler) {}

    /** One application with both ends. */
    @Import({Publishing.class, Subscribing.class})
    @Component
    static class Alone {
        private final Books books;

        Alone(Books books) {
            this.books = books;
        }

        @Subscribe(queue = ORDERED_QUEUE)
        void on(Ordered deposit) {
            books.receive(deposit.account(), deposit.dueAt());
        }
    }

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
                    switch (variant) {
                        case BATCHED -> new Bulk(account, dueAt, FILLER);
                        case LISTS -> new Listed(account, dueAt, FILLER);
                        case ORDERED -> new Ordered(account, dueAt, FILLER);
                        default -> new Made(account, dueAt, FILLER);
                    });
        }
    }

    @Import(TakingLists.class)
    @EnableAutoConfiguration
    @Component
    static class Subscribing {

        private final Books books;

        Subscribing(Books books) {
            this.books = books;
        }

        @Subscribe(queue = "books.deposit.made.queue")
        void on(Made deposit) {
            books.receive(deposit.account(), deposit.dueAt());
        }

        @Subscribe(queue = BATCHED_QUEUE)
        void on(Bulk deposit) {
            books.receive(deposit.account(), deposit.dueAt());
        }
    }

    /** Earlier releases have no such handlers. */
    @ConditionalOnProperty(Service.HAS_LISTS)
    @Component
    static class TakingLists {
        private final Books books;

        TakingLists(Books books) {
            this.books = books;
        }

        @Subscribe(queue = "books.deposit.list.queue")
        void on(List<Listed> deposits) {
            books.receiveAll(deposits);
        }
    }
}
