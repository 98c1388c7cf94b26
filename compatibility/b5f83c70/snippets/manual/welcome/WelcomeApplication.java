package manual.welcome;

import dev.tidings.EventType;
import dev.tidings.Publisher;
import dev.tidings.Subject;
import dev.tidings.spring.Subscribe;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Registers users over HTTP, and sends them a mail. */
@SpringBootApplication
public class WelcomeApplication {

    @EventType("user.created")
    public record UserCreated(@Subject UUID userId, String email, String name) {}

    public record NewUser(String email, String name) {}

    public static void main(String[] args) {
        SpringApplication.run(WelcomeApplication.class, args);
    }

    @RestController
    static class Users {

        private final Publisher publisher;

        Users(Publisher publisher) {
            this.publisher = publisher;
        }

        @PostMapping("/users")
        @Transactional
        public UserCreated register(@RequestBody NewUser user) {
            // Store the user here with JdbcClient or JPA: the row and the event commit together.
            var created = new UserCreated(UUID.randomUUID(), user.email(), user.name());
            publisher.publish(created);
            return created;
        }
    }

    @Component
    static class Mails {

        @Subscribe(queue = "email.user.created.queue")
        void welcome(UserCreated user) {
            if (!user.email().contains("@")) throw new IllegalArgumentException("invalid address: " + user.email());
            System.out.println("Mail to " + user.email() + ": Welcome, " + user.name() + "!");
        }
    }
}
