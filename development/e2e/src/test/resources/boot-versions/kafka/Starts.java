package org.example;

import dev.tidings.Tidings;
import dev.tidings.spring.TidingsAutoConfiguration;
import java.util.List;
import org.example.orders.Orders;
import org.example.orders.OrdersTest;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaConnectionDetails;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** Starts several applications on Kafka in one JVM. The last one stays. */
public class Starts {

    public static void main(String[] arguments) throws Exception {
        try (var context = new SpringApplicationBuilder(WithDetails.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--tidings.console.enabled=false",
                        "--spring.kafka.bootstrap-servers=",
                        "--spring.kafka.ssl.bundle=",
                        "--spring.kafka.security.protocol=PLAINTEXT")) {
            System.out.println("With connection details: " + context.getBean(Tidings.class).status());
        }
        OrdersTest.run();
        SpringApplication.run(Orders.class);
        System.out.println("Orders are open");
    }

    @ImportAutoConfiguration({TidingsAutoConfiguration.class, SslAutoConfiguration.class})
    static class WithDetails {

        @Bean
        KafkaConnectionDetails details(SslBundles bundles) {
            return new KafkaConnectionDetails() {
                @Override
                public List<String> getBootstrapServers() {
                    return List.of(System.getProperty("spring.kafka.bootstrap-servers"));
                }

                @Override
                public SslBundle getSslBundle() {
                    return bundles.getBundle("kafka");
                }

                @Override
                public String getSecurityProtocol() {
                    return "SASL_SSL";
                }
            };
        }
    }
}
