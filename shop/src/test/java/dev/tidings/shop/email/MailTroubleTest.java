package dev.tidings.shop.email;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.spring.test.TestMessages;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Mails that cannot be sent at once. */
@EmailServiceTest
@Tag("faults")
class MailTroubleTest {

    /** Counts transactions that have been idle for longer than a moment. */
    private static final String HELD = """
        select count(*) from pg_stat_activity
         where state = 'idle in transaction' and clock_timestamp() - state_change > interval '300 ms'""";

    @Autowired
    TestMessages messages;

    @Autowired
    FickleMailServer server;

    private final UserCreated ada = new UserCreated(UUID.randomUUID(), "ada@example.org", "Ada");

    @BeforeEach
    @AfterEach
    void resetMailServer() {
        server.reset();
    }

    @Test
    void a_rejected_mail_is_parked() {
        server.answerNext("550 5.1.1 no such mailbox");
        messages.deliver(ada);

        assertThatThrownBy(messages::awaitHandled)
                .hasMessageContaining("dead letter")
                .hasCauseInstanceOf(MailRefused.class);
        assertThat(server.attempts()).isOne();
    }

    @Test
    void a_deferred_mail_is_retried() {
        server.answerNext("451 4.3.0 not now");
        messages.deliver(ada);
        assertThatThrownBy(messages::awaitHandled).hasCauseInstanceOf(MailNotSent.class);

        messages.makeDue();

        assertThat(messages.published(EmailSent.class)).hasSize(1);
    }

    @Test
    void no_transaction_stays_open_while_a_mail_is_sent(@Autowired JdbcClient jdbc) {
        messages.deliver(ada);
        messages.awaitHandled();
        server.hold();

        messages.deliver(orderOf(ada.userId()));
        await().until(() -> server.attempts() == 2);
        await().during(Duration.ofSeconds(1))
                .until(() -> jdbc.sql(HELD).query(Long.class).single() == 0);

        server.release();
        assertThat(messages.published(EmailSent.class)).hasSize(2);
    }

    @Test
    void orders_of_unknown_customers_do_not_block_other_mails() {
        for (int i = 0; i < 25; i++) messages.deliver(orderOf(UUID.randomUUID()));
        assertThatThrownBy(messages::awaitHandled)
                .hasMessageContaining("waits for makeDue()")
                .hasCauseInstanceOf(UnknownRecipient.class);

        messages.deliver(ada);
        messages.awaitHandled();
        messages.deliver(orderOf(ada.userId()));

        assertThat(messages.published(EmailSent.class))
                .extracting(EmailSent::type)
                .containsExactly("welcome", "order-confirmed");
        assertThat(server.taken()).isEqualTo(2);
    }

    private static OrderConfirmed orderOf(UUID customer) {
        return new OrderConfirmed(UUID.randomUUID(), customer, 100);
    }
}
