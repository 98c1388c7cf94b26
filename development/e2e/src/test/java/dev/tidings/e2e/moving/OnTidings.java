package dev.tidings.e2e.moving;

import dev.tidings.BinaryMode;
import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Tidings;
import dev.tidings.e2e.kafka.SharedKafka;
import dev.tidings.embedded.EmbeddedDatabase;
import dev.tidings.spring.Subscribe;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The same three services on Tidings. Their settings are in the resources {@code moving/<service>.yaml}. */
final class OnTidings {

    static final String NAME = "Tidings";

    private OnTidings() {}

    static ConfigurableApplicationContext start(
            String service, URI broker, EmbeddedDatabase database, Function<JdbcClient, Books> books) {
        Class<?> handlers = switch (service) {
            case "customers" -> Customers.class;
            case "orders" -> WithOwnClasses.Orders.class;
            default -> Billing.class;
        };
        return application(service, database, books)
                .sources(handlers)
                .run(
                        "--spring.config.location=classpath:moving/" + service + ".yaml",
                        "--tidings.scan-packages="
                                + (service.equals("orders") ? "com.acme" : OnTidings.class.getPackageName()),
                        "--tidings.broker.uri=" + broker);
    }

    static ConfigurableApplicationContext startOnKafka(
            EmbeddedDatabase database, Function<JdbcClient, Books> books, Class<?>... beans) {
        return application("orders", database, books)
                .sources(beans)
                .run(
                        "--spring.config.location=classpath:moving/orders-on-kafka.yaml",
                        "--tidings.scan-packages=com.acme",
                        "--tidings.subscriptions.orders.retry.initial=50ms",
                        "--spring.kafka.bootstrap-servers=" + SharedKafka.servers());
    }

    static SpringApplicationBuilder application(
            String service, EmbeddedDatabase database, Function<JdbcClient, Books> books) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .initializers((GenericApplicationContext context) ->
                        context.registerBean(Books.class, () -> books.apply(context.getBean(JdbcClient.class))))
                .properties(
                        "spring.application.name=" + service,
                        "management.otlp.metrics.export.enabled=false",
                        "management.tracing.export.enabled=false",
                        "management.logging.export.enabled=false",
                        "spring.flyway.enabled=false",
                        "spring.datasource.url=" + database.jdbcUrl(),
                        "spring.datasource.username=" + database.user(),
                        "spring.datasource.password=" + database.password(),
                        "tidings.store.schema=" + service);
    }

    @EnableAutoConfiguration
    @Configuration(proxyBeanMethods = false)
    static class Application {}

    @EventType(value = "customer.created", exchange = "customers")
    @BinaryMode(headers = "__TypeId__=com.acme.Customer")
    record Customer(long id, String email, Instant since) {}

    @EventType(value = "order.placed", exchange = "orders", routingKey = "placed")
    @BinaryMode(headers = "__TypeId__=com.acme.Order")
    record Order(long customerId, BigDecimal total) {}

    @EventType(value = "order.gift-added", exchange = "orders", routingKey = "gift")
    @BinaryMode(headers = "__TypeId__=com.acme.Gift")
    record Gift(long customerId, String email) {}

    /** A listener with one parameter type needs no header. */
    @EventType(value = "invoice.sent", exchange = "billing", routingKey = "sent")
    @BinaryMode
    record Invoice(long customerId, BigDecimal total) {}

    @Component
    static class Customers implements Desk {

        private final Books books;
        private final ObjectProvider<Tidings> tidings;

        Customers(Books books, ObjectProvider<Tidings> tidings) {
            this.books = books;
            this.tidings = tidings;
        }

        /** Every tenth customer takes the way through the schedule. */
        @Override
        public void register(long id, String email, Instant since) {
            var customer = new Customer(id, email, since);
            tidings.getObject().inTransaction(tx -> {
                if (id % 10 == 1) tx.schedule(Duration.ofMillis(1), customer);
                else tx.publish(customer);
            });
        }

        @Subscribe(queue = "customers.invoices")
        void on(Invoice invoice) {
            books.note("invoice", invoice.customerId(), invoice.total());
        }
    }

    @Component
    record Billing(Books books, Publisher publisher) {

        @Subscribe(queue = "billing.orders")
        void on(Gift gift) {
            books.note("gift", gift.customerId(), gift.email());
        }

        @Subscribe(queue = "billing.orders")
        void on(Order order) {
            books.note("order", order.customerId(), order.total());
            publisher.publish(new Invoice(order.customerId(), order.total()));
        }
    }
}
