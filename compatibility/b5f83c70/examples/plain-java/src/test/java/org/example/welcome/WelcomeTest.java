package org.example.welcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.deadletter.UnhandledFilter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WelcomeTest {

    @Test
    void each_registered_user_gets_a_mail_or_becomes_a_dead_letter(@TempDir Path data) {
        var mails = new CopyOnWriteArrayList<String>();
        try (var servers = new Servers(data);
                var emails = new EmailService(servers.broker(), servers.database(), mails::add);
                var users = new UserService(servers.broker(), servers.database())) {
            emails.start(); // first, because it creates the queue
            users.start();

            users.register("ada@example.org");
            assertThatThrownBy(() -> users.register("ada@example.org")).hasStackTraceContaining("duplicate key");
            users.register("no address");
            users.register("bob@example.org");

            await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
                assertThat(mails).containsExactlyInAnyOrder("ada@example.org", "bob@example.org");
                assertThat(emails.deadLetters().count(UnhandledFilter.ALL)).isEqualTo(1);
            });
        }
    }
}
