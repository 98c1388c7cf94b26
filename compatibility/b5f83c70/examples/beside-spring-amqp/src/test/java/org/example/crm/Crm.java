package org.example.crm;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.amqp.core.BindingBuilder;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.DirectExchange;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Stands for another team's service on Spring AMQP. It knows nothing of Tidings. */
@Configuration(proxyBeanMethods = false)
@EnableRabbit
public class Crm {

    private final BlockingQueue<Account> accounts = new LinkedBlockingQueue<>();
    private final JacksonJsonMessageConverter json = new JacksonJsonMessageConverter("org.example.crm");
    private final RabbitTemplate template;

    Crm(ConnectionFactory connections) {
        template = new RabbitTemplate(connections);
        template.setMessageConverter(json);
    }

    public void create(Customer customer) {
        template.convertAndSend("crm", "created", customer);
    }

    @RabbitListener(queues = "crm.accounts")
    void on(Account account) {
        accounts.add(account);
    }

    /** Returns the accounts that the CRM has heard of. */
    public BlockingQueue<Account> accounts() {
        return accounts;
    }

    @Bean
    Declarables topology() {
        var crm = new DirectExchange("crm");
        var billing = new DirectExchange("billing");
        var customers = new Queue("billing.customers");
        var opened = new Queue("crm.accounts");
        return new Declarables(
                crm,
                billing,
                customers,
                opened,
                BindingBuilder.bind(customers).to(crm).with("created"),
                BindingBuilder.bind(opened).to(billing).with("opened"));
    }

    /** Declares at once, so that the queues exist before billing starts. */
    @Bean(initMethod = "initialize")
    RabbitAdmin admin(ConnectionFactory connections) {
        return new RabbitAdmin(connections);
    }

    @Bean
    SimpleRabbitListenerContainerFactory rabbitListenerContainerFactory(ConnectionFactory connections) {
        var listeners = new SimpleRabbitListenerContainerFactory();
        listeners.setConnectionFactory(connections);
        listeners.setMessageConverter(json);
        return listeners;
    }
}
