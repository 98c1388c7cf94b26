package org.example.billing;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.embedded.EmbeddedBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.example.crm.Account;
import org.example.crm.Crm;
import org.example.crm.Customer;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.DynamicPropertyRegistrar;

/** Billing and the CRM on one broker. */
@SpringBootTest
@Import({TestDatabase.class, Crm.class})
class BesideCrmTest {

    @Autowired
    Crm crm;

    @Test
    void the_crm_gets_one_account_for_each_customer() throws InterruptedException {
        var ada = new Customer("ada", "ada@example.org");
        crm.create(ada);
        assertThat(crm.accounts().poll(2, MINUTES)).isEqualTo(new Account("ada", 1));

        crm.create(ada); // a duplicate
        crm.create(new Customer("bob", "bob@example.org"));
        assertThat(crm.accounts().poll(2, MINUTES)).isEqualTo(new Account("bob", 2));
    }

    @TestConfiguration(proxyBeanMethods = false)
    static class TestBroker {

        @Bean
        EmbeddedBroker embeddedBroker() throws IOException {
            return EmbeddedBroker.at(Files.createTempDirectory(Path.of("target"), "broker"))
                    .port(0)
                    .start();
        }

        @Bean
        DynamicPropertyRegistrar brokerOfBilling(EmbeddedBroker broker) {
            return properties -> properties.add("tidings.broker.uri", broker::uri);
        }

        @Bean
        CachingConnectionFactory brokerOfCrm(EmbeddedBroker broker) {
            return new CachingConnectionFactory(broker.uri());
        }
    }
}
