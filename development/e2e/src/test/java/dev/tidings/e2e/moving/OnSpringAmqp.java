package dev.tidings.e2e.moving;

import com.acme.Customer;
import com.acme.Gift;
import com.acme.Invoice;
import com.acme.Order;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.amqp.core.Binding;
import org.springframework.amqp.core.Declarable;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.DirectExchange;
import org.springframework.amqp.core.Exchange;
import org.springframework.amqp.core.FanoutExchange;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.core.TopicExchange;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.stereotype.Component;

/** The three services on Spring AMQP. They know nothing of Tidings. */
final class OnSpringAmqp {

    static final String NAME = "Spring AMQP";

    private static final Exchange CUSTOMERS = new TopicExchange("customers");
    private static final Exchange ORDERS = new DirectExchange("orders");
    private static final Exchange BILLING = new FanoutExchange("billing");

    private OnSpringAmqp() {}

    static ConfigurableApplicationContext start(String service, URI broker, Books books) {
        var context = new AnnotationConfigApplicationContext();
        context.registerBean(Books.class, () -> books);
        context.registerBean(CachingConnectionFactory.class, () -> new CachingConnectionFactory(broker));
        var topology = switch (service) {
            case "customers" -> {
                context.register(Customers.class);
                yield topology(CUSTOMERS, BILLING, "customers.invoices", "");
            }
            case "orders" -> {
                context.register(Orders.class);
                yield topology(ORDERS, CUSTOMERS, "orders.customers", "customer.*");
            }
            default -> {
                context.register(Billing.class);
                yield topology(BILLING, ORDERS, "billing.orders", "placed", "gift");
            }
        };
        context.registerBean(Declarables.class, () -> topology);
        context.register(Amqp.class);
        context.refresh();
        return context;
    }

    /** A classic queue, whose rejected messages go through a dead-letter exchange to {@code <queue>.dlq}. */
    private static Declarables topology(Exchange own, Exchange from, String queue, String... keys) {
        var dead = new DirectExchange("dead-letters");
        var all = new ArrayList<Declarable>(List.of(own, from, dead));
        all.add(QueueBuilder.durable(queue)
                .deadLetterExchange(dead.getName())
                .deadLetterRoutingKey(queue)
                .build());
        all.add(QueueBuilder.durable(queue + ".dlq").build());
        all.add(new Binding(queue + ".dlq", Binding.DestinationType.QUEUE, dead.getName(), queue, Map.of()));
        for (var key : keys) all.add(new Binding(queue, Binding.DestinationType.QUEUE, from.getName(), key, Map.of()));
        return new Declarables(all);
    }

    @EnableRabbit
    @Configuration(proxyBeanMethods = false)
    static class Amqp {

        @Bean
        MessageConverter converter() {
            var converter = new JacksonJsonMessageConverter("com.acme");
            converter.setCreateMessageIds(true);
            return converter;
        }

        @Bean
        RabbitAdmin admin(ConnectionFactory connections) {
            return new RabbitAdmin(connections);
        }

        @Bean
        RabbitTemplate template(ConnectionFactory connections, MessageConverter converter) {
            var template = new RabbitTemplate(connections);
            template.setMessageConverter(converter);
            return template;
        }

        @Bean
        SimpleRabbitListenerContainerFactory rabbitListenerContainerFactory(
                ConnectionFactory connections, MessageConverter converter) {
            var factory = new SimpleRabbitListenerContainerFactory();
            factory.setConnectionFactory(connections);
            factory.setMessageConverter(converter);
            factory.setDefaultRequeueRejected(false);
            return factory;
        }
    }

    @Component
    record Customers(Books books, RabbitTemplate rabbit) implements Desk {

        @Override
        public void register(long id, String email, Instant since) {
            rabbit.convertAndSend("customers", "customer.created", new Customer(id, email, since));
        }

        @RabbitListener(queues = "customers.invoices")
        void on(Invoice invoice) {
            books.note("invoice", invoice.customerId(), invoice.total());
        }
    }

    // snippet: orders-on-spring-amqp
    @Component
    record Orders(Books books, RabbitTemplate rabbit) {

        @RabbitListener(queues = "orders.customers")
        void on(Customer customer) {
            books.note("customer", customer.id(), customer.email(), customer.since());
            rabbit.convertAndSend("orders", "gift", new Gift(customer.id(), customer.email()));
            rabbit.convertAndSend("orders", "placed", new Order(customer.id(), new BigDecimal("9.90")));
        }
    }
    // end

    @Component
    @RabbitListener(queues = "billing.orders")
    record Billing(Books books, RabbitTemplate rabbit) {

        @RabbitHandler
        void on(Gift gift) {
            books.note("gift", gift.customerId(), gift.email());
        }

        @RabbitHandler
        void on(Order order) {
            books.note("order", order.customerId(), order.total());
            rabbit.convertAndSend("billing", "sent", new Invoice(order.customerId(), order.total()));
        }
    }
}
