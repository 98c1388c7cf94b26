package dev.tidings.spring.test.club;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.spring.test.AutoConfigureTidings;
import dev.tidings.spring.test.TestMessages;
import dev.tidings.spring.test.club.Club.TrialEnded;
import dev.tidings.spring.test.club.Club.UserCreated;
import dev.tidings.spring.test.club.Club.WelcomeSent;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestContextManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Two test classes with different contexts on one database, run as JUnit runs them. */
@Tag("faults")
class CachedContextsTest {

    static class Case {

        @Autowired
        TestMessages messages;

        @Autowired
        MailServer mail;

        public void test() {}
    }

    @SpringBootTest
    @AutoConfigureTidings
    static class Whole extends Case {}

    @JdbcTest
    @AutoConfigureTidings
    @Import({Welcomes.class, MailServer.class})
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    static class Slice extends Case {}

    /** The third turn is that of a context which Spring has paused and started again. */
    @Test
    void each_context_gets_all_of_its_events_retries_and_scheduled_messages() throws Exception {
        for (var each : new Case[] {new Whole(), new Slice(), new Whole(), new Slice()})
            run(each, test -> {
                test.mail.reset();
                test.mail.stop();
                for (int i = 0; i < 20; i++) test.messages.deliver(new UserCreated(UUID.randomUUID(), "user " + i));
                assertThatThrownBy(test.messages::awaitHandled).hasCauseInstanceOf(MailServer.Down.class);
                test.mail.start();

                test.messages.makeDue();
                test.messages.makeDue();

                assertThat(test.mail.attempts()).hasSize(40);
                assertThat(test.messages.published(WelcomeSent.class)).hasSize(20);
                assertThat(test.messages.published(TrialEnded.class)).hasSize(20);
            });
    }

    private static void run(Case instance, Consumer<Case> test) throws Exception {
        var method = Case.class.getMethod("test");
        var spring = new TestContextManager(instance.getClass());
        spring.beforeTestClass();
        spring.prepareTestInstance(instance);
        spring.beforeTestMethod(instance, method);
        try {
            test.accept(instance);
        } finally {
            spring.afterTestMethod(instance, method, null);
            spring.afterTestClass();
        }
    }
}
