package dev.tidings.spring.test.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import dev.tidings.spring.test.club.Club.*;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Examples of docs/guide/testing.md. They are nested, because such a class inherits the annotation. */
@SpringBootTest
@AutoConfigureTidings
class PassingTimeTest {

    @Autowired
    TestMessages messages;

    final UUID ada = UUID.randomUUID();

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
