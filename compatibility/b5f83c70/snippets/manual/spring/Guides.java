package manual.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.ForwardedEvent;
import dev.tidings.Message;
import dev.tidings.Publisher;
import dev.tidings.RawData;
import dev.tidings.Recurring;
import dev.tidings.Subject;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.Projection;
import dev.tidings.eventstore.StreamId;
import dev.tidings.resilience4j.Resilience4jBreaker;
import dev.tidings.spring.MessagesMissed;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.SubscriptionCustomizer;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import manual.Frame;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** The README and the guides for Spring, in one application. */
class Guides {

    @EventType("user.created")
    record UserCreated(@Subject UUID userId, String name) {}

    @Service
    static class Users {
        private final JdbcClient jdbc;
        private final Publisher publisher;

        Users(JdbcClient jdbc, Publisher publisher) {
            this.jdbc = jdbc;
            this.publisher = publisher;
        }

        @Transactional
        public void register(UUID id, String name) {
            jdbc.sql("insert into users values (?, ?)").params(id, name).update();
            publisher.publish(new UserCreated(id, name));
        }
    }

    @Component
    record Accounts(JdbcClient jdbc) { // in the same application, or in another service

        @Subscribe(queue = "billing.users")
        void open(UserCreated user) {
            jdbc.sql("insert into accounts values (?)").param(user.userId()).update();
        }
    }

    @EventType("customer.registered")
    record CustomerRegistered(@Subject UUID customerId, String name) {}

    @Service
    static class Customers {

        private final JdbcClient jdbc;
        private final Publisher publisher;

        Customers(JdbcClient jdbc, Publisher publisher) {
            this.jdbc = jdbc;
            this.publisher = publisher;
        }

        @Transactional
        public void register(String name) {
            var id = UUID.randomUUID();
            jdbc.sql("insert into customer values (?, ?)").params(id, name).update();
            publisher.publish(new CustomerRegistered(id, name)); // stored with the customer, published after the commit
        }
    }

    @Component
    static class Greetings {

        private final JdbcClient jdbc;

        Greetings(JdbcClient jdbc) {
            this.jdbc = jdbc;
        }

        @Subscribe(queue = "greeting.queue")
        void greet(Message<CustomerRegistered> message) {
            jdbc.sql("insert into greeting values (?, ?)")
                    .params(message.id(), message.correlationId())
                    .update();
        }
    }

    @EventType("order.placed")
    record OrderPlaced(@Subject UUID orderId, String product) {}

    @Component
    record Parcels(JdbcClient jdbc) {

        @Subscribe(queue = "shipping")
        void pack(OrderPlaced order) {
            jdbc.sql("insert into parcel values (?, ?)")
                    .params(order.orderId(), order.product())
                    .update();
        }
    }

    interface Moves {
        @EventType("customer.moved")
        record CustomerMoved(@Subject UUID customerId, String city) {}

        @Service
        class Customers {
            private final JdbcClient jdbc;
            private final Publisher publisher;

            Customers(JdbcClient jdbc, Publisher publisher) {
                this.jdbc = jdbc;
                this.publisher = publisher;
            }

            @Transactional
            public void move(UUID id, String city) {
                // A second transaction for this customer waits here for the commit of this one.
                jdbc.sql("select id from customer where id = ? for update")
                        .param(id)
                        .query(UUID.class)
                        .single();
                jdbc.sql("insert into address (customer, city) values (?, ?)")
                        .params(id, city)
                        .update();
                publisher.publish(new CustomerMoved(id, city));
            }
        }

        @Component
        record Labels(JdbcClient jdbc) {

            @Subscribe(queue = "shipping.addresses")
            void print(CustomerMoved moved) {
                jdbc.sql("insert into label (customer, city) values (?, ?)")
                        .params(moved.customerId(), moved.city())
                        .update();
            }
        }
    }

    @EventType("order.completed")
    public record OrderCompleted(String orderId) {}

    @EventType("price.changed")
    record PriceChanged(String article) {}

    @EventType("ship.lost")
    record ShipLost(String ship) {}

    @EventType("voyage.logged")
    record LogWritten(@Subject String ship) {}

    @EventType("points.earned")
    record PointsEarned(String customer, long points) {}

    @EventType("cleanup.due")
    record CleanupDue(Instant before) {}

    static class AddressUnknown extends RuntimeException {}

    interface Partner {
        CompletionStage<Boolean> send(String key, String cloudEvent);
    }

    interface AuditLog {
        void add(String type, String json);
    }

    interface Mapper {
        void insert(String ship);
    }

    @Component
    static class Methods {

        final List<Object> origins = new CopyOnWriteArrayList<>();
        final Map<String, Integer> prices = new ConcurrentHashMap<>();
        final Partner partner = (key, cloudEvent) -> CompletableFuture.completedFuture(origins.add("forwarded " + key));
        final AuditLog auditLog = (type, json) -> origins.add("audited " + type);
        final JdbcClient jdbc;

        Methods(JdbcClient jdbc) {
            this.jdbc = jdbc;
        }

        @Subscribe(queue = "to-partner", exchange = "voyage.events", pattern = "#")
        CompletionStage<Void> forward(ForwardedEvent event) {
            return partner.send(event.key(), event.cloudEvent()).thenAccept(receipt -> {});
        }

