package org.example.kafka.billing;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.example.kafka.crm.Account;
import org.example.kafka.crm.Crm;
import org.example.kafka.crm.Customer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** Billing and the CRM on one broker. */
@SpringBootTest
@EmbeddedKafka(
        topics = {"customers", "accounts"},
        partitions = 1)
@TestPropertySource("/crm.properties")
@DirtiesContext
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
        crm.remove("bob"); // must not hold up the next record of its key
        crm.create(new Customer("bob", "bob@example.org"));
        assertThat(crm.accounts().poll(2, MINUTES)).isEqualTo(new Account("bob", 2));
    }
}
