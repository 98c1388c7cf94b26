package org.example.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.awaitility.Awaitility;
import org.example.events.BookLent;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;

@SpringBootTest
@AutoConfigureTidings
@Import(TestDatabase.class)
class LibraryTest {

    @Autowired
    Loans loans;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    TestMessages messages;

    @BeforeAll
    static void allowForSlowMachines() {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
    }

    @Test
    void a_saved_loan_is_announced_and_handled_once() {
        var loan = Loan.of("978-0", "ada", Date.from(Instant.now()));
        loans.save(loan);
        loans.save(loan);
        loans.save(Loan.of("978-1", "bob", null));

        assertThat(messages.published(BookLent.class))
                .extracting(BookLent::getIsbn)
                .containsExactly("978-0", "978-1");
        assertThat(jdbc.sql("select isbn from reminder").query().singleColumn()).containsExactly("978-0");
    }

    @Test
    void a_loan_that_the_database_refuses_is_not_announced() {
        assertThatThrownBy(() -> loans.save(Loan.of("978-2", "", null))).hasStackTraceContaining("check constraint");

        assertThat(messages.published()).isEmpty();
    }
}
