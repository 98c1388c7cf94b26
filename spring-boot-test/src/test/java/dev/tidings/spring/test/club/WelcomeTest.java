package dev.tidings.spring.test.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import dev.tidings.spring.test.club.Club.ChargeFee;
import dev.tidings.spring.test.club.Club.Charged;
import dev.tidings.spring.test.club.Club.RenewalAsked;
import dev.tidings.spring.test.club.Club.Renewed;
import dev.tidings.spring.test.club.Club.TrialEnded;
import dev.tidings.spring.test.club.Club.UserCreated;
import dev.tidings.spring.test.club.Club.WelcomeSent;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

// snippet: spring-test
@SpringBootTest
@AutoConfigureTidings
class WelcomeTest {

    @Autowired
    TestMessages messages;

    final UUID ada = UUID.randomUUID();

    @Test
    void a_new_user_is_welcomed_once() {
        var created = messages.deliver(new UserCreated(ada, "Ada"));
        messages.deliverAgain(created);

        assertThat(messages.published(WelcomeSent.class)).containsExactly(new WelcomeSent(ada));
    }
    // end

    /** More examples of docs/guide/testing.md. */
    @Nested
    class Later {

        // snippet: spring-test-due
        @Test
        void a_mail_is_tried_again(@Autowired MailServer mailServer) {
            mailServer.stop();
            messages.deliver(new UserCreated(ada, "Ada"));
            assertThatThrownBy(messages::awaitHandled).hasCauseInstanceOf(MailServer.Down.class);

            mailServer.start();
            messages.makeDue(); // the second attempt, which schedules TrialEnded in 30 days
            assertThat(messages.published()).containsExactly(new WelcomeSent(ada));

            messages.makeDue();
            assertThat(messages.published()).endsWith(new TrialEnded(ada));
        }
        // end

        // snippet: spring-test-saga
        @Test
        void a_silent_bank_is_asked_again() {
            messages.deliver(new RenewalAsked(ada));

            messages.makeDue(); // the step times out
            messages.makeDue(); // the pause before its next attempt ends
            assertThat(messages.published(ChargeFee.class)).hasSize(2);

            messages.reply(new ChargeFee(ada), new Charged());
            assertThat(messages.published(Renewed.class)).containsExactly(new Renewed(ada));
        }
        // end
    }
}
