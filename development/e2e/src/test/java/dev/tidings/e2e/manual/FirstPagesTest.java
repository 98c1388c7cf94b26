package dev.tidings.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.Tidings;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.fixtures.SharedPrograms;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.SubscriptionCustomizer;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Tag("release-examples")
class FirstPagesTest {

    private static EmbeddedDatabase database;
    private static ConfigurableApplicationContext application;
    private static JdbcClient sql;

    // snippet: readme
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
    // end

    // snippet: order-publisher
    @EventType("customer.moved")
    record CustomerMoved(@Subject UUID customerId, String city) {}

    @Service
    static class Customers {
        private final JdbcClient jdbc;
        private final Publisher publisher;

        Customers(JdbcClient jdbc, Publisher publisher) {
            this.jdbc = jdbc;
            this.publisher = publisher;
        }

        @Transactional
        public void move(UUID id, String city) {
            jdbc.sql("insert into address (customer, city) values (?, ?)")
                    .params(id, city)
                    .update();
            publisher.publish(new CustomerMoved(id, city));
        }
    }
    // end

    @Component
    record Labels(JdbcClient jdbc) {

        @Subscribe(queue = "shipping.addresses")
        void print(CustomerMoved moved) {
            jdbc.sql("insert into label (customer, city) values (?, ?)")
                    .params(moved.customerId(), moved.city())
                    .update();
        }
    }

    // snippet: first-handler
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
    // end

    static class AddressUnknown extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    static class Mails {
        @Subscribe(queue = "mail.invoices.queue")
        void send(UserCreated user) {
            throw new AddressUnknown();
        }
    }

    @EnableAutoConfiguration
    @Import({Users.class, Accounts.class, Customers.class, Labels.class, Parcels.class, Mails.class})
    static class Application {

        // snippet: dead-letter-customizer
        @Bean
        SubscriptionCustomizer noRetryForBadAddresses() {
            return each -> each.queue().equals("mail.invoices.queue") ? each.deadLetterOn(AddressUnknown.class) : each;
        }
        // end
    }

    @BeforeAll
    static void start(@TempDir Path directory) {
        database = EmbeddedDatabase.at(directory)
                .programs(SharedPrograms.POSTGRESQL)
                .port(0)
                .start();
        application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.config.name=none",
                        "--spring.flyway.enabled=false",
                        "--spring.application.name=manual",
                        "--tidings.broker.type=postgres",
                        "--tidings.start-timeout=2m",
                        "--tidings.subscriptions[shipping.addresses].ordered=block",
                        "--spring.datasource.url=" + database.jdbcUrl(),
                        "--spring.datasource.username=" + database.user(),
                        "--spring.datasource.password=" + database.password());
        sql = application.getBean(JdbcClient.class);
        sql.sql("""
            create table users (id uuid, name text); create table accounts (id uuid); create table customer (id uuid);
            create table address (n serial, customer uuid, city text); create table label (n serial, customer uuid, city text);
            create table parcel (id uuid, product text)""").update();
    }

    @AfterAll
    static void stop() {
        application.close();
        database.close();
    }

    @Test
    void a_new_user_gets_an_account_and_a_named_exception_makes_a_dead_letter_at_once() {
        var id = UUID.randomUUID();

        application.getBean(Users.class).register(id, "Ada");

        await().until(() -> texts("select id from accounts").equals(List.of(id.toString())));
        await().until(() -> texts("select attempts from tidings.unhandled where state = 'DEAD'")
                .equals(List.of("1")));
    }

    @Test
    void concurrent_moves_of_one_customer_arrive_in_the_order_of_their_commits() {
        var id = UUID.randomUUID();
        sql.sql("insert into customer values (?)").param(id).update();
        // The numbers of the rows have the order of the inserts. A deferred trigger sees that of the commits.
        sql.sql("""
            create table committed (n serial, city text);
            create function note_commit() returns trigger language plpgsql as $$ begin
                insert into committed (city) values (new.city);
                return null;
            end $$;
            create constraint trigger note_commit after insert on address initially deferred
                for each row execute function note_commit()""").update();
        var customers = application.getBean(Customers.class);

        IntStream.range(0, 50).parallel().forEach(each -> customers.move(id, "city " + each));

        await().until(() -> texts("select city from label").size() == 50);
        assertThat(texts("select city from label order by n"))
                .isEqualTo(texts("select city from committed order by n"));
    }

    @Test
    void an_order_is_packed() {
        application.getBean(Tidings.class).inTransaction(tx -> tx.publish(new OrderPlaced(UUID.randomUUID(), "lamp")));

        await().until(() -> texts("select product from parcel").equals(List.of("lamp")));
    }

    private static List<String> texts(String query) {
        return sql.sql(query)
                .query((row, number) -> String.valueOf(row.getString(1)))
                .list();
    }
}
