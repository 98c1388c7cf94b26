package com.acme;

import java.io.IOException;
import org.springframework.amqp.rabbit.annotation.Exchange;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.QueueBinding;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.converter.Jackson2JsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** Reads both types from one queue, so it needs the header {@code __TypeId__}. */
@EnableAutoConfiguration
@RabbitListener(bindings = {
    @QueueBinding(value = @Queue("billing"), exchange = @Exchange("orders"), key = "placed"),
    @QueueBinding(value = @Queue("billing"), exchange = @Exchange("invoices"), key = "sent")
})
public class OnSpringAmqp {

    public static void main(String[] arguments) throws IOException {
        var rabbit = SpringApplication.run(OnSpringAmqp.class, arguments).getBean(RabbitTemplate.class);
        System.in.read(); // the test's signal
        rabbit.convertAndSend("orders", "placed", Samples.order("old"));
        rabbit.convertAndSend("invoices", "sent", Samples.invoice("old"));
    }

    @Bean
    static MessageConverter converter() {
        return new Jackson2JsonMessageConverter("com.acme");
    }

    @RabbitHandler
    void on(Order order) {
        Samples.report(order);
    }

    @RabbitHandler
    void on(Invoice invoice) {
        Samples.report(invoice);
    }
}
