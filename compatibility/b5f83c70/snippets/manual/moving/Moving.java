package manual.moving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.PublishOptions;
import dev.tidings.Publisher;
import dev.tidings.RawData;
import dev.tidings.json.EventMapper;
import dev.tidings.spring.Subscribe;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import manual.Frame;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.support.JacksonMapperUtils;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The guides to moving from Spring AMQP and Spring Kafka, and the first page of the site. */
class Moving {

    public record Customer(long id, String email, LocalDate since) {}

    public record Gift(long customerId, String email) {}

    public record Order(long customerId, BigDecimal total) {}

    record User(UUID id, String name) {}

    @Component
    static class Books {

        final List<String> notes = new CopyOnWriteArrayList<>();

        void note(String what, Object... details) {
            notes.add(what);
        }

        void insert(Object row) {
            notes.add(row.getClass().getSimpleName());
        }
    }

    interface FromSpringAmqp {
        @Component
        record Orders(Books books, Publisher publisher) {

            @Subscribe(queue = "orders.customers")
            void on(Customer customer) {
                books.note("customer", customer.id(), customer.email(), customer.since());
                publisher.publish(new Gift(customer.id(), customer.email()));
                publisher.publish(new Order(customer.id(), new BigDecimal("9.90")));
            }
        }
    }

    interface FromSpringKafka {
        @Component
        record Orders(Books books, Publisher publisher) {

            @Subscribe(queue = "orders")
            void on(Customer customer) {
                books.note("customer", customer.id(), customer.email(), customer.since());
                publisher.publish(new Gift(customer.id(), customer.email()));
            }

            @Subscribe(queue = "orders", exchange = "customers", pattern = "#")
            void ignore(RawData other) {}
        }
    }

    @Component
    record SeveralTopics(Books books, Publisher publisher) {

        @Subscribe(queue = "orders", exchange = "orders")
        void placed(Order order) {
            books.note("placed", order.customerId(), order.total());
        }

        @Subscribe(queue = "orders", exchange = "payment-orders")
        void paid(Order order) {
            books.note("paid", order.customerId(), order.total());
            publisher.publish(order, PublishOptions.none().exchange("paid-orders"));
        }
    }

    @Component
    static class Site {

        private final Books users;
        private final Books accounts;
        private final Publisher publisher;

        Site(Books books, Publisher publisher) {
            this.users = books;
            this.accounts = books;
            this.publisher = publisher;
        }

        @EventType("user.created")
        record NewUser(UUID userId, String name) {}

        @Transactional
        void register(User user) {
            users.insert(user);
            publisher.publish(new NewUser(user.id(), user.name())); // an injected bean
        }

        @Subscribe(queue = "billing.users.queue")
        void openAccount(NewUser user) {
            accounts.insert(user.userId());
        }
    }

    @SpringBootApplication
    static class Application {

        @Bean
        EventMapper eventMapper() {
            var mapper = JacksonMapperUtils.enhancedJsonMapper();
            return new EventMapper(mapper::writeValueAsBytes, mapper::readValue);
        }
    }

    static class MovingTest extends Frame {

        @Test
        void own_classes_travel_by_their_properties(@TempDir Path directory) throws IOException {
            var settings = Files.writeString(directory.resolve("events.yml"), """
            tidings.events:
              - { type: manual.moving.Moving$Customer, name: customer.created, exchange: customers, subject: id }
              - { type: manual.moving.Moving$Gift, name: order.gift-added, exchange: orders, routing-key: gift, subject: customerId }
              - type: manual.moving.Moving$Order
                name: order.changed
                subject: customerId
                exchange: orders
                other-exchanges: [payment-orders, paid-orders]
            """);
            var context = run(Application.class, "spring.config.import=file:" + settings);

            publish(new Customer(7, "ada@example.org", LocalDate.EPOCH));
            tidings.inTransaction(tx -> tx.publish(
                    new Order(7, BigDecimal.TEN), PublishOptions.none().exchange("payment-orders")));
            context.getBean(Site.class).register(new User(UUID.randomUUID(), "Ada"));

            await().untilAsserted(() -> assertThat(context.getBean(Books.class).notes)
                    .containsExactlyInAnyOrder("customer", "customer", "placed", "paid", "User", "UUID"));
        }
    }
}
