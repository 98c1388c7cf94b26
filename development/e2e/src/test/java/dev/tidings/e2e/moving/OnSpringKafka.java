package dev.tidings.e2e.moving;

import com.acme.Customer;
import com.acme.Gift;
import com.acme.Order;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.support.serializer.JacksonJsonDeserializer;
import org.springframework.kafka.support.serializer.JacksonJsonSerializer;
import org.springframework.stereotype.Component;

/** Three services on Spring Kafka. They know nothing of Tidings. */
final class OnSpringKafka {

    static final String NAME = "Spring Kafka";

    private OnSpringKafka() {}

    static ConfigurableApplicationContext start(Class<?> service, Books books) {
        return start(service, books, SharedTopic.settings());
    }

    static ConfigurableApplicationContext start(Class<?> service, Books books, Map<String, Object> settings) {
        var context = new AnnotationConfigApplicationContext();
        context.registerBean(Books.class, () -> books);
        context.registerBean(Connection.class, () -> new Connection(settings));
        context.register(Clients.class, service);
        context.refresh();
        return context;
    }

    record Connection(Map<String, Object> settings) {}

    @EnableKafka
    @Configuration(proxyBeanMethods = false)
    static class Clients {

        @Bean
        ProducerFactory<String, Object> producers(Connection connection) {
            return new DefaultKafkaProducerFactory<>(
                    connection.settings(), new StringSerializer(), new JacksonJsonSerializer<>());
        }

        @Bean
        KafkaTemplate<String, Object> template(ProducerFactory<String, Object> producers) {
            return new KafkaTemplate<>(producers);
        }

        @Bean
        ConcurrentKafkaListenerContainerFactory<String, Object> kafkaListenerContainerFactory(Connection connection) {
            var settings = new HashMap<>(connection.settings());
            settings.put("auto.offset.reset", "earliest");
            var listeners = new ConcurrentKafkaListenerContainerFactory<String, Object>();
            listeners.setConsumerFactory(new DefaultKafkaConsumerFactory<>(
                    settings, new StringDeserializer(), new JacksonJsonDeserializer<>().trustedPackages("com.acme")));
            return listeners;
        }
    }

    @Component
    record Customers(KafkaTemplate<String, Object> kafka) implements Desk {

        /** The topic also has a class that the order service ignores. */
        @Override
        public void register(long id, String email, Instant since) {
            if (id % 10 == 0)
                kafka.send("customers", Long.toString(id), new Order(id, BigDecimal.ONE))
                        .join();
            kafka.send("customers", Long.toString(id), new Customer(id, email, since))
                    .join();
        }
    }

    // snippet: orders-on-spring-kafka
    @Component
    @KafkaListener(topics = "customers", groupId = "orders")
    record Orders(Books books, KafkaTemplate<String, Object> kafka) {

        @KafkaHandler
        void on(Customer customer) {
            books.note("customer", customer.id(), customer.email(), customer.since());
            var gift = new Gift(customer.id(), customer.email());
            kafka.send("gifts", Long.toString(customer.id()), gift).join();
        }

        @KafkaHandler(isDefault = true)
        void ignore(Object other) {}
    }
    // end

    @Component
    record Billing(Books books) {

        @KafkaListener(topics = "gifts", groupId = "billing")
        void on(Gift gift) {
            books.note("invoice", gift.customerId(), gift.email());
        }
    }
}
