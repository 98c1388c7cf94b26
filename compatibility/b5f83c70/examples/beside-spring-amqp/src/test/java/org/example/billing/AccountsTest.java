package org.example.billing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

/** Billing alone, without a broker. */
@SpringBootTest
@AutoConfigureTidings
@Import(TestDatabase.class)
class AccountsTest {

    @Autowired
    TestMessages messages;

    @BeforeAll
    static void allowForSlowMachines() {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
    }

    @Test
    void a_new_customer_gets_one_account() {
        var created = messages.deliver(new CustomerCreated("ada", "ada@example.org"));
        messages.deliverAgain(created);

        assertThat(messages.published()).containsExactly(new AccountOpened("ada", 1));
    }
}
