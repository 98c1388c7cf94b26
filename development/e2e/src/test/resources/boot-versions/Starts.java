package org.example;

import dev.tidings.BrokerStatus;
import dev.tidings.Tidings;
import dev.tidings.spring.TidingsAutoConfiguration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.example.orders.Orders;
import org.example.orders.OrdersTest;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.amqp.RabbitConnectionDetails;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;

/** Starts several applications in one JVM, because loading the classes takes most of the time. The last one stays. */
public class Starts {

    public static void main(String[] arguments) throws Exception {
        try (var context = new SpringApplicationBuilder(WithDetails.class)
                .web(WebApplicationType.NONE)
                .run("--tidings.console.enabled=false")) {
            var tidings = context.getBean(Tidings.class);
            while (!(tidings.status() instanceof BrokerStatus.Connected)) Thread.sleep(20);
            System.out.println("With connection details: " + tidings.status());
        }
        failing("--spring.datasource.password=wrong");
        OrdersTest.run();
        SpringApplication.run(Orders.class);
        System.out.println("Orders are open");
    }

    private static void failing(String argument) {
        try {
            SpringApplication.run(Orders.class, argument).close();
        } catch (RuntimeException expected) {
            // Boot has printed the analysis.
        }
    }

    @ImportAutoConfiguration(TidingsAutoConfiguration.class)
    static class WithDetails {

        /** Its first password is outdated. */
        @Bean
        RabbitConnectionDetails details(
                @Value("${spring.rabbitmq.port}") int port, @Value("${spring.rabbitmq.virtual-host}") String vhost) {
            var calls = new AtomicInteger();
            return new RabbitConnectionDetails() {
                @Override
                public List<Address> getAddresses() {
                    return List.of(new Address("127.0.0.1", port));
                }

                @Override
                public String getVirtualHost() {
                    return vhost;
                }

                @Override
                public String getPassword() {
                    return calls.getAndIncrement() == 0 ? "outdated" : "guest";
                }
            };
        }
    }
}
