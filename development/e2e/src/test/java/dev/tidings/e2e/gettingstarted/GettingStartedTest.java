package dev.tidings.e2e.gettingstarted;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** The program of docs/guide/getting-started.md does what the page says. */
@Tag("release-examples")
class GettingStartedTest extends WelcomePageTest {

    @Test
    void the_first_program_sends_one_mail_and_parks_the_other() {
        var dataSource = new PGSimpleDataSource();
        dataSource.setUrl(database.jdbcUrl());
        dataSource.setUser(database.user());
        dataSource.setPassword(database.password());
        try (var emails = Welcome.emailService(broker.uri(), dataSource);
                var users = Welcome.userService(broker.uri(), dataSource)) {
            emails.start();
            users.start();
            Welcome.register(users, "Ada", "ada@example.org");
            Welcome.register(users, "Bob", "no address");

            awaitOneDeadLetter(emails);
        }
    }
}
