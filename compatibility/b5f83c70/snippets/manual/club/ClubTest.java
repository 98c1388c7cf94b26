package manual.club;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Transaction;
import dev.tidings.saga.Saga;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The guide to testing a service. */
@SpringBootTest(properties = "tidings.store.schema=club")
@AutoConfigureTidings
class ClubTest {

    @EventType("user.created")
    record UserCreated(@Subject UUID userId, String name) {}

    @EventType("club.welcome-sent")
    record WelcomeSent(@Subject UUID userId) {}

    @EventType("club.trial-ended")
    record TrialEnded(@Subject UUID userId) {}

    @EventType("club.renewal-asked")
    record RenewalAsked(@Subject UUID memberId) {}

    @EventType("club.renewed")
    record Renewed(@Subject UUID memberId) {}

    @CommandType("bank.charge-fee")
    record ChargeFee(@Subject UUID memberId) implements Command<Charged> {}

    @ReplyType("bank.charged")
    record Charged() {}

    static class MailServer {

        static class Down extends RuntimeException {}

        private volatile boolean isDown;

        void stop() {
            isDown = true;
        }

        void start() {
            isDown = false;
        }

        @Subscribe(queue = "club.welcome.queue")
        void welcome(UserCreated user, Transaction tx) {
            if (isDown) throw new Down();
            tx.publish(new WelcomeSent(user.userId()));
            tx.schedule(Duration.ofDays(30), new TrialEnded(user.userId()));
        }
    }

    @SpringBootApplication
    @Import(MailServer.class)
    static class Club {

        @Bean
        Saga<RenewalAsked> renewal() {
            return Saga.named("renewal", 1, RenewalAsked.class)
                    .startedBy(RenewalAsked.class, RenewalAsked::memberId, asked -> asked)
                    .step(
                            "fee",
                            ChargeFee.class,
                            state -> new ChargeFee(state.memberId()),
                            step -> step.timeout(ofHours(10))
                                    .retry(Backoff.fixed(ofMinutes(1)).attempts(5))
                                    .readOnly())
                    .completedBy(Renewed.class, state -> new Renewed(state.memberId()));
        }
    }

    @Autowired
    TestMessages messages;

    final UUID ada = UUID.randomUUID();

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

    @Test
    void a_silent_bank_is_asked_again() {
        messages.deliver(new RenewalAsked(ada));

        messages.makeDue(); // the step times out
        messages.makeDue(); // the pause before its next attempt ends
        assertThat(messages.published(ChargeFee.class)).hasSize(2);

        messages.reply(new ChargeFee(ada), new Charged());
        assertThat(messages.published(Renewed.class)).containsExactly(new Renewed(ada));
    }
}