        @Subscribe(queue = "prices.cache", broadcast = true)
        void evict(PriceChanged event) {
            prices.remove(event.article());
        }

        @EventListener
        void clear(MessagesMissed missed) {
            if (missed.queue().equals("prices.cache")) prices.clear();
        }

        @Subscribe(queue = "wrecks")
        void note(Message<ShipLost> message) {
            origins.add(message.headers().getOrDefault("x-origin", "unknown"));
        }

        @Subscribe(
                queue = "audit.queue",
                exchange = {"user.events", "order.events"},
                pattern = "#")
        void record(Message<RawData> message) {
            auditLog.add(message.type(), message.data().text());
        }

        @Subscribe(queue = "scores.queue")
        void on(List<PointsEarned> events) {
            jdbc.sql("""
            insert into score (customer, points)
            select customer, sum(points) from unnest(?, ?) e(customer, points)
             group by customer order by customer
                on conflict (customer) do update set points = score.points + excluded.points""")
                    .param(events.stream().map(PointsEarned::customer).toArray(String[]::new))
                    .param(events.stream().map(PointsEarned::points).toArray(Long[]::new))
                    .update();
        }

        @EventListener
        @Subscribe(queue = "inventory.orders")
        void on(OrderCompleted event) {
            book(event.orderId());
        }

        void book(String order) {
            origins.add("booked " + order);
        }
    }

    @SpringBootApplication
    static class Application {

        @Bean
        SubscriptionCustomizer mailServerBreaker() {
            var breaker = Resilience4jBreaker.of("mail-server");
            return each -> each.queue().equals("greeting.queue") ? each.circuitBreaker(breaker) : each;
        }

        @Bean
        SubscriptionCustomizer noRetryForBadAddresses() {
            return each -> each.queue().equals("mail.invoices.queue") ? each.deadLetterOn(AddressUnknown.class) : each;
        }

        @Bean
        Projection customerNames(JdbcClient jdbc) {
            return Projection.named("customer-names")
                    .on(
                            CustomerRegistered.class,
                            (event, tx) -> jdbc.sql("insert into customer_name values (?, ?)")
                                    .params(
                                            event.data().customerId(),
                                            event.data().name())
                                    .update());
        }

        @Bean
        Recurring cleanup(@Value("${cleanup.cron}") String cron) {
            return Recurring.of(
                    "cleanup",
                    cron,
                    ZoneId.of("UTC"),
                    CleanupDue.class,
                    tick -> new CleanupDue(tick.minusDays(30).toInstant()));
        }
    }

    /** Spring's scan skips the classes within a test, so this one is within them. */
    static class GuidesTest extends Frame {

        @Test
        void each_bean_and_method_does_its_work() {
            sql("""
            create table users (id uuid, name text); create table accounts (id uuid); create table parcel (id uuid, product text);
            create table customer (id uuid, name text); create table greeting (id text, correlation text);
            create table address (customer uuid, city text); create table label (customer uuid, city text);
            create table customer_name (id uuid, name text); create table score (customer text primary key, points bigint)""");
            var context = run(
                    Application.class,
                    "cleanup.cron=0 0 3 * * *",
                    "tidings.subscriptions[shipping.addresses].ordered=block");
            var methods = context.getBean(Methods.class);
            methods.prices.put("tea", 3);
            var zoe = new CustomerRegistered(UUID.randomUUID(), "Zoe");

            context.getBean(Users.class).register(UUID.randomUUID(), "Ada");
            context.getBean(Customers.class).register("Ada");
            context.getBean(Moves.Customers.class)
                    .move(
                            methods.jdbc
                                    .sql("select id from customer")
                                    .query(UUID.class)
                                    .single(),
                            "Paris");
            publish(
                    new OrderPlaced(UUID.randomUUID(), "lamp"),
                    new OrderCompleted("7"),
                    new PriceChanged("tea"),
                    new ShipLost("Vasa"),
                    new PointsEarned("ada", 2),
                    new PointsEarned("ada", 3));
            tidings.events().append(StreamId.of("customer", "zoe"), ExpectedVersion.any(), List.of(zoe));
            nest(context.getBean(PlatformTransactionManager.class), context.getBean(Publisher.class), seen::add);

            expectRows("select count(*) from users join accounts using (id)", 1L);
            expectRows("select count(*) > 0 from greeting", true);
            expectRows("select city from label", "Paris");
            expectRows("select product from parcel", "lamp");
            expectRows("select points from score", 5L);
            expectRows("select name from customer_name", "Zoe");
            expectRows("select name from " + schema + ".recurrence", "cleanup");
            await().until(methods.prices::isEmpty);
            await().untilAsserted(() -> assertThat(methods.origins)
                    .contains("unknown", "booked 7", "audited user.created", "forwarded Argo"));
            assertThat(methods.origins).doesNotContain("forwarded Vasa");
        }
    }

    private static void nest(PlatformTransactionManager transactionManager, Publisher publisher, Mapper mapper) {
        var transaction = new TransactionTemplate(transactionManager);
        transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        transaction.executeWithoutResult(outer -> {
            mapper.insert("Argo");
            publisher.publish(new LogWritten("Argo"));
            transaction.executeWithoutResult(nested -> {
                mapper.insert("Vasa");
                publisher.publish(new LogWritten("Vasa"));
                nested.setRollbackOnly();
            });
        });
    }
}
