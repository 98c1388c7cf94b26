package com.acme;

import dev.tidings.Publisher;
import dev.tidings.spring.Subscribe;
import java.io.IOException;
import org.springframework.amqp.core.Binding;
import org.springframework.amqp.core.Binding.DestinationType;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.DirectExchange;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.support.converter.Jackson2JsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.transaction.support.TransactionTemplate;

/** The profile says where this service has moved from: "amqp" or "stream". */
@EnableAutoConfiguration
public class OnTidings {

    public static void main(String[] arguments) throws IOException {
        var context = SpringApplication.run(OnTidings.class, arguments);
        var publisher = context.getBean(Publisher.class);
        System.in.read(); // the test's signal
        context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            publisher.publish(Samples.order("new"));
            publisher.publish(Samples.invoice("new"));
        });
    }

    @Subscribe(queue = "orders.orders")
    void on(Order order) {
        Samples.report(order);
    }

    @Subscribe(queue = "invoices.orders")
    void on(Invoice invoice) {
        Samples.report(invoice);
    }

    @Bean
    Queue orders() {
        return new Queue("orders.orders");
    }

    @Bean
    Queue invoices() {
        return new Queue("invoices.orders");
    }

    @Bean
    @Profile("amqp")
    Declarables routes() {
        return new Declarables(
                new DirectExchange("orders"),
                new DirectExchange("invoices"),
                new Binding("orders.orders", DestinationType.QUEUE, "orders", "placed", null),
                new Binding("invoices.orders", DestinationType.QUEUE, "invoices", "sent", null));
    }

    @Bean
    @Profile("amqp")
    MessageConverter converter() {
        return new Jackson2JsonMessageConverter("com.acme");
    }
}
