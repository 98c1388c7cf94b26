package dev.tidings.spring.test.club;

import dev.tidings.Transaction;
import dev.tidings.spring.Subscribe;
import dev.tidings.spring.test.club.Club.TrialEnded;
import dev.tidings.spring.test.club.Club.UserCreated;
import dev.tidings.spring.test.club.Club.WelcomeSent;
import java.time.Duration;
import org.springframework.stereotype.Component;

@Component
class Welcomes {

    static final String QUEUE = "club.welcome.queue";

    private final MailServer mailServer;

    Welcomes(MailServer mailServer) {
        this.mailServer = mailServer;
    }

    @Subscribe(queue = QUEUE)
    void welcome(UserCreated user, Transaction tx) {
        mailServer.send(user.name());
        tx.publish(new WelcomeSent(user.userId()));
        tx.schedule(Duration.ofDays(30), new TrialEnded(user.userId()));
    }
}
