package manual.plain;

import static org.awaitility.Awaitility.await;

import dev.tidings.deadletter.UnhandledFilter;
import manual.Frame;
import org.junit.jupiter.api.Test;

/** The plain tutorial, on the servers of the frame. */
class WelcomeTest extends Frame {

    @Test
    void ada_gets_her_mail_and_bob_becomes_a_dead_letter() {
        var emails = closing(Welcome.emailService(uri, dataSource));
        var users = closing(Welcome.userService(uri, dataSource));
        emails.start();
        users.start();

        Welcome.register(users, "Ada", "ada@example.org");
        Welcome.register(users, "Bob", "no address");

        expectRows("select count(*) from email_service.inbox", 1L);
        await().until(() ->
                emails.deadLetters().list(UnhandledFilter.ALL, 0, 10).size() == 1);
    }
}
